/** What is left to do at the end of a report. */
import type { World } from '../../engine/kernel/world.ts';
import { listed } from '../../domain/text/listed.ts';
import { repairText, actionText } from '../../domain/diagnosis/plan-text.ts';
import type { WarningAction } from '../../domain/diagnosis/warnings.ts';
import { urgencyAmong, isOfSite } from '../../engine/answers/recovery/plays.ts';
import { clauses, lowered, namesOf, sentences, machinesText } from '../../domain/diagnosis/wording.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { absencesIn } from '../../engine/answers/absences.ts';
import { allFacts } from '../../engine/kernel/history.ts';
import { hostAbsence } from '../../engine/checks/absence.ts';
import { MINUTE } from '../../domain/units.ts';
import type { HostId, AnyId } from '../../domain/ids.ts';
import { withSeed } from '../../engine/engine.ts';
import type { RecoveryPlan } from '../../domain/outages/recovery-plan.ts';
import type { Fault, FaultKind } from '../../domain/faults.ts';
import { PASSING } from './report-next-loss.ts';
import { withProtection } from '../../engine/answers/recovery/protection.ts';
import { planRecovery } from '../../engine/answers/recovery/plan.ts';
import { atOnce } from '../../domain/slices.ts';
import { rebalancing, staysPaused } from './report-placement.ts';
import { can } from '../../domain/versions.ts';

const MOST_TASKS = 6;
const WITNESS_ONLINE = 'Bring the witness online';
const FOR_QUORUM = ' so that the active site keeps quorum if the sites lose contact';
const SPARE_THE_POOL = 'Take no other server down until the pool has repaired its data';

/** The other actions of warnings give up data, or are a choice. */
const ROUTINE: ReadonlySet<WarningAction['name']> = new Set([
  'startHost',
  'startClusterService',
  'resumeNode',
  'stopMaintenanceMode',
  'stopStorageMaintenance',
  'bringWitnessOnline',
  'onlineGroup',
]);

const failedBackups = (world: World): string[] =>
  [
    ...Map.groupBy(
      Object.values(world.jobs).filter(({ kind }) => kind === 'backUpVm'),
      ({ vm }) => vm!,
    ),
  ].flatMap(([vm, jobs]) =>
    jobs.at(-1)!.state === 'failed' && Object.hasOwn(world.vms, vm) ? world.vms[vm].name : [],
  );

/** Without a fault that ends when its guest restarts, or one path of a host that has lost all. */
const faultsToRepair = (world: World, plan: RecoveryPlan | null): Fault[] => {
  const all = Object.values(world.faults).map(({ fault }) => fault);
  return all.filter((it) =>
    it.kind === 'storagePathLoss'
      ? !all.some((other) => other.kind === 'hostStorageLoss' && other.host === it.host)
      : !((it.kind === 'guestHang' || it.kind === 'appCrash') && plan?.back.includes(it.vm)),
  );
};

/** What hosts need in order to start, to join, or to run a machine. */
const comesFirst = ({ clusters, hosts, servers, luns }: World, it: Fault): boolean =>
  ['arrayDown', 'siteLinkLoss'].includes(it.kind) ||
  (it.kind === 'lunLost' && luns[it.lun].vms.length > 0) ||
  (it.kind === 'partition' && hosts[it.host]?.power.kind === 'on') ||
  (it.kind === 'dcDown' &&
    !servers[it.server].vm &&
    Object.values(clusters).some(({ os }) => !can(os, 'startsWithoutDirectory')));

const isOfNetwork = ({ kind }: Fault): boolean => kind === 'networkDown' || kind === 'siteLinkLoss';

const staysOff = (world: World, host: HostId): boolean => {
  if (hostAbsence(world, host) !== 'noPower') return false;
  const copy = withSeed(world, world.seed);
  copy.order('healEverything', {});
  copy.runUntil(world.now + MINUTE);
  return hostAbsence(copy.world, host) === 'shutDown';
};

/** The witness can be on the wrong side once a lost node is back, which no warning says until then. */
const laterMoves = (world: World): string[] => {
  if (Object.keys(world.siteLinks).length === 0) return [];
  const copy = withSeed(world, world.seed);
  for (const it of warningsIn(world)) if (it.kind === 'shutDown') copy.order('startHost', { host: it.host });
  const { steps } = atOnce(withProtection(copy.world, atOnce(planRecovery(copy.world)))).protection;
  return steps.flatMap((step) =>
    step.name === 'moveGroup' &&
    Object.values(world.clusters).some(({ coreGroup }) => coreGroup === step.args.group)
      ? `Finally ${lowered(actionText(step, wordsIn(world)))}${FOR_QUORUM}`
      : [],
  );
};

