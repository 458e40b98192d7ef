/** Predicts for each direction of copying what the loss of its site would cost, by playing the loss and the failover. */
import { sentences } from '../../../domain/diagnosis/wording.ts';
import type { ArrayId, SiteId } from '../../../domain/ids.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { refusalText } from '../../../domain/refusals.ts';
import {
  isUnawareOfFailover,
  type Replica,
  type ReplicaProblem,
  type ReplicaVmForecast,
} from '../../../domain/replica/replica.ts';
import { disksText, copyLossText, type CopyFlaws } from '../../../domain/array-replication/loss.ts';
import {
  worstFigures,
  byCopyTrouble,
  type CopyDirection,
  type CopyLine,
  type CopyStep,
  type SiteCopies,
} from '../../../domain/sites/copy-lines.ts';
import type { SimMs } from '../../../domain/units.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { replicatedLuns, replicationOf, sendsMBs, sourcesIn } from '../../hardware/array-pair.ts';
import type { World } from '../../kernel/world.ts';
import { machinesOnLuns } from '../../manage/copy-loss.ts';
import type { Replicated } from '../../manage/replica/ends.ts';
import { logNow, replicatedIn } from '../../manage/replica/record.ts';
import { copyStateOf } from '../../manage/array-replication/copy.ts';
import { copySiteOf, forcedFailoverOf } from '../../manage/sites/scope.ts';
import { HORIZON_MS, MAX_WORK, playTypical, type PlayFunction } from './play.ts';
import { forecastReplicas } from './replica.ts';
import { forecastFailover } from './site.ts';

/** Plays an action at the instant at which a site is lost. The fault is refused if the site is already lost. */
const afterLossOf =
  (site: SiteId): PlayFunction =>
  (world, action) =>
    playTypical(world, {
      ...action,
      start: (engine) => {
        engine.order('injectFault', { fault: { kind: 'siteLoss', site } });
        engine.runUntil(engine.world.now);
        return action.start(engine);
      },
    });

const lacksText = ({ missingDisks }: CopyFlaws) =>
  missingDisks && `The copy lacks ${disksText(missingDisks)}.`;

const stateText = (world: World, source: ArrayId): string | false => {
  const { name } = world.arrays[source];
  const { suspended, kind } = replicationOf(world, source);
  if (suspended) return `Replication of ${name} is suspended.`;
  if (sendsMBs(world, source) === 0) return `Replication of ${name} is interrupted.`;
  // A schedule always has writes that wait for their turn.
  return (
    kind !== 'scheduled' && copyStateOf(world, source).state === 'behind' && `The copy of ${name} is behind.`
  );
};

/** Returns how long the cluster needs to bring all machines back by itself (R-1330); null if it needs an administrator. */
function* automaticMs(world: World, site: SiteId, arrays: ArrayId[]): Sliced<SimMs | null> {
  if (world.sites[site].failover?.endedAt === null) return null;
  if (arrays.some((source) => replicationOf(world, source).kind !== 'synchronous')) return null;
  const luns = arrays.flatMap((source) => replicatedLuns(world, source));
  const vms = machinesOnLuns(world, luns);
  const isOver = (after: World) =>
    luns.every((lun) => !arrays.includes(after.luns[lun].array)) &&
    vms.every(({ id }) => after.vms[id].outage === null);
  const played = yield* afterLossOf(site)(world, {
    clusters: Object.values(world.clusters).map(({ id }) => id),
    limits: { ms: HORIZON_MS, work: 4 * MAX_WORK },
    start: () => true,
    isOver,
  });
  return played && isOver(played.world) ? played.world.now - world.now : null;
}

