/** A recovery plan in words. */
import { formatMB } from '../../format/format.ts';
import { isTrouble, type Blocked } from '../diagnosis.ts';
import type { Fault, FaultKind } from '../faults.ts';
import type { AnyId, VmId } from '../ids.ts';
import { lossText, losesAnything } from '../replication/loss.ts';
import { lunOfVolume } from '../storage/lun-sharing.ts';
import { linkPhrase, networkPhrase } from '../clusters/network-phrase.ts';
import type {
  AnyStep,
  RecoveryPlan,
  ReplicaWay,
  SiteWay,
  Stage,
  WholePlan,
  ToldPlan,
} from '../outages/recovery-plan.ts';
import { same } from '../same.ts';
import type { SimMs } from '../units.ts';
import { explainMachines } from './machine-text.ts';
import { warningLine, worstFirst } from './warning-text.ts';
import { topicsOf, type Warning, type WarningAction, idOf } from './warnings.ts';
import { aboutText, clauses, machinesText, namesOf, sentences, verbsFor, type Words } from './wording.ts';
import { replicaName, ENDS_REPLICATION, otherCopiesName } from '../replica/diagnosis-text.ts';

/** The repair of each fault that lasts. Words in braces are the things that the fault names. */
const REPAIRS: Record<FaultKind, string | null> = {
  nodePowerLoss: 'Restore power to {host}',
  sitePowerLoss: 'Restore power to the datacenter',
  siteLoss: 'Restore {site}',
  siteLinkLoss: 'Repair {siteLink}',
  blueScreen: null,
  clusterServiceKill: null,
  clusterServiceHang: null,
  mixedVersionJoin: 'Install the right version of Windows Server on {host}',
  patchDrift: 'Install the updates of {host} on all hosts',
  nicFailure: 'Replace the adapter of {host} on {network}',
  networkDown: 'Repair the switch of {network}',
  partition: 'End the isolation of {host}',
  split: 'Repair the network split that separates {hosts} from the rest of the cluster',
  trunkLoss: 'Repair the trunk at {host}',
  pairLoss: 'Reconnect {host} and {other}',
  routeLoss: 'Restore the route between {host} and {other} on {network}',
  fileSharingOff: 'Turn on file and printer sharing on {network}',
  heartbeatJitter: 'Stop the loss of heartbeats of {host} on {network}',
  storagePathLoss: 'Reconnect the storage path of {host}',
  hostStorageLoss: 'Reconnect the storage paths of {host}',
  lunPathLoss: 'Present {lun} to {host} again',
  lunLost: 'Present {lun} to the hosts again',
  arrayDown: 'Turn on {array}',
  controllerFailover: 'Replace controller {controller} of {array}',
  diskFailure: 'Replace the failed disk of {array}',
  secondDiskFailure: 'Replace the failed disks of {array}',
  driveFailure: 'Replace the failed drive of {host}',
  drivePulled: 'Put back the drive of {host}',
  cacheDriveFailure: 'Replace the failed cache drive of {host}',
  poolFill: 'Free the space in {array}',
  cloudKeyChanged: 'Update the key of the cloud witness of {cluster}',
  witnessShareDown: 'Start the file server that hosts the witness share of {cluster}',
  witnessSlow: 'Repair the slow witness of {cluster}',
  reservationStolen: null,
  lunFill: 'Delete the files that fill {lun}',
  dirtyVolume: null,
  witnessDiskFail: 'Repair the witness disk of {cluster}',
  prUnsupported: 'Update {array} to firmware that supports persistent reservations',
  vmConfigCorrupt: 'Restore the configuration file of {vm}',
  savedStateCorrupt: 'Restore the saved state file of {vm}',
  virtualNetworkMissing: 'Create the virtual network on {host} again',
  hostMemoryPressure: 'Free the memory that other programs use on {host}',
  cpuMismatch: 'Give {host} the same processors as the other hosts',
  vmmsStop: 'Start the Virtual Machine Management service on {host}',
  vmWorkerCrash: null,
  resourceHang: 'Repair the hung cluster resource of {vm}',
  guestBugcheck: null,
  replicationError: null,
  appCrash: 'Start the application on {vm}',
  guestHang: 'Reset {vm}',
  guestShutdown: null,
  cpuSurge: 'Return the CPU load of {vm} to normal',
  memorySurge: 'Return the memory use of {vm} to normal',
  duplicateIP: 'Change the address of the computer that uses the IP address of {cluster}',
  dcDown: 'Start the directory service on {server}',
  dnsDown: 'Start the DNS service on {server}',
  computerObjectDeleted: 'Restore the computer object of {cluster}',
};

