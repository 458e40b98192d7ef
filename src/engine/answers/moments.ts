/** The events that tell what happened in a history, in words. */
import { jobLabel } from '../../domain/actions/job-labels.ts';
import { linkPhrase, networkPhrase } from '../../domain/clusters/network-phrase.ts';
import { capitalized } from '../../domain/diagnosis/wording.ts';
import { actionNoun } from '../../domain/outages/action-text.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import { factSentence, factText, type NameOf } from '../../domain/outages/fact-text.ts';
import type { Fact, FactName } from '../../domain/facts.ts';
import type { FaultKind } from '../../domain/faults.ts';
import { listed } from '../../domain/text/listed.ts';
import { chainOf, factOf, allFacts } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';
import { nameIn } from '../checks/names.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import { formatDuration } from '../../format/format.ts';
import { titleIn } from './titles.ts';
import { lossText } from '../../domain/replication/loss.ts';
import { changesAbsence } from './absences.ts';
import { isComeback } from './comebacks.ts';

const FAILURES = new Set<FactName>([
  'faultInjected',
  'clusterDown',
  'poolQuorumLost',
  'twoTruthsBegan',
  'twoTruthsEnded',
  'vmStorageTimedOut',
  'jobFailed',
]);
const ACTIONS = new Set<FactName>([
  'ordered',
  'faultHealed',
  'clusterFormed',
  'copyMadeWritable',
  'replicaFailedOver',
  'backupRestored',
  'checkpointRestored',
]);

const hasMark = ({ kind }: Fact): boolean => FAILURES.has(kind) || ACTIONS.has(kind);

/** What a chronicle needs. The boot of a host also ends the bar of its fault. */
export const isNotable = (fact: Fact): boolean => hasMark(fact) || changesAbsence(fact) || isComeback(fact);

/** A fault that ends with a cause was not repaired: a hung guest, for example, lost power with its host. */
export const isTold = (fact: Fact): boolean =>
  hasMark(fact) && (fact.kind !== 'faultHealed' || fact.cause === 0);

export const isAction = ({ kind }: Fact): boolean => ACTIONS.has(kind);

type Named = Record<'subject' | 'host' | 'array' | 'network', string>;

/** The repairs that the event of their fault would make sound like a failure. A repaired part can still be without power. */
const REPAIRED: Partial<Record<FaultKind, (named: Named) => string>> = {
  nodePowerLoss: ({ host }) => `Power was restored to ${host}`,
  sitePowerLoss: () => 'Power was restored to the datacenter',
  siteLoss: ({ subject }) => `${subject} was repaired`,
  siteLinkLoss: ({ subject }) => `${capitalized(linkPhrase(subject))} was repaired`,
  nicFailure: ({ host, network }) => `The adapter of ${host} on ${network} was replaced`,
  networkDown: ({ network }) => `The switch of ${network} was repaired`,
  partition: ({ host }) => `The network connection of ${host} was restored`,
  storagePathLoss: ({ host }) => `The lost storage path of ${host} was reconnected`,
  hostStorageLoss: ({ host }) => `The storage paths of ${host} were reconnected`,
  lunLost: ({ subject }) => `${capitalized(subject)} was presented to the hosts again`,
  lunFill: ({ subject }) => `The files that filled ${subject} were deleted`,
  arrayDown: ({ subject }) => `${subject} was repaired`,
  controllerFailover: ({ array }) => `The failed controller of ${array} was replaced`,
  driveFailure: ({ host }) => `The failed drive of ${host} was replaced`,
  guestHang: ({ subject }) => `${subject} was reset`,
  appCrash: ({ subject }) => `The application on ${subject} was started again`,
  witnessDiskFail: ({ subject }) => `The witness disk of ${subject} was repaired`,
  witnessShareDown: ({ subject }) => `The file share witness of ${subject} was repaired`,
  dcDown: ({ subject }) => `The directory service on ${subject} was repaired`,
};

const repairText = ({ ids, data }: Fact, nameOf: NameOf): string => {
  const subject = ids.lun && !ids.host && !ids.cluster ? nameOf(ids.lun) : String(data!.subject);
  const plain = `The fault "${data!.fault}" on ${subject} was repaired`;
  const [host, array, network] = [ids.host, ids.array, ids.network].map((id) => (id ? nameOf(id) : ''));
  return (
    REPAIRED[data!.kind as FaultKind]?.({ subject, host, array, network: networkPhrase(network) }) ?? plain
  );
};

/** In letters. */
const LONGEST_REASON = 70;

