/** Schemas of the actions in a datacenter file that change placement settings. */
import { z } from 'zod';
import {
  CLUSTER_RESERVE_AMOUNTS,
  GOALS,
  RESERVE_AMOUNTS,
  WEIGHT_AMOUNTS,
  type Amounts,
} from '../../domain/load/placement.ts';
import { duration, name, oneOf, whole } from './fields.ts';

const at = duration.meta({ description: 'Simulated time since the start' });

const amount = ([description, least, most]: Amounts<string>[string]) =>
  whole(least, most).meta({ description });

/** A setting that is left out does not change. */
const optional = <K extends string>(amounts: Amounts<K>) =>
  Object.fromEntries(
    Object.entries<Amounts<K>[K]>(amounts).map(([field, range]) => [field, amount(range).optional()]),
  ) as Record<K, z.ZodOptional<ReturnType<typeof amount>>>;

export const placementOrders = [
  z.strictObject({
    at,
    do: z.literal('configurePlacement'),
    goal: oneOf(GOALS).optional(),
    ...optional(WEIGHT_AMOUNTS),
  }),
  z.strictObject({ at, do: z.literal('configureHostReserves'), host: name, ...optional(RESERVE_AMOUNTS) }),
  z.strictObject({
    at,
    do: z.literal('configureClusterReserve'),
    cluster: name,
    nodes: amount(CLUSTER_RESERVE_AMOUNTS.nodes).default(1),
  }),
] as const;
