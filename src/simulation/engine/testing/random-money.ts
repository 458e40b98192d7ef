/** Random changes of cost settings and targets. */
import type { Args } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

export const MONEY_GENERATORS = {
  configureMoney: (_: Engine, dice: Dice): { name: 'configureMoney'; args: Args<'configureMoney'> } => ({
    name: 'configureMoney',
    args: { employees: dice.pick([0, 200, 5_000]), currency: dice.pick(['$', '€']) },
  }),
  setTargets: (_: Engine, dice: Dice): { name: 'setTargets'; args: Args<'setTargets'> } => ({
    name: 'setTargets',
    args: { hostMinutes: dice.pick([0, 15, null]), alreadyOwned: dice.pick([true, false]) },
  }),
};