function* ofArrays(world: World, arrays: ArrayId[]): Sliced<CopyDirection> {
  const args = forcedFailoverOf(world, arrays[0]);
  const { refusal, outcome } = yield* forecastFailover(world, args, afterLossOf(args.site));
  const left = outcome ? outcome.leftOff.length + outcome.unreached.length : 0;
  // If a machine stays unavailable, the job ends once the others are back.
  const backAt =
    outcome?.failure === null && left < outcome.vms.length ? (outcome.availableAt ?? outcome.endedAt) : null;
  const automatic = yield* automaticMs(world, args.site, arrays);
  const copies = arrays.map((source) => copyStateOf(world, source).currentTo);
  const state = arrays.map((source) => stateText(world, source)).find(Boolean);
  const byHand = {
    workLostMs: backAt === null ? null : outcome!.workLostMs,
    takesMs: backAt === null ? null : backAt - world.now,
    trouble:
      sentences(
        refusal ? refusalText(refusal).reason : state,
        outcome?.failure && `The failover would stop: ${outcome.failure}.`,
        outcome && lacksText(outcome),
        left > 0 && `${formatQuantity(left, 'virtual machine')} would stay unavailable.`,
      ) || null,
  };
  return {
    site: args.site,
    to: args.to,
    arrays,
    replicas: [],
    vms: machinesOnLuns(
      world,
      arrays.flatMap((source) => replicatedLuns(world, source)),
    ).map(({ id }) => id),
    step: arrays.some((source) => replicationOf(world, source).suspended)
      ? 'resyncReplication'
      : 'failOverSite',
    lastCopyAt: copies.includes(null) ? null : Math.min(...(copies as number[])),
    ...(automatic === null ? byHand : { workLostMs: 0, takesMs: automatic, trouble: state || null }),
  };
}

/** Each completes "Replication of FS01 …". */
const TROUBLES: Record<ReplicaProblem, string> = {
  twoCopies: 'has ended, and both copies are running',
  notReversed: 'has not been reversed since the failover',
  failed: 'has failed',
  needsResync: 'needs a resynchronization',
  interrupted: 'is interrupted',
  suspended: 'is paused',
  noCopy: 'has not started',
  firstCopy: 'is sending its first copy',
  resynchronizing: 'is resynchronizing',
  old: 'is more than an hour behind',
  missed: 'has missed many cycles',
  error: 'stopped with an error',
  suspendedAtReplica: 'is paused at the replica',
  removed: 'was removed',
};

/** Returns the repair or the way back of a replica; null if only time or a failover helps. */
const repairOf = (replica: Replicated['replica']): CopyStep | null => {
  if (replica.removedAt !== undefined) return null;
  if (replica.trouble === 'twoCopies') return 'turnOffReplica';
  if (replica.mode !== 'Primary')
    return isUnawareOfFailover(replica) ? 'markAsReplica' : 'reverseVmReplication';
  if (replica.paused !== null) return 'resumeVmReplication';
  if (replica.stage === 'ready') return 'startInitialReplication';
  return replica.stage === 'waiting' ? 'resyncVmReplication' : null;
};

const failoverOf = (vms: readonly Replicated[]): CopyStep => (vms.some(isServing) ? 'planned' : 'unplanned');

const lineOf = (world: World, vm: Replicated, forecast: ReplicaVmForecast): CopyLine => {
  const { name, replica } = vm;
  const { refusal, failure, readyInMs, workLostMs, pointAt } = forecast;
  const state = replica.trouble && `Replication of ${name} ${TROUBLES[replica.trouble]}.`;
  const trouble = sentences(
    state ?? (refusal && refusalText(refusal).reason),
    failure && `${name} would stay unavailable. ${failure}`,
    lacksText(forecast),
  );
  return {
    vms: [vm.id],
    step: repairOf(replica) ?? failoverOf([vm]),
    lastCopyAt: pointAt ?? (replica.mode === 'Primary' ? logNow(world, replica).lastCopyAt : null),
    workLostMs: readyInMs === null ? null : workLostMs,
    takesMs: readyInMs,
    trouble: trouble || null,
  };
};