type Names = Pick<Words, 'nameOf'> & { repairs?: Partial<typeof REPAIRS> };

export const repairText = (fault: Fault, words: Names): string =>
  (words.repairs?.[fault.kind] ?? REPAIRS[fault.kind]!).replace(/\{(\w+)\}/g, (_, field: string) => {
    // The table names only fields that the fault has.
    const value = (fault as Record<string, unknown>)[field] as AnyId | AnyId[];
    if (field === 'controller') return String(value);
    const names = namesOf([value].flat(), words);
    if (field === 'siteLink') return linkPhrase(names);
    return field === 'network' ? networkPhrase(names) : names;
  });

const ON_MACHINES = {
  startVm: 'Start',
  resumeVm: 'Resume',
  resetVm: 'Reset',
  turnOffVm: 'Turn off',
  ejectDvd: 'Eject the ISO image of',
  reconnectVm: 'Repair the network connection of',
  discardSavedState: 'Discard the saved state of',
  turnOffReplica: 'Turn off the former primary of',
  expandReplica: 'Expand the replica of',
  resumeVmReplication: 'Resume the replication of',
  resyncVmReplication: 'Resynchronize the replica of',
  markAsReplica: 'Give up the former primary of',
  startInitialReplication: 'Start the first copy of',
  reverseVmReplication: 'Reverse the replication of',
  plannedFailover: 'Shut down and fail back',
  importInitialReplica: 'Import the first copy of',
  configureVmReplication: 'Copy all disks of',
};

const MOST_NAMED = 4;

const idsIn = (steps: readonly AnyStep[], field: 'vm' | 'group'): AnyId[] =>
  steps.map(({ args }) => (args as Record<string, AnyId>)[field]);

/** The same action, at the same time, on another virtual machine, group or drive. */
const isAlike = (a: AnyStep, b: AnyStep): boolean =>
  a.name === b.name &&
  a.at === b.at &&
  ('vm' in a.args ||
    (a.fault?.kind === 'driveFailure' && same(a.fault, b.fault)) ||
    ('to' in a.args && 'to' in b.args && a.args.to === b.args.to));

const groupText = (name: string): string => {
  const lun = lunOfVolume(name);
  return lun === null ? name : `the shared volume ${lun}`;
};

export const actionText = (step: WarningAction, { nameOf }: Names): string => {
  switch (step.name) {
    case 'startHost':
      return `Start ${nameOf(step.args.host)}`;
    case 'turnOffReplica':
    case 'expandReplica':
    case 'resumeVmReplication':
    case 'resyncVmReplication':
    case 'markAsReplica':
    case 'startInitialReplication':
    case 'importInitialReplica':
    case 'configureVmReplication':
    case 'reverseVmReplication':
      return `${ON_MACHINES[step.name]} ${nameOf(step.args.vm)}`;
    case 'startClusterService':
      return `Start the cluster service on ${nameOf(step.args.host)}`;
    case 'resumeNode':
      return `Resume ${nameOf(step.args.host)}`;
    case 'stopMaintenanceMode':
      return `Stop maintenance mode on ${nameOf(step.args.host)}`;
    case 'stopStorageMaintenance':
      return `Stop storage maintenance mode on ${nameOf(step.args.host)}`;
    case 'clearNode':
      return `Clear the cluster configuration of ${nameOf(step.args.host)}`;
    case 'addNode':
      return `Add ${nameOf(step.args.host)} to ${nameOf(step.args.cluster)}`;
    case 'bringWitnessOnline':
      return `Bring the witness of ${nameOf(step.args.cluster)} online`;
    case 'moveGroup':
      return `Move ${nameOf(step.args.group)} to ${nameOf(step.args.to)}`;
    case 'resyncReplication':
      return `Resynchronize the copy of ${nameOf(step.args.array)}`;
    case 'onlineGroup':
      return `Bring ${groupText(nameOf(step.args.group))} online`;
    case 'stopVolumeMaintenance':
      return `Turn off maintenance for ${nameOf(step.args.lun)}`;
  }
};

