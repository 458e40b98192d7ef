/** Names the parts that a fix candidate's repairs would return to service. */
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { BrokenPart } from '../model/analysis.ts';
import { repairsIn } from '../../../simulation/engine/answers/recovery/moves.ts';
import { poolsCatchingUp, poolsIn } from '../../../simulation/engine/hardware/pools.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { formatCount } from '../../../lib/format/format.ts';

/** Whether something has to be put back into service, or a pool lacks copies of its data. */
export const isOutOfRepair = (world: World): boolean =>
  repairsIn(world).length > 0 || poolsIn(world).some(({ pool }) => pool.gaps.length > 0);

/** `subjects`: those of the single failures that have already happened. */
export const brokenPartsIn = (world: World, subjects: readonly string[]): BrokenPart[] => {
  const repairs = repairsIn(world);
  // Other repairs include the wait for a pool.
  if (repairs.length === 0)
    return poolsCatchingUp(world).map(({ name }) => ({ name, isFault: false, state: 'catching up' }));
  const isOff = (id: HostId) => world.hosts[id].power.kind === 'off';
  const faults = Object.values(world.faults).map(({ fault }) => ('host' in fault ? fault.host : undefined));
  const stepsOf = (id: string) =>
    repairs.flatMap(({ name, args }) => (Object.values(args as object).includes(id) ? name : []));
  const hosts = Object.values(world.hosts).flatMap(({ id, name }): BrokenPart[] => {
    const steps = stepsOf(id);
    if (isOff(id)) return [{ name, state: 'down', isFault: !steps.includes('startHost') }];
    if (steps.length === 0) return [];
    const isKept = steps.includes('resumeNode') || steps.includes('stopStorageMaintenance');
    return [{ name, state: isKept ? 'in maintenance' : 'out of its cluster', isFault: false }];
  });
  const machines = Object.values(world.vms).filter(({ id }) => stepsOf(id).length > 0);
  const { length } = faults.filter((host) => !host || !isOff(host));
  const parts = subjects.filter((subject) => !hosts.some(({ name }) => name === subject));
  // A fault that leaves its part working, such as one dead path of two, has no subject.
  const counted = length === 1 ? 'the active fault' : `${formatCount(length)} active faults`;
  const others = length === 0 ? [] : parts.length === length ? parts : [counted];
  return [
    ...hosts,
    ...others.map((name) => ({ name, isFault: true })),
    ...machines.map(({ name }) => ({ name, isFault: false })),
  ];
};
