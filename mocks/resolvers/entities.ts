/** The objects of a collection, as the simulation has them and as the API shows them. */
import { COLLECTIONS, type CollectionKind } from '../../src/api/contract/collections.ts';
import type { AnyId } from '../../src/simulation/domain/ids.ts';
import { unpacked } from '../../src/lib/packed.ts';
import type { EntityOf, Kind } from '../../src/simulation/domain/records.ts';
import type { WorkerAccess } from '../http/ask.ts';

/** Fetches all objects of a collection. They are sent packed, because the simulation pauses while its answer is copied. */
export const entitiesOf = async ({ ask }: WorkerAccess, kind: CollectionKind) =>
  unpacked<EntityOf<Kind>>(await ask('packedEntities', { kind }));

/** Returns the object without the internal fields of the engine. */
export const publicFieldsOf = (kind: CollectionKind, entity: { id: AnyId }): { id: string } =>
  COLLECTIONS[kind].item.parse(entity) as { id: string };
