/**
 * Film speed: chooses a playback speed for the current instant, slow while the cluster is deciding and fast while
 * machines boot.
 */
import { isServing } from '../../domain/machines/vm-status.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { recordsWhere } from '../../store/memo/records-where.ts';
import { recoveryOf, type RecoveryProgress } from '../outages/recovery.ts';

type FilmSpeed = 1 | 5 | 20 | 100;

/**
 * The film slows down this long before the last virtual machine is available. Slowing down for each machine would be
 * jerky.
 */
const ARRIVAL_MS = 25_000;

/** The last moments in which people wait are the point of the film: the speed for each time that is left. */
const ENDING: readonly { leftMs: number; speed: FilmSpeed }[] = [
  { leftMs: 3_000, speed: 1 },
  { leftMs: 10_000, speed: 5 },
  { leftMs: 90_000, speed: 20 },
];

/** Returns the highest speed that shows the end of the wait. Without the people's forecast, it is that of the machines. */
const endingSpeed = (
  { impact, at }: DatacenterState,
  machinesLeft: readonly number[],
): FilmSpeed | undefined => {
  const end = impact?.business.worksAgainAt;
  if (end) return ENDING.find(({ leftMs }) => end - at <= leftMs)?.speed;
  return machinesLeft.length > 0 && machinesLeft.every((ms) => ms < ARRIVAL_MS) ? 5 : undefined;
};

const isDeciding = ({ components, guestClusters }: Tables): boolean =>
  [...components.values()].some(({ silences, phase }) => silences.length > 0 || phase.kind !== 'stable') ||
  [...guestClusters.values()].some(({ members }) => members.some(({ silent }) => silent !== null));

const speedOf = ({ word }: RecoveryProgress, isPlanned: boolean): FilmSpeed => {
  if (word === 'Booting' || word === 'Starting app') return 20;
  if (isPlanned) return word === 'Switching' ? 1 : 5;
  return word === 'Moving disk' || word === 'Starting' ? 1 : 5;
};

const unsettled = recordsWhere('vms', (vm) => vm.migration !== null || !isServing(vm));

/** Returns null while nothing is under way. */
export const filmSpeed = (state: DatacenterState): FilmSpeed | null => {
  const { tables, at } = state;
  if (isDeciding(tables)) return 1;
  const wanted = new Set<FilmSpeed | undefined>();
  const left: number[] = [];
  for (const vm of unsettled(state)) {
    const recovery = recoveryOf(vm, state, at);
    if (!recovery || recovery.word === 'Down') continue;
    wanted.add(speedOf(recovery, vm.outage?.planned !== false));
    left.push(recovery.leftMs ?? Infinity);
  }
  wanted.add(endingSpeed(state, left));
  for (const { phase } of tables.nodes.values())
    if (phase.kind === 'forming' || (phase.kind === 'joining' && phase.until !== null)) wanted.add(5);
  for (const { formWait } of tables.clusters.values()) if (formWait) wanted.add(20);
  for (const { power } of tables.hosts.values()) if (power.kind === 'booting') wanted.add(100);
  return ([1, 5, 20, 100] as const).find((speed) => wanted.has(speed)) ?? null;
};