/** `all` run in one site, and have their other copies in one other site. */
function* ofReplicas(world: World, all: Replicated[]): Sliced<CopyDirection> {
  const [site, to] = [all[0].lastHost, all[0].replica.host].map((host) => world.hosts[host].site!);
  const choice = { vms: all.map(({ id }) => id), kind: 'unplanned', point: 0, turnOff: 'paused' } as const;
  const forecast = yield* forecastReplicas(world, choice, afterLossOf(site));
  const machines = 'machines' in forecast ? forecast.machines : [];
  const replicas = machines.map((it) => lineOf(world, replicatedIn(world, it.vm), it)).sort(byCopyTrouble);
  const sending = all.filter(({ replica }) => replica.mode === 'Primary');
  // Once all machines have failed over, the direction offers the way back of the worst.
  const { step } = replicas[0];
  const action =
    sending.length > 0
      ? { step: failoverOf(sending), vms: sending.map(({ id }) => id) }
      : { step, vms: replicas.flatMap((it) => (it.step === step ? it.vms : [])) };
  return { site, to, arrays: [], replicas, ...action, ...worstFigures(replicas) };
}

const headlineOf = (world: World, directions: CopyDirection[], uncopied: number): SiteCopies['headline'] => {
  if (Object.values(world.sites).some(({ down, failover }) => down || failover?.endedAt === null))
    return null;
  const without =
    uncopied > 0 &&
    `${formatQuantity(uncopied, 'virtual machine has', 'virtual machines have')} no copy in another site.`;
  if (directions.length === 0) return without ? { isWarning: true, sentence: without, detail: '' } : null;
  const { site, trouble } = directions[0];
  const own = directions.filter((it) => it.site === site);
  const { workLostMs } = worstFigures(own);
  const stuck = own
    .flatMap((it) => (it.replicas.length > 0 ? it.replicas : it))
    .filter((it) => it.takesMs === null);
  const count = new Set(stuck.flatMap(({ vms }) => vms)).size;
  const result =
    stuck.length > 0
      ? `${count > 0 ? formatQuantity(count, 'virtual machine') : 'it'} cannot fail over`
      : `${workLostMs ? copyLossText({ workLostMs }, 2) : 'no saved work'} ${uncopied > 0 ? 'on the copied machines ' : ''}is lost`;
  return {
    isWarning: trouble !== null || uncopied > 0,
    sentence: `If ${world.sites[site].name} fails now, ${result}.`,
    detail: trouble ?? (without || 'Every virtual machine has a copy in another site.'),
  };
};

export function* forecastSiteCopies(world: World): Sliced<SiteCopies> {
  const siteOf = (host: Replica['host']) => world.hosts[host].site;
  const machines = Object.values(world.vms).filter((vm) => !vm.testOf && siteOf(vm.lastHost) !== null);
  const replicated = machines
    .flatMap(({ id, replica }) => (replica ? replicatedIn(world, id) : []))
    .filter(({ lastHost, replica }) => ![null, siteOf(lastHost)].includes(siteOf(replica.host)));
  const pairs = Map.groupBy(sourcesIn(world), (id) => `${world.arrays[id].site} ${copySiteOf(world, id)}`);
  const flows = Map.groupBy(replicated, (vm) => `${siteOf(vm.lastHost)} ${siteOf(vm.replica.host)}`);
  const directions: CopyDirection[] = [];
  for (const arrays of pairs.values()) directions.push(yield* ofArrays(world, arrays));
  const copied = new Set([...directions.flatMap(({ vms }) => vms), ...replicated.map(({ id }) => id)]);
  const uncopied = machines.flatMap(({ id }) => (copied.has(id) ? [] : id));
  for (const vms of flows.values()) directions.push(yield* ofReplicas(world, vms));
  directions.sort(byCopyTrouble);
  return { at: world.now, directions, uncopied, headline: headlineOf(world, directions, uncopied.length) };
}
