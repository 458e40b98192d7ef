/** What follows once a user has described their own datacenter in Setup. */
import { same } from '../../../lib/same.ts';
import { hasEnteredMoney, withPlainCurrency } from '../business-figures/entered-money.ts';
import { hardwareOf } from '../targets/owned.ts';
import type { Scenario } from '../scenario.ts';
import { carryingLoad } from './carry-load.ts';
import { privateTextsIn } from './private-texts.ts';
import { serviceRowsOf, withServiceRows } from './service-rows.ts';

/** What a user types about equipment that exists. A name counts, because it makes a proposed row the user's. */
const equipmentOf = ({ hosts, arrays, vms }: Scenario) => [
  hosts.map(({ name, ramMB, logicalCpus, assumed }) => [name, ramMB, logicalCpus, assumed]),
  arrays.map(({ name, model, assumed }) => [name, model, assumed]),
  vms.map(({ name }) => name),
];

const companyIn = ({ vms, money }: Scenario) => [vms.map(({ name, app }) => [name, app]), money?.employees];

/**
 * Once machines or people change, the file lists the services that Setup proposed. The engine's own would let all
 * business applications replace each other, and count the users of a company of 200.
 */
const withShownServices = (before: Scenario, after: Scenario): Scenario =>
  same(companyIn(before), companyIn(after)) || after.vms.length === 0
    ? after
    : withServiceRows(after, serviceRowsOf(after));

/**
 * Returns the edited datacenter as it is saved. Entered equipment is owned, unless the user has said otherwise in Options,
 * and entered texts are private. Editing hardware confirms all of it, so no earlier fix remains to be bought.
 */
export const asEntered = (before: Scenario, edited: Scenario): Scenario => {
  const { ownedHardware, ...after } = withShownServices(before, carryingLoad(edited));
  const hasOtherHardware = !same(hardwareOf(before), hardwareOf(after));
  return {
    ...after,
    ...(!same(equipmentOf(before), equipmentOf(edited)) && { alreadyOwned: after.alreadyOwned ?? true }),
    ...(!privateTextsIn(after).isSubsetOf(privateTextsIn(before).add('')) && { realNames: true }),
    ...(after.money && hasEnteredMoney(after) && { money: withPlainCurrency(after.money) }),
    ...(ownedHardware && !hasOtherHardware && { ownedHardware }),
  };
};