/** `isAgain`: an earlier stage has the same action. */
const textOf = (steps: readonly AnyStep[], words: Names, isAgain: boolean): string => {
  const [step] = steps;
  const { nameOf } = words;
  switch (step.name) {
    case 'connectIscsi':
      return `Connect iSCSI on ${nameOf(step.args.host)}`;
    case 'createVirtualSwitch':
      return `Create a virtual switch on ${nameOf(step.args.host)}`;
    case 'healFault':
      return step.fault?.kind === 'driveFailure' && steps.length > 1
        ? `Replace ${steps.length} failed drives of ${nameOf(step.fault.host)}`
        : repairText(step.fault!, words);
    case 'forceQuorum':
      return `Force quorum on ${nameOf(step.args.host)}`;
    case 'startHost':
    case 'startClusterService':
    case 'resumeNode':
    case 'stopStorageMaintenance':
      return actionText({ name: step.name, args: step.args }, words);
    case 'clearNode':
    case 'addNode':
    case 'bringWitnessOnline':
    case 'resyncReplication':
    case 'onlineGroup':
    case 'stopVolumeMaintenance':
      return actionText(step, words);
    case 'failOverSite':
      return `Fail ${step.args.forced ? 'over' : 'back'} to ${nameOf(step.args.to)}`;
    case 'updateSiteAddresses':
      return `Update addresses and DNS in ${nameOf(step.args.site)}`;
    case 'extendLun':
      return `Extend ${nameOf(step.args.lun)} to ${formatMB(step.args.sizeMB)}`;
    case 'failOverVm':
      return `Fail over to ${replicaName(idsIn(steps, 'vm') as VmId[], words)}`;
    case 'turnOffReplica':
    case 'markAsReplica':
      return `${step.name === 'markAsReplica' ? 'Give up' : 'Turn off'} the former ${steps.length > 1 ? 'primaries' : 'primary'} of ${machinesText(idsIn(steps, 'vm') as VmId[], words)}`;
    case 'expandReplica':
      return `Expand ${replicaName(idsIn(steps, 'vm') as VmId[], words)}`;
    case 'resyncVmReplication':
      return `Resynchronize ${replicaName(idsIn(steps, 'vm') as VmId[], words)}`;
    case 'restoreVm':
      return `Restore ${namesOf(idsIn(steps, 'vm'), words)} from backup`;
    case 'moveGroup':
      return `Move ${namesOf(idsIn(steps, 'group'), words)} to ${nameOf(step.args.to)}`;
    default:
      return `${ON_MACHINES[step.name]} ${steps.length > MOST_NAMED ? `${steps.length} ${isAgain ? 'more ' : ''}virtual machines` : namesOf(idsIn(steps, 'vm'), words)}`;
  }
};

const RISKS: Partial<Record<AnyStep['name'], string>> = {
  forceQuorum:
    'This risks data, but nothing else works: changes to the cluster configuration that only other nodes have are lost.',
  restoreVm: 'This loses the work since the last backup.',
  failOverVm: 'This loses the work since the last copy that reached the replica.',
  markAsReplica: 'The work that only the former primary has is lost for good.',
  discardSavedState: 'This loses all data that was in memory, but nothing else works.',
};

export const stagesOf = (
  steps: readonly AnyStep[],
  words: Names,
): Pick<Stage, 'steps' | 'text' | 'risk'>[] => {
  const runs: AnyStep[][] = [];
  for (const step of steps) {
    const last = runs.at(-1);
    if (last && isAlike(last[0], step)) last.push(step);
    else runs.push([step]);
  }
  return runs.map((run, i) => {
    const [{ name }] = run;
    const isAgain = runs.slice(0, i).some(([earlier]) => earlier.name === name);
    return { steps: run, text: textOf(run, words, isAgain), risk: RISKS[name] ?? null };
  });
};

export const lostIn = ({ lost }: Pick<RecoveryPlan, 'lost'>): VmId[] =>
  lost.machines.flatMap(({ vms }) => vms);

/** The virtual machines that should run, and that the plan does not bring back. */
export const leftDownIn = (plan: RecoveryPlan): VmId[] => [...lostIn(plan), ...plan.undecided];

/** These depend on where and when virtual machines are started, and the plan tries only some of the orders. */
const OF_PLACEMENT: ReadonlySet<string> = new Set([
  'parked',
  'startOrder',
  'wrongOwner',
  'idle',
  'underWay',
  'otherSubnet',
  'memory',
  'tooMany',
]);

/** Those of the lost virtual machines that another placement might bring back. */
export const unplacedIn = ({ lost }: Pick<RecoveryPlan, 'lost'>): VmId[] =>
  lost.machines.flatMap(({ vms, blocker }) =>
    OF_PLACEMENT.has((blocker.kind === 'obstacle' ? blocker.obstacle : blocker).kind) ? vms : [],
  );

