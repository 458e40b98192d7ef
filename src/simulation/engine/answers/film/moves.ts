/** The machines that changed their host in a film, and how a migration compares with the other way to migrate. */
import type { SimEvent } from '../../../domain/events.ts';
import type { FilmMove, MigrationWays } from '../../../domain/film/film.ts';
import { MOVE_EVENTS } from '../../../domain/film/stages.ts';
import type { HostId, VmId } from '../../../domain/ids.ts';
import type { SimMs } from '../../../domain/units.ts';
import { can } from '../../../domain/versions/versions.ts';
import { machineOutages } from '../../business/figures/losses.ts';
import { predictLive } from '../../hyperv/live-migration.ts';
import { predictMigrations } from '../../hyperv/migration-forecast.ts';
import type { World } from '../../kernel/world.ts';
import { isMigration } from '../outage-stages.ts';

const DEPARTURES: ReadonlySet<string> = new Set<SimEvent['kind']>([
  'vmDied',
  'vmSaving',
  'livePaused',
  'vmotionPaused',
  'vmShutDown',
]);

export const movesIn = (world: World, events: readonly SimEvent[]): FilmMove[] => {
  const origins = new Map<VmId, HostId>();
  const ways = new Map<VmId, FilmMove['how']>();
  for (const { kind, ids } of events) {
    const { vm, host, migration } = ids;
    if (!vm) continue;
    const from =
      (migration && world.migrations[migration]?.from) ?? (DEPARTURES.has(kind) ? host : undefined);
    if (from && !origins.has(vm)) origins.set(vm, from);
    const how = kind === 'vmStarted' ? 'restart' : MOVE_EVENTS.get(kind);
    // A machine that has restarted has lost its memory, however it moved afterward.
    if (how && ways.get(vm) !== 'restart') ways.set(vm, how);
  }
  return [...ways].flatMap(([vm, how]) => {
    const [from, to] = [origins.get(vm), Object.hasOwn(world.vms, vm) ? world.vms[vm].lastHost : undefined];
    return from && to && from !== to ? { vm, from, to, how } : [];
  });
};

/** Returns null unless a machine migrated within a cluster. `since`: the start of its outage, if that is not its last. */
export const waysOf = (
  world: World,
  { vm, from, to, how }: FilmMove,
  since?: SimMs,
): MigrationWays | null => {
  const { group } = world.vms[vm];
  const outage = machineOutages(world).findLast((it) => it.vm === vm && it.from === (since ?? it.from));
  const isWithin = world.hosts[from]?.cluster === world.hosts[to].cluster;
  if (how === 'restart' || !group || !isWithin || !outage?.to || !isMigration(world, outage)) return null;
  const [{ saveMs, ownerMs, restoreMs }] = predictMigrations(world, [vm], from, to);
  const ms = outage.to - outage.from;
  return {
    vm,
    taken: how,
    liveMs: how === 'live' ? ms : predictLive(world, vm).ownerMs,
    quickMs: how === 'live' ? saveMs + ownerMs + restoreMs : ms,
    hasLive: can(world.clusters[world.groups[group].cluster].os, 'liveMigration'),
  };
};