const EMPTIES = new Set<FactName>(['nodeNotEvacuated', 'maintenanceModeNotStarted']);
const SAYS_FAILURE = new Set<FactName>([
  ...EMPTIES,
  'backupFailed',
  'restoreFailed',
  'siteFailoverFailed',
  'migrationFailed',
  'liveMigrationFailed',
]);

/** Old jobs and events are dropped, and then the job has only its label. */
const failureText = ({ at, ids, data, cause }: Fact, world: World): string => {
  const nameOf = nameIn(world);
  const order = Object.hasOwn(world.jobs, ids.job!) && factOf(world.history, world.jobs[ids.job!].because);
  const what = order && order.kind === 'ordered' ? factText(order, nameOf) : data!.what;
  const reason = factOf(world.history, cause);
  const [root] = chainOf(world.history, cause);
  // An update notices the loss of another node only at its next look, whose message can name the wrong one.
  const blow =
    root?.kind === 'faultInjected'
      ? root
      : reason?.kind === 'updateStopped' &&
        allFacts(world.history).findLast(
          (it) =>
            it.kind === 'faultInjected' &&
            ['nodePowerLoss', 'blueScreen'].includes(String(it.data!.kind)) &&
            world.hosts[it.ids.host!]?.cluster === reason.ids.cluster &&
            it.id < reason.id &&
            reason.at - it.at <= 10 * SECOND,
        );
  const fault = blow && causeOf([blow], nameOf)!.text;
  const rival =
    reason?.kind === 'updateStopped' &&
    !fault &&
    allFacts(world.history).findLast(
      (it) =>
        (it.data?.command === jobLabel('restartHost') || it.data?.command === jobLabel('shutDownHost')) &&
        world.hosts[it.ids.host!]?.cluster === reason.ids.cluster &&
        it.id < reason.id &&
        reason.at - it.at <= MINUTE,
    );
  if (rival)
    return `The update of ${nameOf(reason.ids.cluster!)} stopped unfinished after an administrator began ${actionNoun(rival)}`;
  if (reason?.kind === 'updateStopped')
    return `The update of ${nameOf(reason.ids.cluster!)} stopped unfinished ${fault ? `after ${fault}` : `with the message "${String(reason.data!.reason).length > LONGEST_REASON ? String(reason.data!.reason).split(':')[0] : reason.data!.reason}"`}`;
  if (reason?.kind === 'nodeNotEvacuated') {
    const [host, why] = [nameOf(reason.ids.host!), String(reason.data!.reason)];
    const short = why.length > LONGEST_REASON ? 'machines could not be moved' : why;
    return order && order.at === reason.at
      ? `An evacuation of ${host} was tried, but ${short === why ? why : 'no machine could be moved'}`
      : `The evacuation of ${host} ended early: ${short}`;
  }
  if (
    reason?.kind === 'backupFailed' &&
    chainOf(world.history, cause).some(({ ids: it }) => it.migration && it.vm === reason.ids.vm)
  )
    return `The backup of ${nameOf(reason.ids.vm!)} failed, because the machine was moved to another host`;
  if (reason?.kind === 'backupFailed' && root.kind === 'ordered' && !root.ids.vm && actionNoun(root))
    return `The backup of ${nameOf(reason.ids.vm!)} was ended by ${actionNoun(root)}`;
  // The event names every machine that stayed.
  if (reason && EMPTIES.has(reason.kind) && String(reason.data!.reason).length > LONGEST_REASON)
    return factSentence(
      { ...reason, data: { ...reason.data, reason: 'machines could not be moved off it' } },
      nameOf,
    );

  if (reason && SAYS_FAILURE.has(reason.kind)) return factSentence(reason, nameOf);
  if (order && order.data?.command === jobLabel('startVm'))
    return `${order.data.subject} failed to start${fault ? ` after ${fault}` : ''}`;
  const noun = order && order.kind === 'ordered' && actionNoun(order);
  const job = noun ? capitalized(noun) : `The job "${what}"`;
  if (fault) return `${job} failed ${blow.at === at ? 'as a result' : `after ${fault}`}`;
  return `${job} failed${reason && reason !== order ? ` because ${factText(reason, nameOf)}` : ''}`;
};