const OF_CONNECTIONS: ReadonlySet<Fault['kind']> = new Set([
  'partition',
  'split',
  'siteLinkLoss',
  'networkDown',
  'nicFailure',
  'hostStorageLoss',
]);

const backText = (plan: WholePlan, words: Words): string => {
  const { awaited, steps, at, servedAt, protection } = plan;
  const unnoticed = new Set(plan.unnoticed);
  const [interrupted, back] = [plan.interrupted, plan.back].map((vms) =>
    vms.filter((vm) => !unnoticed.has(vm)),
  );
  const firstBackAt = awaited.length > 0 ? plan.firstBackAt : null;
  const within = `within ${aboutText((firstBackAt ?? (servedAt > at ? servedAt : plan.backAt)) - at)}`;
  const anyway =
    protection.steps.length > 0 ? `${within}, with or without the plan` : `automatically ${within}`;
  // The last machine may be back no sooner, but one that only lacks a connection continues at once.
  const reconnects = protection.steps.some(({ fault }) => fault && OF_CONNECTIONS.has(fault.kind));
  const when = steps.length > 0 || protection.quickens || reconnects ? within : anyway;
  const later = machinesText(interrupted, words);
  if (awaited.length === 0) {
    if (interrupted.length > 0 && plan.isOfWork)
      return 'The planned work will interrupt more virtual machines.';
    if (interrupted.length > 0) return `${later} will be interrupted, and be back ${when}.`;
    return back.length === 0 ? '' : `${machinesText(back, words)} will be back ${when}.`;
  }
  const isAll = awaited.length === back.length && leftDownIn(plan).length + plan.keptDown.length === 0;
  const who = `${awaited.length > 2 && isAll ? 'All ' : ''}${machinesText(awaited, words)}`;
  return sentences(
    `${who} will be back ${when}.`,
    plan.isOfWork && interrupted.length > 0
      ? 'The planned work will interrupt more virtual machines.'
      : interrupted.length > 0 &&
          `Before then, ${machinesText(interrupted, words, true)} will also be interrupted.`,
  );
};

const isPower = (fault?: Fault) => fault?.kind === 'nodePowerLoss';

/** Said where fewer hosts get their power back than have lost it. It names them, because not every node has a vote. */
const enoughText = ({ steps, leftAlone, lacksCluster, protection }: WholePlan, words: Words): string => {
  const others = [...leftAlone, ...protection.steps.map(({ fault }) => fault)];
  const restored = steps.flatMap(({ fault }) => (fault?.kind === 'nodePowerLoss' ? fault.host : []));
  const isOnlyPower = steps.every(({ name }) => name !== 'startHost' && name !== 'startClusterService');
  if (!lacksCluster || !isOnlyPower || restored.length === 0 || !others.some(isPower)) return '';
  return `Of the nodes without power, ${namesOf(restored, words)} ${verbsFor(restored.length, {}).is} enough.`;
};

const leftAloneText = (plan: WholePlan, words: Words): string => {
  const { steps, leftAlone, keptDown, protection } = plan;
  // The plan does not look at services, so it cannot say that a fault is harmless.
  const isNamed = protection.left.some(({ repairs }) => repairs.length > 0);
  const isTold =
    leftAlone.length > 0 && !isNamed && [...steps, ...protection.steps].some(({ fault }) => fault);
  return sentences(
    isTold &&
      `The plan does not repair the other ${leftAlone.length === 1 ? 'fault' : `${leftAlone.length} faults`}.`,
    keptDown.length > 0 &&
      `The plan has no step for ${machinesText(keptDown, words)}, which ${verbsFor(keptDown.length, { isPast: true }).is} taken down on purpose.`,
  );
};

