/** The objects of a collection, as the simulation has them and as the API shows them. */
import { COLLECTIONS, type CollectionKind } from '../src/api/contract/collections.ts';
import type { View } from '../src/api/contract/query.ts';
import type { AnyId } from '../src/domain/ids.ts';
import type { Link } from '../src/link/link.ts';

export const allOf = async (link: Link, kind: CollectionKind, view: View) =>
  link.ask('entities', { kind }, view);

/** Returns the object without the internal fields of the engine. */
export const shown = (kind: CollectionKind, entity: { id: AnyId }): { id: string } =>
  COLLECTIONS[kind].item.parse(entity) as { id: string };