const SHARED_REPAIRS: Partial<Record<FaultKind, string>> = {
  nodePowerLoss: 'Restore power to',
  partition: 'End the isolation of',
  hostStorageLoss: 'Reconnect the storage paths of',
  storagePathLoss: 'Reconnect the storage paths of',
  lunFill: 'Delete the files that fill',
  driveFailure: 'Replace the failed drives of',
};

/** The faults among `all` that need the same repair share one task. */
const repairTask = (world: World, fault: Fault, all: readonly Fault[]): string => {
  const [words, verb] = [wordsIn(world), SHARED_REPAIRS[fault.kind]];
  const alike = all.filter(({ kind }) => verb && SHARED_REPAIRS[kind] === verb);
  if (alike.length < 2 || !alike.includes(fault)) return repairText(fault, words);
  const parts = alike.flatMap((it): AnyId[] =>
    it.kind === 'lunFill' ? [it.lun] : 'host' in it && it.host ? [it.host] : [],
  );
  return `${verb} ${namesOf([...new Set(parts)], words)}`;
};

/** Unlike the recovery plan, it has the hosts that were taken out of service on purpose. What hosts need in order to start comes first, then what needs no repair, and what `recovery` has is left out. */
export const toDoIn = (world: World, recovery = '', plan: RecoveryPlan | null = null): string => {
  const hasSteps = !plan || plan.steps.length + plan.keptDown.length > 0;
  const [words, warnings, backups] = [wordsIn(world), warningsIn(world), failedBackups(world)];
  const faults = faultsToRepair(world, plan);
  const busy = new Set(
    Object.values(world.jobs).flatMap(({ host, endedAt }) => (endedAt === null && host) || []),
  );
  const isLeft = (task: string) =>
    ![' ', ',', '.', ';'].some((end) => recovery.toLowerCase().includes(task.toLowerCase() + end));
  const actions = warnings.flatMap((warning) => {
    const { repairs } = warning;
    const action =
      warning.kind === 'paused' && warning.now === 'away'
        ? { name: 'resumeNode' as const, args: { host: warning.host } }
        : warning.action;
    const isOfWitness =
      action?.name === 'moveGroup' &&
      Object.values(world.clusters).some(({ coreGroup }) => coreGroup === action.args.group) &&
      repairs.length === 0;
    if (
      !action ||
      !isLeft(actionText(action, words)) ||
      !(ROUTINE.has(action.name) || isOfWitness) ||
      (repairs.length > 0 && action.name === 'startClusterService')
    )
      return [];
    // A volume is online by the time that the plan has brought back its machines.
    if (
      warning.kind === 'lunAccess' &&
      warning.luns.some((lun) => world.luns[lun].vms.some((vm) => plan?.back.includes(vm)))
    )
      return [];
    const host = 'host' in action.args && action.args.host;
    if (
      warning.kind === 'paused' &&
      warning.now === 'draining' &&
      Object.values(world.jobs).some(
        (it) => it.kind === 'evacuateNode' && it.host === host && it.endedAt === null,
      )
    )
      return { text: `${actionText(action, words)} when the work on it is done`, waits: true };
    if (host && busy.has(host) && !(warning.kind === 'paused' && warning.now === 'away')) return [];
    // A node that takes machines again helps at once only where another one is out.
    const isMinor =
      isOfWitness ||
      (action.name !== 'startHost' &&
        host &&
        warnings.every(
          (it) =>
            it === warning ||
            (it.kind !== 'pool' &&
              !(
                'host' in it &&
                world.hosts[it.host].cluster === world.hosts[host].cluster &&
                world.hosts[it.host].site === world.hosts[host].site
              )),
        ));
    const waits =
      isMinor ||
      repairs.length > 0 ||
      faults.some((it) => (!('host' in it) ? isOfSite(it) : it.host === host));
    if (
      action.name === 'bringWitnessOnline' &&
      Object.keys(world.clusters).length === 1 &&
      repairs.length > 0
    )
      return { text: WITNESS_ONLINE, waits };
    return {
      text: `${actionText(action, words)}${warning.kind === 'nameFailed' ? ' for management tools' : warning.kind === 'witnessAway' ? FOR_QUORUM : warning.kind === 'paused' && warning.now === 'away' ? ' once it is back' : ''}`,
      waits,
    };
  });
  const stale = warnings.flatMap((it) =>
    it.kind === 'replica' && (it.why === 'needsResync' || it.action?.name === 'resyncVmReplication')
      ? it
      : [],
  );
  const staleVms = stale.flatMap(({ vms }) => vms);
  const replicas = `${staleVms.length > 1 ? 'replicas' : 'replica'} of ${machinesText(staleVms, words)}`;
  const canResync = stale.every(
    ({ vms, ready, repairs }) => repairs.length === 0 && ready.length === vms.length,
  );

  const urgent = faults.toSorted(
    (a, b) =>
      urgencyAmong(faults, b) - urgencyAmong(faults, a) || Number(isOfNetwork(b)) - Number(isOfNetwork(a)),
  );
  const left = urgent.filter((it) => isLeft(repairText(it, words)));
  const tasks = [
    ...new Set([
      ...warnings.flatMap((it) =>
        it.kind === 'cutOff' && it.isForced
          ? `Stop the cluster service on ${words.nameOf(it.host)} before its connection returns`
          : [],
      ),
      ...urgent.flatMap((it) =>
        comesFirst(world, it) && !faults.some(isOfSite) ? repairTask(world, it, left) : [],
      ),
      ...actions.flatMap(({ text, waits }) => (waits ? [] : text)),
      ...(stale.length > 0 && canResync ? [`Resynchronize the ${replicas}`] : []),
      ...urgent.map((it) => repairTask(world, it, left)),
      ...actions
        .flatMap(({ text, waits }) => (waits ? text : []))
        .sort((a, b) => Number(b === WITNESS_ONLINE) - Number(a === WITNESS_ONLINE)),
      ...warnings.flatMap((it) =>
        it.kind === 'maintenance' && staysPaused(world, it.host)
          ? actionText({ name: 'resumeNode', args: { host: it.host } }, words)
          : [],
      ),

      ...absencesIn(world, allFacts(world.history)).flatMap(({ why, host, begin, end }) => {
        if (end || busy.has(host)) return [];
        if (why === 'evicted' && !plan?.steps.some(({ name }) => name === 'addNode'))
          return `Add ${words.nameOf(host)} ${warnings.some(({ kind }) => kind === 'evicted') ? 'back' : 'or another host'} to ${words.nameOf(begin.ids.cluster!)}`;
        // While it has no power, no warning says that it will stay off.
        return why === 'off' && staysOff(world, host)
          ? actionText({ name: 'startHost', args: { host } }, words)
          : [];
      }),
      ...warnings.flatMap((it) =>
        it.kind === 'noCopy' && it.isSuspended
          ? `Resynchronize from ${words.nameOf(it.array)} to ${words.nameOf(it.to)}${it.repairs.length > 0 ? ' afterward' : ''}`
          : [],
      ),
      ...(!canResync ? [`Resynchronize the ${replicas} afterward`] : []),
      ...(Object.values(world.jobs).findLast(({ kind }) => kind === 'updateCluster')?.state === 'failed'
        ? [
            `Run the update again${warnings.some(({ kind }) => kind === 'pool') ? ' once the pool is healthy' : warnings.some(({ kind }) => PASSING.has(kind)) || faults.length > 0 ? ' once all nodes are healthy' : ''}`,
          ]
        : []),

      ...(plan || Object.values(world.vms).some(({ outage }) => outage) ? [] : rebalancing(world)),

      ...(backups.length > 0 ? [`Repeat the failed backup of ${listed(backups, 3)}`] : []),
      ...(plan || warnings.some(({ kind }) => kind === 'witnessAway') ? [] : laterMoves(world)),
    ]),
  ]
    .filter(isLeft)
    .map(lowered);
  const named =
    tasks.length > MOST_TASKS
      ? [...tasks.slice(0, MOST_TASKS - 1), 'attend to the remaining warnings']
      : tasks;
  const cut = named.length > 3 ? Math.ceil(named.length / 2) : named.length;
  const text = `${clauses(named.slice(0, cut))}${cut < named.length ? `. Then ${clauses(named.slice(cut))}` : ''}`;
  return sentences(
    text &&
      (recovery
        ? `${hasSteps ? 'Also' : 'Still'} to do: ${text}.`
        : `${text[0].toUpperCase()}${text.slice(1)}.`),
    warnings.some((it) => it.kind === 'pool' && it.why === 'lastCopy') &&
      isLeft(SPARE_THE_POOL) &&
      `${SPARE_THE_POOL}.`,
  );
};