const lostText = (plan: RecoveryPlan, words: Words): string => {
  const { lost, undecided } = plan;
  if (plan.isFailingOver && undecided.length > 0)
    return `Whether ${machinesText(undecided, words)} can come back depends on the site failover that is running.`;
  const isOwnerless = ({ blocker }: Blocked) => blocker.kind === 'noOwner' && blocker.owners.length === 0;
  const ownerless = lost.machines.filter(isOwnerless).flatMap(({ vms }) => vms);
  const others = lost.machines.filter((blocked) => !isOwnerless(blocked));
  const unplaced = new Set(unplacedIn(plan));
  const vms = others.flatMap((blocked) => blocked.vms).filter((vm) => !unplaced.has(vm));
  const reasons = others.filter(isTrouble).map((blocked) => explainMachines(blocked, lost, words).reason);
  const v = verbsFor(ownerless.length, {});
  return sentences(
    ownerless.length > 0 &&
      `${machinesText(ownerless, words)} ${v.stays} down until you give ${v.them} a possible owner.`,
    vms.length > 0 && `No repair brings back ${machinesText(vms, words)}.`,
    unplaced.size > 0 &&
      `The plan does not bring back ${machinesText([...unplaced], words)}; other starts or moves might.`,
    ...[...new Set(reasons)].slice(0, 2),
    undecided.length > 0 &&
      `The plan cannot tell whether ${machinesText(undecided, words)} will stay available.`,
  );
};

const MOST_LEFT = 2;

/** At the end of the plan, these can be at another stage, or on another node, than now. */
const PASSING: Partial<Record<Warning['kind'], string>> = {
  restarting: 'will be restarting',
  shuttingDown: 'will be shutting down',
};

const leftText = (lead: string, left: readonly Warning[], words: Words): string => {
  const all = left
    .map((warning) => ({ ...warningLine(warning, words), kind: warning.kind }))
    .toSorted(worstFirst)
    .map(({ kind, name, text, gist = text }) => `${name} ${PASSING[kind] ?? gist}`);
  const distinct = [...new Set(all)];
  const told = distinct.slice(0, MOST_LEFT);
  const more = distinct.length - told.length;
  if (more > 0) told.push(`${more} more`);
  return left.length === 0 ? '' : `${lead}: ${clauses(told)}.`;
};

/** Nothing is in its way any more, but bringing it online is a step that cannot wait for others. */
const awaitsAttempt = (it: Warning): boolean =>
  it.kind === 'witnessFailed' && it.repairs.length === 0 && !it.lacksDirectory && it.action !== null;

/** It ends without help once its server is there, which may be after the end of the play. */
const isRepair = (it: Warning): boolean =>
  it.kind === 'pool' && (it.why === 'stale' || it.why === 'rebuilding');

/** Of what remains on purpose, this leaves out what merely follows from it, work that goes on by itself, and a host that the plan has resumed. */
const chosenAmong = (intended: readonly Warning[], steps: readonly AnyStep[]): readonly Warning[] => {
  const isResumed = (it: Warning) =>
    'host' in it && steps.some((step) => step.name === 'resumeNode' && step.args.host === it.host);
  const goesOn = (it: Warning) =>
    it.kind === 'updating' || (it.kind === 'replica' && it.why === 'firstCopy' && it.step !== 'exported');
  const chosen = intended.filter((it) => !isResumed(it) && !goesOn(it));
  // Only the pause was chosen, not that the drain failed.
  const own = chosen
    .filter(({ kind }) => kind !== 'pool')
    .map((it): Warning => (it.kind === 'drainFailed' ? { ...it, kind: 'paused' } : it));
  return own.length > 0 || intended.some(({ kind }) => kind === 'updating') ? own : chosen;
};

/** Sorts the warnings at the end of a plan by what is said of them. */
const endingOf = (plan: WholePlan) => {
  const { at, steps, awaited, leftAlone, keptDown, protection } = plan;
  const { mended, mendedAt, left, unended, isNearThreshold } = protection;
  const hasSteps = steps.length + protection.steps.length > 0;
  const intended = left.filter(({ isIntended }) => isIntended);
  const stuck = left.filter(({ isIntended }) => !isIntended);
  const witnesses = hasSteps ? stuck.filter(awaitsAttempt) : [];
  const lasting = stuck.filter((it) => !witnesses.includes(it) && !isRepair(it));
  const restores =
    mended.some(({ isIntended }) => !isIntended) || (protection.steps.length > 0 && stuck.length === 0);
  const chosen = hasSteps ? chosenAmong(intended, steps) : [];
  const told = new Set([...witnesses, ...lasting, ...chosen].flatMap(topicsOf));
  const isUntold = (it: Warning) => topicsOf(it).every((topic) => !told.has(topic));
  const isOpen = stuck.some(isRepair) || unended.some(isUntold);
  const endsAll = restores && left.length + unended.length + leftAlone.length + keptDown.length === 0;
  const isRestored =
    endsAll &&
    !isNearThreshold &&
    // Nothing is protected before it is back, or before its replica has caught up.
    (mendedAt > at || (awaited.length === 0 && mended.every(({ kind }) => kind !== 'replica')));
  return { hasSteps, isRestored, isOpen, witnesses, lasting, chosen };
};

