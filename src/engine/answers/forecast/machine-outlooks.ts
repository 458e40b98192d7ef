/** What became of each virtual machine in the plays of an action, if the action made a difference to it. */
import {
  NOTICED_SHIFT_MS,
  type MachineOutcome,
  type MachineOutlook,
} from '../../../domain/action-forecast.ts';
import type { Fact, FactName } from '../../../domain/facts.ts';
import type { HostId, VmId } from '../../../domain/ids.ts';
import type { PastOutage } from '../../../domain/records/outages.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import { isServing, vmHost } from '../../../domain/machines/vm-status.ts';
import { numberOf, type World } from '../../kernel/world.ts';
import { spanOf, type Ending } from './play.ts';

/** `ms`: its downtime; null unless it is available in the end. */
type Seen = { outcome: MachineOutcome | 'untouched'; host: HostId | null; ms: number | null };

const outcomeOf = (before: Vm, after: Vm, outages: readonly PastOutage[]): Seen['outcome'] => {
  if (after.phase.kind === 'saved') return 'saved';
  if (after.phase.kind === 'off' && before.phase.kind === 'off') return 'keptDown';
  if (after.phase.kind === 'off') return after.outage?.memory === 'shutDown' ? 'shutDown' : 'staysDown';
  if (!isServing(after)) return 'unavailable';
  if (!isServing(before)) return 'recovers';
  if (outages.some(({ memory }) => memory === 'lost')) return 'restarts';
  if (after.lastHost !== before.lastHost) return 'moves';
  return outages.length > 0 ? 'returns' : 'untouched';
};

const MAKES_AVAILABLE: readonly FactName[] = ['applicationReady', 'vmRestored', 'vmConnected'];

/** A machine that has never been available has no outage, so its wait is read from the events before its first one. */
const firstWaitMs = (world: World, id: VmId, facts: readonly Fact[], until = Infinity): number => {
  if (isServing(world.vms[id]) || world.vms[id].outage !== null) return 0;
  const ready = facts.findLast(
    ({ kind, ids, at }) => ids.vm === id && at <= until && MAKES_AVAILABLE.includes(kind),
  );
  return ready ? ready.at - world.now : 0;
};

/** Returns what can be seen of any virtual machine at the end of one play. */
const readerOf = (world: World, { after, facts, isComplete }: Ending) => {
  const ended = Map.groupBy(
    after.outages.past.filter(({ to }) => to > world.now),
    ({ vm }) => vm,
  );
  return (id: VmId): Seen => {
    const vm = after.vms[id];
    const outages = ended.get(id) ?? [];
    const host = vmHost(vm.phase);
    if (!isComplete && !isServing(vm)) return { outcome: 'unknown', host: null, ms: null };
    const ms = outages.reduce(
      (sum, { from, to }) => sum + to - Math.max(from, world.now),
      firstWaitMs(world, id, facts, outages.at(0)?.from),
    );
    return { outcome: outcomeOf(world.vms[id], vm, outages), host, ms: isServing(vm) ? ms : null };
  };
};

const isSame = (a: Seen, b: Seen): boolean => a.outcome === b.outcome && a.host === b.host && a.ms === b.ms;

const outlookOf = (vm: VmId, all: readonly Seen[]): MachineOutlook => {
  const [usual] = all;
  const times = all.flatMap(({ ms }) => ms ?? []);
  const downtime = times.length === all.length ? spanOf(times) : null;
  const to = all.every(({ host }) => host === usual.host) ? usual.host : null;
  const isCertain = all.every(({ outcome }) => outcome === usual.outcome);
  return isCertain && usual.outcome !== 'untouched'
    ? { vm, outcome: usual.outcome, to, downtime }
    : { vm, outcome: 'uncertain', to, downtime: null };
};

/** `endings`: the usual one first. `without`: the usual ending if the action is not taken. */
export const machineOutlooks = (
  world: World,
  endings: readonly Ending[],
  without: Ending,
): MachineOutlook[] => {
  const readers = endings.map((ending) => readerOf(world, ending));
  const otherwise = readerOf(world, without);
  // Whatever happens to a machine is an event about it, so the thousands of others need not be read.
  const named = new Set(
    [...endings, without].flatMap(({ facts }) => facts.flatMap(({ ids }) => ids.vm ?? [])),
  );
  // A virtual machine that is being created is deleted if that fails.
  const worlds = [world, without.after, ...endings.map(({ after }) => after)];
  return [...named]
    .filter((vm) => worlds.every(({ vms }) => vm in vms))
    .toSorted((a, b) => numberOf(a) - numberOf(b))
    .flatMap((vm) => {
      const all = readers.map((read) => read(vm));
      // Nothing happens to it, even if something would without the action.
      if (all.every(({ outcome }) => outcome === 'untouched')) return [];
      const idle = otherwise(vm);
      // Plays with other draws also differ for a machine that is in the middle of something else.
      const compared = idle.outcome === 'untouched' ? all : all.slice(0, 1);
      if (compared.every((seen) => isSame(seen, idle))) return [];
      const outlook = outlookOf(vm, all);
      if (outlook.outcome !== 'recovers' || idle.outcome !== 'recovers') return outlook;
      // It comes back anyway, which is no merit of the action.
      const shiftMs = all[0].ms! - idle.ms!;
      if (Math.abs(shiftMs) <= NOTICED_SHIFT_MS) return [];
      return { ...outlook, outcome: shiftMs > 0 ? ('delayed' as const) : ('sooner' as const) };
    });
};
