/** The Name property of disks and networks. */
import { nameKey } from '../../../simulation/domain/names.ts';
import type { Connection } from '../../connection/connection.ts';
import { toText } from '../../language/convert.ts';
import { NotSimulated } from '../../language/errors.ts';
import { currentRecord, invalidClusterArgument, itemIn, type ClusterObject } from '../items.ts';
import { assignName, settleNames } from '../names.ts';
import type { ClusterProperty } from './properties.ts';

type Item = ClusterObject<'resources' | 'networks'>;

/** Returns the objects whose names are taken. Clusters share their networks, so all of those count. */
async function othersOf(c: Connection, item: Item): Promise<Item[]> {
  await settleNames(c, item.of.id);
  const { groups } = await c.record(item.of);
  return (await c.list(item.kind))
    .filter((it) => it.id !== item.id && (!('group' in it) || groups.includes(it.group)))
    .map((it) => itemIn(c, item.of, item.kind, it));
}

export const CHANGEABLE_NAME: ClusterProperty<Item> = {
  get: ({ name }) => name,
  async set(item, value, c) {
    const [record, name] = [await currentRecord(c, item), toText(value).trim()];
    if ('lun' in record && record.lun === null)
      throw new NotSimulated('Of the resources of a cluster, only disks can be renamed.');
    if (name === '' || (await othersOf(c, item)).some((it) => nameKey(it.name) === nameKey(name)))
      throw invalidClusterArgument(`The name '${name}' is empty or already in use. Choose another one.`);
    assignName(c, record, name);
  },
  warning: 'The new name applies only in this session. The console keeps the old one.',
};