/** What the outlook says of protection, as data. */
export const protectionClaim = (plan: WholePlan): ToldPlan['protection'] => {
  const { isRestored, isOpen, witnesses, lasting, chosen } = endingOf(plan);
  const { isPlayed } = plan.protection;
  return {
    isRestored,
    isOpen: isPlayed ? isOpen : lasting.length > 0,
    remaining: isPlayed ? lasting.map(idOf) : [],
    offline: witnesses.map(idOf),
    unchanged: chosen.map(idOf),
  };
};

const protectionText = (plan: WholePlan, words: Words): string => {
  const { at, backAt, protection } = plan;
  const { mendedAt, disturbed, endsWithReplicas } = protection;
  const { hasSteps, isRestored, isOpen, witnesses, lasting, chosen } = endingOf(plan);
  return sentences(
    protection.waits && 'The later steps wait so as not to disturb the recovery.',
    isRestored &&
      `${endsWithReplicas ? 'The health of all replicas will read Normal' : protection.isAway || protection.isStandalone ? (hasSteps ? 'The plan will be complete' : 'The recovery will be complete') : 'Protection will be restored'}${hasSteps ? '' : ' automatically'} ${mendedAt === at ? 'at once' : `within ${aboutText(Math.max(mendedAt, backAt) - at)}`}.`,
    disturbed.length > 0 &&
      `Along the way, ${machinesText(disturbed, words)} will be unavailable for a while.`,
    ...witnesses.map(
      (it) =>
        `Afterward, ${warningLine(it, words).name} will remain offline until you bring it online or the cluster tries it again.`,
    ),
    protection.isPlayed
      ? leftText(`${lasting.length === 1 ? 'One problem' : 'Some problems'} will remain`, lasting, words)
      : lasting.length > 0 && 'The plan has no steps for the warnings, and cannot tell which will remain.',
    isOpen &&
      protection.isPlayed &&
      `The plan cannot tell whether all ${lasting.length > 0 ? 'other ' : ''}warnings will end.`,
    leftText('Unchanged by the plan', chosen, words),
  );
};

export const siteWayText = (way: SiteWay, at: SimMs, words: Words): string =>
  `A ${way.forced ? 'forced' : 'planned'} site failover to ${words.nameOf(way.to)} ${way.isQuicker ? 'is quicker than the plan' : 'needs no repair'}: it would bring back ${machinesText(way.back, words)} within ${aboutText(way.backAt - at)}, and lose ${losesAnything(way) ? lossText(way) : 'no saved work'}.`;

export const replicaWayText = (way: ReplicaWay, at: SimMs, words: Words): string =>
  `A failover to ${otherCopiesName(way.back, way.former)} ${way.isQuicker ? 'is quicker than the plan' : 'needs no repair'}: it would bring back ${machinesText(way.back, words)} within ${aboutText(way.backAt - at)}, and lose ${lossText(way, way.back.length)}.${way.former ? ` ${ENDS_REPLICATION}` : ''}${way.connect ? ` It includes connecting the network adapters of ${replicaName(way.connect, words)}.` : ''}${way.turnOff.length > 0 ? ' It first turns off what is paused, which loses all data in memory.' : ''}`;

export const inTestText = (vms: readonly VmId[], words: Words): string =>
  vms.length === 0
    ? ''
    : `${machinesText(vms, words)} cannot fail over until you stop ${vms.length === 1 ? 'its test failover' : 'their test failovers'}.`;

/** What the plan achieves, and what it cannot. */
export const outlookText = (plan: WholePlan, words: Words): string => {
  if (!plan.isTried)
    return 'Too many virtual machines are affected to try a plan on a copy of the datacenter.';
  const { spared } = plan;
  const [back, lost] = [backText(plan, words), lostText(plan, words)];
  const staying =
    spared.length > 0 &&
    `The plan keeps ${machinesText(spared, words, plan.back.length > 0)} from going down.`;
  const isIdle = plan.keptDown.length + plan.steps.length + plan.protection.steps.length === 0;
  const ofMachines =
    sentences(
      enoughText(plan, words),
      ...(plan.awaited.length > 0 ? [back, staying, lost] : [lost, back, staying]),
    ) ||
    (isIdle && 'No virtual machine is waiting for a repair.');
  return sentences(ofMachines, protectionText(plan, words), leftAloneText(plan, words));
};