const DONE = [
  ['startVm', 'started'],
  ['shutDownVm', 'shut down'],
  ['turnOffVm', 'turned off'],
  ['saveVm', 'put into the Saved state'],
  ['pauseVm', 'paused'],
  ['resumeVm', 'resumed'],
  ['startHost', 'started'],
  ['pauseNode', 'paused'],
  ['resumeNode', 'resumed'],
  ['configureVm', 'reconfigured'],
  ['onlineGroup', 'brought online'],
  ['offlineGroup', 'taken offline'],
  ['resetVm', 'reset'],
  ['restartHost', 'restarted'],
  ['shutDownHost', 'shut down'],
  ['evictNode', 'evicted'],
  ['evacuateNode', 'evacuated'],
  ['startMaintenanceMode', 'put into maintenance mode'],
  ['stopMaintenanceMode', 'taken out of maintenance mode'],
  ['updateCluster', 'updated'],
  ['backUpVm', 'backed up'],
] as const;

const MOVE_STARTS = new Set<FactName>(['migrationStarted', 'liveMigrationStarted']);

const MOVES = [
  ['quickMigrate', 'quick migration'],
  ['liveMigrate', 'live migration'],
  ['vmotion', 'VMotion'],
] as const;

/** Only the actions whose jobs have completed are told as done. */
const ordersText = (orders: readonly Fact[], names: readonly string[], world: World): string => {
  const [[first], subject] = [orders, listed(names, 3)];
  const done = DONE.find(([kind]) => jobLabel(kind) === first.data!.command)?.[1];
  const jobs = orders.map(({ id }) => Object.values(world.jobs).find(({ because }) => because === id));
  const isDone = jobs.every((it) => it?.state === 'completed');
  const ms = isDone ? Math.max(...jobs.map((it) => it!.endedAt!)) - first.at : 0;
  const noun = actionNoun({ ...first, data: { ...first.data, subject } });
  // Machines that are off or have failed stay on the node.
  if (
    isDone &&
    done === 'evacuated' &&
    orders.length === 1 &&
    Object.values(world.vms).some(
      ({ lastHost, outage, group }) =>
        (world.nodes[world.groups[group!]?.owner ?? 'node:0']?.host ?? lastHost) === first.ids.host &&
        outage &&
        !outage.planned &&
        outage.from < first.at &&
        !allFacts(world.history).some(
          ({ id, kind, ids }) =>
            id > first.id &&
            ids.vm &&
            MOVE_STARTS.has(kind) &&
            chainOf(world.history, id).at(0)?.id === first.id,
        ),
    )
  )
    return `${subject} was paused, and its stopped machines stayed on it`;
  // The job also completes if a failure or a restart empties the node. Told as done, other work would seem to have ended before the fault.
  const isCutShort =
    noun !== undefined &&
    !first.ids.vm &&
    allFacts(world.history).some(
      ({ kind, ids, at }) =>
        (done === 'evacuated'
          ? (kind === 'faultInjected' || kind === 'hostShuttingDown') && ids.host === first.ids.host
          : (done === 'evicted' || done === 'shut down') && kind === 'faultInjected') &&
        first.at < at &&
        at < first.at + ms,
    );
  if (isCutShort) return `${capitalized(noun)} began`;
  if (done && isDone)
    return `${subject} ${names.length === 1 ? 'was' : 'were'} ${done}${noun && orders.length === 1 && ms >= MINUTE ? `, which took ${formatDuration(ms)}` : ''}`;
  if (isDone && first.data!.command === jobLabel('bringWitnessOnline'))
    return `The witness of ${subject} was brought online`;
  if (isDone && first.data!.command === jobLabel('forceQuorum'))
    return `An administrator forced quorum on ${subject}`;
  if (first.data!.command === jobLabel('addNode'))
    return `An administrator ${isDone ? 'added' : 'began to add'} ${subject}`;
  if (first.data!.command === jobLabel('moveGroup'))
    return `An administrator ${isDone ? 'moved' : 'began to move'} ${subject}`;
  if (done === 'started')
    return `An administrator ${jobs.some((it) => it?.state === 'failed') ? 'tried' : 'began'} to start ${subject}`;
  if (!noun) return `An administrator chose "${first.data!.command}" for ${subject}`;
  // The job of a migration lasts longer than the move.
  const move = MOVES.find(([kind]) => jobLabel(kind) === first.data!.command);
  const hasArrived =
    orders.length === 1 &&
    Object.values(world.migrations).some(
      ({ vm, startedAt, endedAt, phase }) =>
        vm === first.ids.vm && startedAt >= first.at && endedAt !== null && phase.kind !== 'failed',
    ) &&
    jobs[0]?.state === 'running';
  if (move && (isDone || hasArrived)) return `An administrator moved ${subject} by ${move[1]}`;
  if (ms > 0 && orders.length === 1) return `${capitalized(noun)} took ${formatDuration(ms)}`;
  return `${capitalized(noun)} began${jobs.some((it) => it?.state === 'running') ? ' (still in progress)' : ''}`;
};

