/** Random changes of the number of customers. */
import type { Args } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

export const CUSTOMER_GENERATORS = {
  changeCustomers: (_: Engine, dice: Dice): { name: 'changeCustomers'; args: Args<'changeCustomers'> } => ({
    name: 'changeCustomers',
    args: { count: dice.pick([0, 500, 1_000, 4_000]), plannedFor: 1_000 },
  }),
};
