/** Plays on a copy whatever the diagnosis says will happen automatically. */
import { isStopped, type Blocker } from '../../../domain/diagnosis.ts';
import { takesPower } from '../../../domain/faults/power.ts';
import type { HostId, VmId } from '../../../domain/ids.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import { diagnose } from '../../../engine/answers/diagnosis/diagnose.ts';
import { hostAbsence, memberAbsence } from '../../../engine/checks/absence.ts';
import { fork, type Engine } from '../../../engine/engine.ts';
import { answers } from '../../../engine/hardware/directory.ts';
import type { World } from '../../../engine/kernel/world.ts';

/** Runs the engine on, and returns the first instant within `ms` at which something holds. */
const firstAt = (engine: Engine, ms: SimMs, holds: (world: World) => boolean): SimMs | null => {
  const until = engine.world.now + ms;
  for (let at = engine.nextAt(); at !== null && at <= until; at = engine.nextAt()) {
    engine.runUntil(at);
    if (holds(engine.world)) return at;
  }
  return null;
};

/** A site failover is a series of actions, one of which may force the cluster to start. */
export const isFailingOver = ({ world }: Engine): boolean =>
  Object.values(world.sites).some(({ failover }) => failover?.endedAt === null);

/**
 * "The cluster will start automatically in about …" may be 15 s late, or a minute early. It does not count on a domain
 * controller that is silent now, which can open the witness share sooner.
 */
const ofClusters = (engine: Engine): string[] =>
  diagnose(engine.world)
    .clusters.filter(isStopped)
    .flatMap(({ cluster, stop: { startsAt, lacks } }) => {
      const runs = ({ clusters }: World) => clusters[cluster].component !== null;
      if (startsAt === null)
        return lacks === 'time' && firstAt(fork(engine), HOUR, runs) === null
          ? [`start of a cluster: ${cluster} is to start at some time, and does not`]
          : [];
      if (startsAt === Infinity) return [`start of a cluster: ${cluster} is to start, but at no time`];
      const ms = startsAt - engine.world.now + MINUTE;
      const at = firstAt(fork(engine), ms, runs);
      const mayBeSooner = isFailingOver(engine) || !answers(engine.world, 'directory');
      return at !== null && (at >= startsAt - 15 * SECOND || mayBeSooner)
        ? []
        : [`start of a cluster: ${cluster} is to start at ${startsAt}, and starts at ${at}`];
    });

const isBack = (world: World, host: HostId): boolean => {
  const { node, cluster } = world.hosts[host];
  if (hostAbsence(world, host) !== null) return false;
  return (
    node === null || (world.clusters[cluster!].component !== null && memberAbsence(world, node) === null)
  );
};

/** Returns a copy in which only what keeps this host away is mended, or null if that does not bring it back. */
const withHostBack = (given: Engine, host: HostId): Engine | null => {
  const engine = fork(given);
  const { faults, hosts } = engine.world;
  for (const { id, fault } of Object.values(faults))
    if (takesPower(fault, host, hosts[host].site)) engine.order('healFault', { fault: id });
  for (let minute = 0; minute < 40; minute += 1) {
    if (!engine.order('startHost', { host }).ok) engine.order('startClusterService', { host });
    if (firstAt(engine, MINUTE, (world) => isBack(world, host)) !== null) return engine;
  }
  return null;
};

/** "It will start automatically when … is back." */
const withHost = (given: Engine, host: HostId, vms: readonly VmId[]): string[] => {
  const engine = withHostBack(given, host);
  if (engine === null) return [];
  const waiting = new Set(vms);
  const haveStarted = (world: World) => {
    for (const vm of waiting) {
      const { phase } = world.vms[vm];
      // One that was off has started even if a full LUN has paused it since.
      const isStillPaused = phase.kind === 'paused' && given.world.vms[vm].phase.kind === 'paused';
      if (isActive(phase) && !isStillPaused) waiting.delete(vm);
    }
    return waiting.size === 0;
  };
  const delayMs = Math.max(...vms.map((vm) => given.world.vms[vm].startDelayMs));
  if (!haveStarted(engine.world)) firstAt(engine, delayMs + 5 * MINUTE, haveStarted);
  return [...waiting].map((vm) => `start with the host: ${vm} stays off although ${host} is back`);
};

/** "The cluster will fail over to the copies in … automatically." */
const toCopies = (given: Engine, { copyIn }: Extract<Blocker, { kind: 'site' }>, vms: readonly VmId[]) => {
  const isThere = ({ vms: all, luns, arrays }: World) =>
    vms.every((vm) => all[vm].luns.every((lun) => arrays[luns[lun].array].site === copyIn));
  return firstAt(fork(given), 30 * MINUTE, isThere) === null
    ? [`automatic site failover: the disks of ${vms.join(', ')} do not come to ${copyIn}`]
    : [];
};

const ofMachines = (engine: Engine): string[] =>
  diagnose(engine.world).machines.flatMap(({ vms, blocker }) => {
    if (blocker.kind === 'site' && blocker.isAutomatic) return toCopies(engine, blocker, vms);
    return blocker.kind === 'notClustered' && blocker.startsWithHost
      ? withHost(engine, blocker.host.host, vms)
      : [];
  });

/** Returns a sentence for each promise that does not come true. */
export const checkPromises = (engine: Engine): string[] => [...ofClusters(engine), ...ofMachines(engine)];
