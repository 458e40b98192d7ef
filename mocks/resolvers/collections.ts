/** Resolves the requests for collections and for their items. */
import { COLLECTIONS, type CollectionKind } from '../../src/api/contract/collections.ts';
import type { z } from '../../src/api/contract/schema.ts';
import type { PackedItem } from '../../src/lib/packed.ts';
import { pageOf } from '../http/collection.ts';
import { problem } from '../http/problem.ts';
import type { Call, Resolvers } from '../http/resolver.ts';
import { entitiesOf, publicFieldsOf } from './entities.ts';

const lister = (kind: CollectionKind) => async (call: Call<'list:vms'>) => {
  const page = pageOf(await entitiesOf(call, kind), call.query, COLLECTIONS[kind].fields);
  return { ...page, items: page.items.map((item) => publicFieldsOf(kind, item)) };
};

const getter = (kind: CollectionKind) => async (call: Call<'get:vms'>) => {
  const { one, what, path } = COLLECTIONS[kind];
  const id = (call.params as Record<string, string>)[one] ?? '';
  const found = (await entitiesOf(call, kind)).find((entity) => entity.id === id);
  if (found) return publicFieldsOf(kind, found);
  throw problem('not-found', {
    detail: `There is no ${what} ${id}.`,
    field: one,
    next: `Check ${path} for existing ones.`,
  });
};

/**
 * Returns the item without the engine's internal fields. Only object values can contain further ones, so only they are
 * parsed.
 */
const shownFields = (item: PackedItem, shape: Record<string, z.ZodType>): PackedItem => {
  const shown: PackedItem = {};
  for (const key in item) {
    const value = item[key];
    if (key in shape)
      shown[key] = typeof value === 'object' && value !== null ? shape[key].parse(value) : value;
  }
  const without = item.without?.filter((key) => key in shape);
  return without?.length ? { ...shown, without } : shown;
};

export const packedList: Resolvers['packedList'] = async ({ ask, params: { collection } }) => {
  const found = await ask('packedEntities', { kind: collection });
  const { shape } = COLLECTIONS[collection].item;
  return { items: found.map((item) => shownFields(item, shape)) };
};

const kinds = Object.keys(COLLECTIONS) as CollectionKind[];
export const collections = Object.fromEntries(
  kinds.flatMap((kind) => [
    [`list:${kind}`, lister(kind)],
    [`get:${kind}`, getter(kind)],
  ]),
);
