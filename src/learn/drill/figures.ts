/** Computes the figures of a run that fill the placeholders in feedback, such as `{longest}` or `{downtime of SQL01}`. */
import { attemptDowntimeText } from '../../simulation/domain/exercise/attempt.ts';
import { isActive, isServing, vmHost } from '../../simulation/domain/machines/vm-status.ts';
import { listed } from '../../simulation/domain/text/listed.ts';
import { unavailableSince } from '../../simulation/domain/outages/freezes.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { named } from '../../simulation/engine/checks/names.ts';
import { ofAll } from '../../simulation/replay/conditions/readings.ts';
import { sumsOf } from '../../simulation/replay/conditions/tally.ts';
import { DOWNTIME_OF, IN_BRACES, MACHINES_ON, type Figure } from './figure-names.ts';
import type { DrillRun } from './run.ts';

const MAX_NAMED = 6;

export const runTotalOf = (
  { world, tally }: DrillRun,
  field: 'downtime' | 'longest' | 'lostMemory',
): number => Number(ofAll(world, tally)[field]());

/** Returns the name of the virtual machine whose longest downtime equals `longest`. */
export const machineWith = ({ world, tally }: DrillRun, longest: SimMs): string | undefined =>
  Object.values(world.vms).find((vm) => sumsOf(world, tally, [vm]).longest === longest)?.name;

/** The ids of the virtual machines that are still down. */
export const downAtEndIn = ({ world }: DrillRun): string[] =>
  Object.values(world.vms).flatMap(({ id, outage }) => (outage === null ? [] : id));

const stillDownIn = (run: DrillRun): number => downAtEndIn(run).length;

/** Returns the downtime of all virtual machines except `excused`, and how many are still down. */
export const downtimeBesides = (run: DrillRun, excused: readonly string[]) => {
  const { world, tally } = run;
  const others = Object.values(world.vms).filter(({ id }) => excused.includes(id));
  return {
    ms: runTotalOf(run, 'downtime') - sumsOf(world, tally, others).downtime,
    stillDown: downAtEndIn(run).filter((id) => !excused.includes(id)).length,
  };
};

/** Formats a downtime. An outage that has not ended has no duration, and reads "the rest of the drill". */
const lengthText = (ms: SimMs, isStillDown: boolean): string =>
  isStillDown ? 'the rest of the drill' : attemptDowntimeText(ms);

const longestText = (run: DrillRun): string => {
  const { world, tally } = run;
  const longest = runTotalOf(run, 'longest');
  const isOpen = Object.values(world.vms).some(
    (vm) => world.now - Math.max(unavailableSince(vm) ?? Infinity, tally.since.at) === longest,
  );
  return lengthText(longest, isOpen);
};

const namesOf = (vms: readonly { name: string }[]): string =>
  listed(
    vms.map(({ name }) => name),
    MAX_NAMED,
  ) || 'no virtual machine';

const MEASURES: Record<Figure, (run: DrillRun, solution: DrillRun) => string> = {
  longest: longestText,
  'longest of': (run) => machineWith(run, runTotalOf(run, 'longest')) ?? 'a virtual machine',
  best: (_, solution) => longestText(solution),
  downtime: (run) => lengthText(runTotalOf(run, 'downtime'), stillDownIn(run) > 0),
  lost: (run) => String(runTotalOf(run, 'lostMemory')),
  'lost by': ({ world, tally }) =>
    namesOf(Object.values(world.vms).filter((vm) => sumsOf(world, tally, [vm]).lostMemory > 0)),
  unavailable: ({ world }) => namesOf(Object.values(world.vms).filter((vm) => !isServing(vm))),
};

const downtimeOf = ({ world, tally }: DrillRun, name: string): string => {
  const service = named(world, 'guestClusters', name) ?? named(world, 'vms', name);
  return lengthText(sumsOf(world, tally, service ? [service] : []).downtime, Boolean(service?.outage));
};

export const applicationsDownIn = (run: DrillRun): { name: string; downtime: string }[] =>
  Object.values(run.world.guestClusters)
    .filter((one) => sumsOf(run.world, run.tally, [one]).downtime > 0)
    .map(({ name }) => ({ name, downtime: downtimeOf(run, name) }));

const machinesOn = ({ world }: DrillRun, name: string): string => {
  const host = named(world, 'hosts', name)?.id;
  return namesOf(Object.values(world.vms).filter(({ phase }) => isActive(phase) && vmHost(phase) === host));
};

export const withDrillFigures = (text: string, run: DrillRun, solution: DrillRun): string =>
  text.replaceAll(IN_BRACES, (_, figure: string) => {
    if (figure.startsWith(DOWNTIME_OF)) return downtimeOf(run, figure.slice(DOWNTIME_OF.length));
    if (figure.startsWith(MACHINES_ON)) return machinesOn(run, figure.slice(MACHINES_ON.length));
    return MEASURES[figure as Figure](run, solution);
  });
