/** Checks what the Overview says about health and spare nodes by injecting failures into full copies. */
import { isProblem } from '../../../simulation/domain/diagnosis.ts';
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import type { FailureCase } from '../../../plan/risks/model/analysis.ts';
import { diagnose } from '../../../simulation/engine/answers/diagnosis/diagnose.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { hardConflict } from '../../../simulation/engine/cluster/groups/affinity.ts';
import { createEngine, fork, type Engine } from '../../../simulation/engine/engine.ts';
import { reachesLun } from '../../../simulation/engine/hardware/lun-access.ts';
import { eventsSince } from '../../../simulation/engine/kernel/history.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import type { History } from '../../../simulation/engine/testing/random-history.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { ALL_IS_WELL } from '../../../console/view-models/headline/problem-rows.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import type { CommandName } from '../../../simulation/protocol/commands.ts';
import { singleCases } from '../../../plan/risks/worker/single-cases.ts';
import { policiesOf } from '../../../simulation/domain/clusters/policies.ts';
import { differs, withoutChance } from './forecasts.ts';
import { judged, skipped } from '../counts.ts';
import { weakestOf, type Headline } from '../../../console/view-models/headline/headline.ts';
import { withTolerance } from '../../../console/view-models/headline/tolerated.ts';
import { clusterHealthIn } from '../../../console/store/selectors/clusters/cluster-health.ts';
import { nameIn } from '../../../simulation/engine/checks/names.ts';

const hasWay = (world: World, host: HostId, lun: World['luns'][string]): boolean => {
  const how = lun.access.find((it) => it.host === host)?.how;
  if (how === 'lost' || (lun.kind === 'plain' && lun.frozen !== null)) return false;
  const { stallUntil, controllersOut } = world.arrays[lun.array];
  if (stallUntil !== null && controllersOut.includes(lun.controller)) return false;
  return reachesLun(world, how === 'redirected' ? lun.mountedOn! : host, lun);
};

/** A virtual machine that counts as available must have a path to each of its disks. */
export const untrueAvailability = ({ world }: Engine): string[] => {
  const cutOff = Object.values(world.vms).filter(
    (vm) => isServing(vm) && !vm.luns.every((lun) => hasWay(world, vm.lastHost, world.luns[lun])),
  );
  const frozen = cutOff.length === 0 ? [] : diagnose(world).stalled.flatMap(({ vms }) => vms);
  return cutOff.flatMap(({ id, name }) =>
    frozen.includes(id) ? [] : `available without its disks: ${name}`,
  );
};

/** Returns the available roles that may fail over. Any other returns only if its node happens to have capacity. */
const rolesUp = ({ vms, resources }: World): VmId[] =>
  Object.values(vms).flatMap((vm) =>
    vm.resource !== null && isServing(vm) && policiesOf(resources[vm.resource]).restartAction === 2
      ? vm.id
      : [],
  );

const after = (engine: Engine, ms: number): Engine => {
  engine.runUntil(engine.world.now + ms);
  return engine;
};

/** Whether the roles survive a failure. The administrator's only action is to fail over a lost site. */
const survives = (engine: Engine, { faults }: FailureCase, roles: readonly VmId[]): boolean => {
  const copy = fork(engine);
  for (const fault of faults) runTimedAction(copy, { at: copy.world.now, do: 'injectFault', ...fault });
  after(copy, 10 * MINUTE);
  for (const { id: site, down } of Object.values(copy.world.sites))
    if (down) copy.order('failOverSite', { site, to: null, forced: true, updateDns: true });
  const up = rolesUp(after(copy, 2 * HOUR).world);
  const down = rolesUp(engine.world).filter((vm) => roles.includes(vm) && !up.includes(vm));
  // A disk that grows can fill its LUN in that time, with or without the failure.
  const upAnyway = down.length === 0 ? [] : rolesUp(after(fork(engine), 2 * HOUR + 10 * MINUTE).world);
  return !down.some((vm) => upAnyway.includes(vm));
};

/** Groups failure cases by kind, because virtual machines move: a host that was empty at the start proves nothing. */
const kindsOf = ({ world }: Engine) =>
  Map.groupBy(singleCases(world).cases, ({ kind, faults: [fault] }) =>
    'network' in fault ? `${kind} on ${String(fault.network)}` : kind,
  );

/** Actions that leave the design as it is. */
const OPERATIONS: ReadonlySet<CommandName> = new Set([
  'injectFault',
  'healFault',
  'healEverything',
  'shutDownHost',
  'restartHost',
  'startHost',
  'stopClusterService',
  'startClusterService',
  'forceQuorum',
  'pauseNode',
  'resumeNode',
  'evacuateNode',
  'startMaintenanceMode',
  'stopMaintenanceMode',
  'updateCluster',
  'upgradeCluster',
  'upgradeHost',
  'quickMigrate',
  'liveMigrate',
  'moveGroup',
  'resyncReplication',
  'failOverSite',
  'updateSiteAddresses',
]);

/** Machines that a file places together against a hard rule cannot all restart, whatever stops them. */
const breaksHardRule = (world: World): boolean =>
  Object.values(world.groups).some(
    ({ id, owner }) => owner !== null && hardConflict(world, id, owner) !== null,
  );

export const overviewHeadline = (engine: Engine): Headline => {
  const lab = consoleOf(engine);
  const headline = lab.headline();
  const cluster = weakestOf(clusterHealthIn(lab.store.getState()))?.id;
  if (headline.tone !== 'calm' || !cluster) return headline;
  return withTolerance(headline, answer(engine, 'tolerance', { cluster })!, nameIn(engine.world));
};

/** The headline after a site failover is calm too, but promises nothing. */
const isWell = (engine: Engine): boolean => overviewHeadline(engine).sentence === ALL_IS_WELL;

