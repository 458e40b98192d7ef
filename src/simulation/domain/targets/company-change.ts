/** What belongs to the company, and so is the same in all options. */
import type { Scenario, ScenarioVm } from '../scenario.ts';
import { same } from '../../../lib/same.ts';

/** What a machine is. All else of its row says where and how it runs, which the option decides. */
// prettier-ignore
export const OF_MACHINE = [
  'guest', 'app', 'ramMB', 'dynamicMemory', 'load', 'usedMB', 'vcpus', 'changesMBPerHour', 'holdsData', 'edition', 'appEdition',
  'assumed',
] as const satisfies (keyof ScenarioVm)[];

/** Names what an edit of an option has changed, although it belongs to today's setup. Null if there is nothing. */
export const companyChangeIn = (before: Scenario, edited: Scenario): string | null => {
  const machines = new Map(before.vms.map((vm) => [vm.name, vm]));
  const sizeOf = (vm?: ScenarioVm) =>
    vm && [vm.diskMB, vm.state, ...OF_MACHINE.map((key) => (key === 'assumed' ? 0 : vm[key]))];
  const other = edited.vms.find((vm) => !same(sizeOf(vm), sizeOf(machines.get(vm.name))));
  if (other ?? edited.vms.length < machines.size)
    return other ? `The machine ${other.name}` : 'The list of machines';
  const parts = {
    name: 'The name of the company',
    services: 'The services',
    money: 'The figures of the company',
    tests: 'The tests',
  };
  return (
    Object.entries(parts).find(([key]) => !same(Reflect.get(before, key), Reflect.get(edited, key)))?.[1] ??
    null
  );
};
