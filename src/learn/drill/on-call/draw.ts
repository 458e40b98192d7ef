/** Draws the faults of a night. */
import { sameFault } from '../../../simulation/domain/faults.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { vmHost } from '../../../simulation/domain/machines/vm-status.ts';
import { accepts } from '../../../simulation/engine/answers/offers/refusal.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { faultsAround, type NightFault } from './night-faults.ts';

/** Returns a number from 0 to below 1. */
export type Roll = () => number;

const COUNTS = [1, 1, 2, 2, 3];
/**
 * The probability that the next fault is of the same kind as the last one. Such repeats are what costs a cluster its
 * quorum.
 */
const AGAIN = 0.3;

const pick = <T>(things: readonly T[], roll: Roll): T => things[Math.floor(roll() * things.length)];

const suspectsOf = (running: readonly Vm[], roll: Roll): Vm[] => {
  const first = pick(running, roll);
  const elsewhere = running.filter(({ phase }) => vmHost(phase) !== vmHost(first.phase));
  return [first, pick(elsewhere.length > 0 ? elsewhere : running, roll)];
};

/**
 * Draws up to three faults that affect either of two random virtual machines.
 * With `isSmall`, it draws one fault of a single virtual machine.
 */
export const drawFaults = (
  world: World,
  running: readonly Vm[],
  roll: Roll,
  isSmall: boolean,
): NightFault[] => {
  const possible = suspectsOf(running, roll)
    .flatMap((vm) => faultsAround(world, vm))
    .filter((fault, i, all) => all.findIndex((other) => sameFault(fault, other)) === i)
    .filter((fault) => accepts(world, 'injectFault', { fault }));
  const faults: NightFault[] = [];
  for (let count = isSmall ? 1 : pick(COUNTS, roll); count > 0; count -= 1) {
    const left = possible.filter((fault) => !faults.includes(fault) && (!isSmall || 'vm' in fault));
    const alike = left.filter(({ kind }) => kind === faults.at(-1)?.kind);
    if (left.length > 0) faults.push(pick(alike.length > 0 && roll() < AGAIN ? alike : left, roll));
  }
  return faults;
};

/**
 * Draws the one fault that no cluster repairs. Most machines of an import have no known application, so the draws around
 * random machines rarely find it there.
 */
export const drawAppCrash = (world: World, running: readonly Vm[], roll: Roll): NightFault[] => {
  const possible = running
    .map(({ id }): NightFault => ({ kind: 'appCrash', vm: id }))
    .filter((fault) => accepts(world, 'injectFault', { fault }));
  return possible.length > 0 ? [pick(possible, roll)] : [];
};
