/** Takes a node out of service as an administrator would: evacuate it, and shut it down once it is empty. */
import { DAY, MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import type { Branch } from './branch.ts';

const POLL_MS = 10 * SECOND;
/** Enough for the cluster to adjust its votes. */
const AFTERWARDS_MS = MINUTE;

const runWhile = (branch: Branch, isBusy: () => boolean): void => {
  const until = branch.world.now + DAY;
  while (isBusy() && branch.world.now < until) branch.runUntil(branch.world.now + POLL_MS);
};

/** Returns a remark if the node could not be emptied. */
export const beginMaintenance = (branch: Branch, name: string): string | null => {
  const { world } = branch;
  branch.take({ at: world.now, do: 'evacuateNode', host: name });
  const host = named(world, 'hosts', name)!;
  runWhile(branch, () => host.evacuation !== null);
  const isEmpty = host.vms.every((vm) => world.vms[vm].group === null);
  if (isEmpty) {
    branch.take({ at: world.now, do: 'shutDownHost', host: name });
    runWhile(branch, () => host.power.kind !== 'off');
  }
  branch.runUntil(world.now + AFTERWARDS_MS);
  return isEmpty ? null : `${name} could not be emptied, so it is paused but stays on.`;
};