export const momentText = (fact: Fact, world: World): string => {
  const nameOf = nameIn(world);
  if (fact.kind === 'faultInjected') return causeOf([fact], titleIn(world))!.sentence;
  if (fact.kind === 'ordered') return ordersText([fact], [String(fact.data!.subject)], world);
  if (fact.kind === 'clusterDown')
    return `${nameOf(fact.ids.cluster!)} ${chainOf(world.history, fact.id).some(({ kind }) => kind === 'quorumLost') ? 'lost quorum and ' : ''}stopped`;
  if (fact.kind === 'poolQuorumLost')
    return `${nameOf(fact.ids.array!)} lost its quorum, and its volumes went offline`;
  if (fact.kind === 'clusterFormed') return `${nameOf(fact.ids.cluster!)} reached quorum and started`;
  if (fact.kind === 'copyMadeWritable')
    return `The storage failed over from ${fact.data!.source} to its copy on ${nameOf(fact.ids.array!)}, and ${fact.data!.lost === lossText({ workLostMs: 0 }) ? 'no saved work' : fact.data!.lost} was lost`;
  if (fact.kind === 'vmStorageTimedOut')
    return `${nameOf(fact.ids.vm!)} was turned off after waiting for storage`;
  if (
    fact.kind === 'faultHealed' &&
    fact.data!.kind === 'hostStorageLoss' &&
    Object.values(world.faults).some(
      ({ fault, because }) =>
        fault.kind === 'storagePathLoss' && fault.host === fact.ids.host && because < fact.id,
    )
  )
    return `${repairText(fact, nameOf)}, except one that had failed separately`;
  if (
    fact.kind === 'faultHealed' &&
    fact.data!.kind === 'storagePathLoss' &&
    Object.values(world.faults).some(
      ({ fault, because }) =>
        fault.kind === 'hostStorageLoss' && fault.host === fact.ids.host && because < fact.id,
    )
  )
    return `One of the two storage faults of ${nameOf(fact.ids.host!)} was repaired`;
  // A guest that is paused or off starts nothing.
  const guest = fact.kind === 'faultHealed' && fact.data!.kind === 'appCrash' && world.vms[fact.ids.vm!];
  if (guest && guest.phase.kind !== 'running' && (guest.outage?.from ?? Infinity) < fact.at)
    return `The fault of the application on ${guest.name} was repaired`;
  // The host stays dark if its whole site has no power.
  if (
    fact.kind === 'faultHealed' &&
    fact.data!.kind === 'nodePowerLoss' &&
    allFacts(world.history).findLast(
      ({ id, ids, data }) =>
        id < fact.id &&
        (data?.kind === 'sitePowerLoss' ||
          (data?.kind === 'siteLoss' && ids.site === world.hosts[fact.ids.host!]?.site)),
    )?.kind === 'faultInjected'
  )
    return `The power supply of ${nameOf(fact.ids.host!)} was repaired`;
  if (fact.kind === 'faultHealed') return repairText(fact, titleIn(world));
  return fact.kind === 'jobFailed' ? failureText(fact, world) : factSentence(fact, nameOf);
};

const OF_SEVERAL: Partial<Record<FactName, string>> = {
  replicaFailedOver: 'were failed over to their replicas',
  backupRestored: 'were restored from their backups',
  vmStorageTimedOut: 'were turned off after waiting for storage',
};

/** One sentence for events of one kind. */
export const sharedText = (facts: readonly Fact[], world: World): string => {
  const [[first], nameOf] = [facts, nameIn(world)];
  const names = [
    ...new Set(facts.map(({ ids, data }) => String(data?.subject ?? (ids.vm && nameOf(ids.vm))))),
  ];
  const [text, subject] = [momentText(first, world), listed(names, 3)];
  if (facts.length === 1) return text;
  if (facts.every((it) => momentText(it, world) === text)) return `${text} (${facts.length} times)`;
  if (first.kind === 'ordered') return ordersText(facts, names, world);
  if (facts.every(({ kind, data }) => kind === 'faultHealed' && data!.kind === 'nodePowerLoss'))
    return repairText(first, () => subject);
  if (first.kind in OF_SEVERAL && names.length > 1) return `${subject} ${OF_SEVERAL[first.kind]}`;
  const { fault, name, several } = causeOf([first], nameOf)!;
  if (fault && name === names[0] && names.length > 1) return capitalized(several.join(subject));
  return facts.length === 2
    ? `${text}. ${momentText(facts[1], world)}`
    : `${text} (and ${facts.length - 1} more like it)`;
};