/** Checks the all-is-well headline. Few histories end well, so the others first have all faults healed. */
export const untrueAllIsWell = (running: Engine, dice: Dice, { scenario, journal }: History): string[] => {
  if (!journal.every(({ name }) => OPERATIONS.has(name))) return skipped('an action has changed the design');
  const engine = fork(running);
  if (!isWell(engine)) {
    after(engine, dice.pick([0, 20 * MINUTE])).order('healEverything', {});
    if (!isWell(after(engine, dice.below(2 * HOUR)))) return skipped('it is not said');
  }
  const start = createEngine(scenario);
  // Until its servers respond, the datacenter is not as it was designed.
  after(start, Math.max(0, ...Object.values(start.world.servers).map(({ reachableAt }) => reachableAt)));
  if (breaksHardRule(start.world)) return skipped('the file breaks a hard rule');
  // The start proves nothing about a role that was stopped then: its settings may keep it from restarting.
  const roles = rolesUp(start.world);
  const atStart = kindsOf(start);
  const kinds = kindsOf(engine);
  const wasSurvived = (kind: string) => atStart.get(kind)?.every((it) => survives(start, it, roles));
  return [...kinds].flatMap(([kind, cases]) => {
    const fatal = wasSurvived(kind) && cases.find((it) => !survives(engine, it, roles));
    return fatal ? `all is well, but a failure is no longer survived: ${fatal.subject}` : [];
  });
};

/**
 * Checks the stated tolerance by simulating the loss named as too large, each single loss, and a random loss of the
 * promised size.
 */
export const untrueTolerance = (running: Engine, dice: Dice): string[] => {
  const engine = withoutChance(running);
  const { world } = engine;
  return Object.values(world.clusters).flatMap(({ id, component, nodes: members }) => {
    const {
      nodes,
      limit,
      needed = [],
      neededByVms = [],
      isMoot,
      awaits,
      paused,
    } = answer(engine, 'tolerance', { cluster: id })!;
    if (component === null || nodes === null) return skipped('the cluster is stopped, split or too large');
    const without = (hosts: readonly HostId[], resumed?: HostId) => {
      const copy = fork(engine);
      if (resumed) copy.order('resumeNode', { host: resumed });
      for (const host of hosts) copy.order('injectFault', { fault: { kind: 'nodePowerLoss', host } });
      const { history, vms } = after(copy, HOUR - 1).world;
      const events = eventsSince(history, world.nextFact);
      return {
        stops: events.some(({ kind, ids }) => kind === 'clusterDown' && ids.cluster === id),
        up: Object.values(vms).flatMap((vm) => (isServing(vm) ? vm.id : [])),
        on: Object.values(vms).flatMap((vm) => (vm.phase.kind === 'running' ? vm.id : [])),
      };
    };
    // A machine still moving into the cluster is not yet highly available, and one moving out still needs its node.
    const roles = Object.values(world.vms).filter(
      ({ group }) => group !== null && world.groups[group].cluster === id,
    );
    const idle = without([]);
    const wanted = roles.map((vm) => vm.id).filter((vm) => idle.up.includes(vm) || idle.on.includes(vm));
    const stuck = diagnose(after(fork(engine), HOUR - 1).world).machines.flatMap((it) =>
      isProblem(it) ? it.vms : [],
    );
    const harmOf = (hosts: readonly HostId[], resumed?: HostId) => {
      const { stops, up, on } = without(hosts, resumed);
      // A machine that runs without being available only has to run again.
      const isBack = (vm: VmId) => up.includes(vm) || (!idle.up.includes(vm) && on.includes(vm));
      return stops ? 'quorum' : wanted.filter((vm) => !isBack(vm)).length;
    };
    const hosts = members
      .map((node) => world.nodes[node].host)
      .filter((it) => world.hosts[it].power.kind !== 'off');
    const some = [...hosts];
    while (some.length > nodes) some.splice(dice.below(some.length), 1);
    const promised = nodes === 0 ? [] : [...hosts.map((host) => [host]), some];
    const fatal =
      nodes === 0 && limit!.hosts.length > 0 ? hosts.filter((host) => harmOf([host]) === 'quorum') : [];
    return judged('cluster', [
      ...differs('the nodes that quorum needs', needed.toSorted(), fatal.toSorted()),
      ...(awaits && hosts.every((host) => harmOf([...awaits, host]) === 0)
        ? [`no need to wait for a boot: ${awaits.join()}`]
        : []),
      ...(paused && [...limit!.hosts, ...neededByVms].some((host) => harmOf([host], paused) !== 0)
        ? [`resuming does not help: ${paused}`]
        : []),
      ...neededByVms.flatMap((host) => (harmOf([host]) === 0 ? `no machine needs it: ${host}` : [])),
      ...(nodes === 0 && limit!.keepsQuorum && needed.length === 0 && hosts.length <= 4
        ? hosts.flatMap((host) =>
            [...limit!.hosts, ...neededByVms].includes(host) || harmOf([host]) === 0
              ? []
              : `machines need it, too: ${host}`,
          )
        : []),
      ...(nodes > 0 && !isMoot && roles.some((vm) => stuck.includes(vm.id) && !wanted.includes(vm.id))
        ? [`spare nodes while machines stay down: ${nodes}`]
        : []),
      ...promised.flatMap((lost) =>
        harmOf(lost) === 0 ? [] : `cannot lose as many: ${nodes}, ${lost.join()}`,
      ),
      ...(limit && harmOf(limit.hosts) !== (limit.keepsQuorum ? limit.down : 'quorum')
        ? [`the limit is another: ${JSON.stringify(limit)}`]
        : []),
    ]);
  });
};
