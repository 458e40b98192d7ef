/** Random changes of cost settings and targets. */
import type { Args } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

export const MONEY_GENERATORS = {
  configureMoney: (_: Engine, dice: Dice): { name: 'configureMoney'; args: Args<'configureMoney'> } => ({
    name: 'configureMoney',
    args: { employees: dice.pick([0, 200, 5_000]), currency: dice.pick(['$', '€']) },
  }),
  setRunbook: (_: Engine, dice: Dice): { name: 'setRunbook'; args: Args<'setRunbook'> } => ({
    name: 'setRunbook',
    args: {
      steps: [{ text: 'Evacuate', failures: ['site'], minutes: dice.pick([5, 15]), timing: 'blocking' }],
      contacts: [{ name: 'Shift lead', phone: '555-0110', roles: ['manager'] }],
    },
  }),
  setProposal: (_: Engine, dice: Dice): { name: 'setProposal'; args: Args<'setProposal'> } => ({
    name: 'setProposal',
    args: { ownLines: [{ item: 'Client licenses', quantity: dice.pick([20, 260]), unitPrice: 45 }] },
  }),
  setTargets: (_: Engine, dice: Dice): { name: 'setTargets'; args: Args<'setTargets'> } => ({
    name: 'setTargets',
    args: { hostMinutes: dice.pick([0, 15, null]), alreadyOwned: dice.pick([true, false]) },
  }),
};
