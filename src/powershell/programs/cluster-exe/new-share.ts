/** File share witnesses that cluster.exe has created. Each is only a draft until WMI makes it the cluster's witness. */
import { nameKey } from '../../../simulation/domain/names.ts';
import type { ClusterItem } from '../../cluster/items.ts';
import type { Connection } from '../../connection/connection.ts';
import { drafts } from '../../connection/drafts.ts';

const shares = drafts<{ path: string }>();

const keyOf = ({ id }: ClusterItem, name: string): string => `${id} ${nameKey(name)}`;

export const createShare = (c: Connection, of: ClusterItem, name: string): void =>
  void shares(c).set(keyOf(of, name), { path: '' });

export const newShareOf = (c: Connection, of: ClusterItem, name: string) => shares(c).get(keyOf(of, name));
