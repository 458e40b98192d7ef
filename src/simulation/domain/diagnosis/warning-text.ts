/** The texts and severities of warnings. */
import { formatDuration, formatQuantity } from '../../../lib/format/format.ts';
import { networkPhrase } from '../clusters/network-phrase.ts';
import { witnessName } from '../clusters/quorum.ts';
import type { FaultKind } from '../faults.ts';
import { UPDATE_STAGES } from '../hosts/update-stages.ts';
import { causeOf, type Cause } from '../outages/causes.ts';
import { NO_POWER, withDetail, type ProblemPredicate } from './predicate.ts';
import { objectOf, type WarningFinding, type Warning } from './warnings.ts';
import {
  absentText,
  capitalized,
  clauses,
  timeLeftText,
  namesOf,
  sentences,
  verbsFor,
  type TextContext,
} from './wording.ts';
import { poolLine } from '../pools/diagnosis-text.ts';
import { replicaLine, replicaSubject } from '../replica/diagnosis-text.ts';
import { speedText } from '../load/speed.ts';
import { LIVE_REFUSALS } from '../hosts/live-refusal.ts';
import { OS_NAMES } from '../versions/cluster-os.ts';

/** Whether the warning's original cause is over, and only later faults of other parts remain. */
const isOutlived = ({
  causes = [],
  since,
}: Pick<Warning, 'kind'> & Partial<Pick<Warning, 'causes' | 'since'>>): boolean =>
  causes.length > 0 &&
  causes.every(({ at, ids }) => (ids.host ?? ids.array) !== undefined && at > (since ?? Infinity));

/**
 * `serious`: users have lost something. `warning`: they may with the next failure. `note`: an administrator intended
 * it.
 */
export type Severity = 'serious' | 'warning' | 'note';

const RANK: Record<Severity, number> = { serious: 0, warning: 1, note: 2 };

export const bySeverity = (a: { severity: Severity }, b: { severity: Severity }): number =>
  RANK[a.severity] - RANK[b.severity];

/** `name` is spelled as in the middle of a sentence. */
type WarningLine = ProblemPredicate & { severity: Severity; name: string };

type Of<Kind> = WarningFinding & { kind: Kind };
type SeverityAndText = [Severity, string | ProblemPredicate];

const ARRAYS: Record<Of<'array'>['why'], SeverityAndText> = {
  off: ['serious', withDetail('is off', 'no host can reach its LUNs')],
  dataLost: ['serious', withDetail('has lost its LUNs', 'two disks failed')],
  noController: ['serious', withDetail('has no working controller', 'no host can reach its LUNs')],
  oneController: ['warning', 'has only one working controller left'],
  unreachable: ['serious', 'has LUNs that no host can reach'],
};

const ofLuns = (
  { luns, how, hosts, action }: Of<'lunAccess'> & Partial<Pick<Warning, 'action'>>,
  textContext: TextContext,
): SeverityAndText => {
  const [where, { is }] = [namesOf(hosts, textContext), verbsFor(luns.length, {})];
  const { is: was } = verbsFor(luns.length, { isPast: true });
  const all: Record<typeof how, SeverityAndText> = {
    lost: ['serious', 'cannot be reached from any host'],
    stolen: ['serious', `${was} reserved by a host outside the cluster`],
    maintenance: [
      'warning',
      withDetail(`${is} in maintenance mode`, 'no virtual machine can use the volume'),
    ],
    disconnected: ['serious', action ? `${is} offline` : `${is} disconnected from ${where}`],
    waiting: ['serious', withDetail(`cannot be reached from ${where}`, 'I/O is paused')],
    redirected: [
      'warning',
      withDetail(`can be reached from ${where} only over the network`, 'I/O is redirected'),
    ],
    notPresented: ['warning', `${is} not presented to ${where}`],
  };
  return all[how];
};

type Quiet = Of<'slowHost' | 'slowArray' | 'refusesLive' | 'checkpointLeft'>;

const isQuiet = (it: WarningFinding): it is Quiet =>
  ['slowHost', 'slowArray', 'refusesLive', 'checkpointLeft'].includes(it.kind);

export const quietPredicate = (it: Quiet): ProblemPredicate => {
  if ('percent' in it) return { text: `delivers ${speedText(it.percent)}` };
  return it.kind === 'refusesLive'
    ? withDetail('refuses live migrations', `it ${LIVE_REFUSALS[it.why]}`)
    : withDetail('has a checkpoint that a backup left behind', 'its file grows until it is removed');
};

const mixedModeText = (
  { os, newer, nodes, tooOld }: Of<'mixedMode'>,
  textContext: TextContext,
): ProblemPredicate => {
  const versions =
    newer === nodes
      ? `all nodes run ${OS_NAMES[os]}, but the functional level has not been updated`
      : `${newer} of ${nodes} nodes ${newer === 1 ? 'runs' : 'run'} ${OS_NAMES[os]}`;
  if (!tooOld) return withDetail('is in mixed mode', versions);
  const loss = ['cannot run', 'cannot fail over'][nodes - newer] ?? 'can run only on its older nodes';
  return withDetail(
    `is in mixed mode, and ${namesOf(tooOld, textContext)} ${loss}`,
    `the configuration version is too old for ${OS_NAMES[os]}, which ${newer} of ${nodes} nodes ${newer === 1 ? 'runs' : 'run'}`,
  );
};

const errorsText = (errors: readonly string[]): string => {
  const quoted = errors.slice(0, 2).map((error) => `"${error}"`);
  const noun = ['', 'the error', 'the errors'][errors.length] ?? 'errors such as';
  return noun && ` with ${noun} ${quoted.join(' and ')}`;
};

const ofFinding = (
  it: Exclude<WarningFinding, { kind: 'pool' | 'mixedMode' | Quiet['kind'] }>,
  textContext: TextContext,
): SeverityAndText => {
  const left = ({ until }: { until: number }) => formatDuration(until - textContext.now);
  switch (it.kind) {
    case 'noPower':
      return ['serious', NO_POWER];
    case 'off':
      return ['warning', 'is not responding'];
    case 'shutDown':
      return ['note', { text: 'is shut down', ofSeveral: 'are shut down' }];
    case 'shuttingDown':
      return ['note', 'is shutting down'];
    case 'restarting':
      return ['note', 'is going down for a restart'];
    case 'booting':
      return it.after === null
        ? ['warning', { text: 'is starting', ofSeveral: 'are starting' }]
        : ['warning', `is restarting after a ${it.after === 'esxCrash' ? 'crash' : 'stop error'}`];
    case 'serviceHung':
      return [
        'serious',
        `has a hung cluster service${it.hostStaysOn ? ', which will be terminated' : ' and will restart'} in ${left(it)}`,
      ];
    case 'quarantined':
      return [
        'serious',
        withDetail(
          'is Quarantined',
          `the node was lost too often within an hour, and may join again in ${left(it)}`,
        ),
      ];
    case 'isolated':
      return [
        'serious',
        withDetail('is Isolated', `the cluster waits for it for another ${left(it)} at most`),
      ];
    case 'serviceRestarting':
      return ['serious', withDetail('has no running cluster service', `the service restarts in ${left(it)}`)];
    case 'serviceStopping':
      return ['note', 'is stopping its cluster service'];
    case 'serviceStopped':
      return ['serious', withDetail('is Down', 'its cluster service is stopped')];
    case 'cutOff':
      return [
        'serious',
        it.isForced
          ? withDetail(
              'runs a second cluster with forced quorum',
              'stop its cluster service before the connection returns',
            )
          : 'is no longer a member of its cluster',
      ];
    case 'joining':
      if (it.obstacle) return ['serious', 'cannot join its cluster'];
      return ['warning', it.isClusterUp ? 'is joining its cluster' : 'is waiting for its cluster to start'];
    case 'paused':
      if (it.now)
        return [
          'note',
          it.now === 'away' ? 'will still be paused when it is back' : 'is paused and being evacuated',
        ];
      return [
        'note',
        { ...withDetail('is paused', 'no virtual machine can move to it'), ofSeveral: 'are paused' },
      ];
    case 'drainFailed':
      return [
        'warning',
        {
          ...withDetail(
            'is paused, but was not emptied',
            `the evacuation failed${errorsText(it.errors)}, and could not move ${namesOf(it.vms, textContext)}`,
          ),
          ofSeveral: 'are paused, but were not emptied',
        },
      ];
    case 'maintenance':
      return ['note', it.isStarting ? 'is entering maintenance mode' : 'is in maintenance mode'];
    case 'updating':
      return ['note', UPDATE_STAGES[it.stage].text];
    case 'storagePaths':
      return it.up === 0
        ? ['serious', 'has no working storage path']
        : ['warning', `has lost ${it.of - it.up} of ${formatQuantity(it.of, 'storage path')}`];
    case 'noLink':
      return [
        'warning',
        `${verbsFor(it.hosts.length, {}).has} an adapter without a link on ${networkPhrase(textContext.nameOf(it.network))}`,
      ];
    case 'array':
      return ARRAYS[it.why];
    case 'noCopy':
      return [
        'warning',
        withDetail(
          `has no ${it.isSuspended ? 'current' : 'usable'} copy on ${textContext.nameOf(it.to)}`,
          it.isSuspended
            ? 'replication is suspended'
            : `the resynchronization ${it.until === null ? 'is interrupted' : `ends in ${timeLeftText(it.until - textContext.now)}`}`,
        ),
      ];
    case 'volumesLost':
      return ['serious', withDetail('lost all data', 'too many drives failed')];
    case 'poolFull':
      return ['warning', withDetail('is out of space', 'it has no reserve to repair a failed drive')];
    case 'drivesOut':
      return ['warning', `has ${formatQuantity(it.count, 'drive')} out of use`];
    case 'evicted':
      return ['warning', withDetail('was evicted', 'the pool lacks its drives until it is a node again')];
    case 'storageMaintenance':
      return ['note', 'is in storage maintenance mode'];
    case 'lunAccess':
      return ofLuns(it, textContext);
    case 'replica':
      return [it.why === 'twoCopies' ? 'serious' : 'warning', replicaLine(it, textContext)];
    case 'witnessFailed':
      return ['warning', 'isRepaired' in it || isOutlived(it) ? 'is still offline' : 'has failed'];
    case 'witnessAway':
      return [
        'warning',
        withDetail(
          `is on ${textContext.nameOf(it.owner)}, away from the disks in use`,
          `if the link between the sites is cut, ${textContext.nameOf(it.site)} ${it.isUnsure ? 'may lose' : 'loses'} quorum`,
        ),
      ];
    case 'witnessHasReplicas':
      return [
        'warning',
        withDetail(
          `holds the ${it.replicas.length === 1 ? 'replica' : 'replicas'} of ${namesOf(it.replicas, textContext)}`,
          'remove the replication, and enable it again on another LUN',
        ),
      ];
    case 'nameFailed':
      return [
        'warning',
        withDetail('has failed', 'the Cluster Group is not online, so tools cannot connect by that name'),
      ];
    case 'nameOffline':
      return ['note', withDetail('is offline', 'tools cannot connect by that name')];
  }
};

const nameOf = (it: WarningFinding, textContext: TextContext): string => {
  if (it.kind === 'replica') return replicaSubject(it, textContext);
  if (it.kind === 'witnessFailed') return `the ${witnessName(it.model)} of ${textContext.nameOf(it.cluster)}`;
  if (it.kind === 'witnessHasReplicas') return `the witness disk of ${textContext.nameOf(it.cluster)}`;
  if (it.kind === 'witnessAway') return `the Cluster Group of ${textContext.nameOf(it.cluster)}`;
  if ('cluster' in it) return `the cluster name ${textContext.nameOf(it.cluster)}`;
  if ('luns' in it) return namesOf(it.luns, textContext);
  return namesOf('hosts' in it ? it.hosts : [objectOf(it)], textContext);
};

export const warningLine = (finding: WarningFinding, textContext: TextContext): WarningLine => {
  if (finding.kind === 'pool') return poolLine(finding, textContext);
  if (finding.kind === 'mixedMode')
    return {
      severity: finding.tooOld ? 'warning' : 'note',
      name: textContext.nameOf(finding.cluster),
      ...mixedModeText(finding, textContext),
    };
  if (isQuiet(finding))
    return { severity: 'warning', name: nameOf(finding, textContext), ...quietPredicate(finding) };
  const [severity, description] = ofFinding(finding, textContext);
  return {
    severity,
    name: nameOf(finding, textContext),
    ...(typeof description === 'string' ? { text: description } : description),
  };
};

/**
 * Causes that would only repeat the warning's line. They are still named beside another cause, which would otherwise
 * seem to be the only one.
 */
const OBVIOUS: Partial<Record<WarningFinding['kind'], FaultKind[]>> = {
  noPower: ['nodePowerLoss'],
  serviceRestarting: ['clusterServiceKill'],
  array: ['arrayDown', 'controllerFailover', 'secondDiskFailure'],
  storagePaths: ['storagePathLoss', 'hostStorageLoss'],
  poolFull: ['poolFill'],
  drivesOut: ['driveFailure'],
  noLink: ['nicFailure'],
  slowHost: ['hostSlow'],
  slowArray: ['arraySlow'],
  refusesLive: ['liveMigrationRefused'],
  lunAccess: ['lunLost'],
  witnessFailed: ['witnessDiskFail', 'witnessShareDown'],
};

/** Worded this way because a virtual machine can be a domain controller without serving the hosts. */
const NO_DIRECTORY = 'No domain controller that the hosts are set to use responds.';

/** Returns what keeps a node out of its cluster, unless the warning's line and cause already say so. */
const obstacleText = (warning: Warning, textContext: TextContext): string | null => {
  if (!('obstacle' in warning) || warning.obstacle === null) return null;
  const { kind, host, obstacle: why, causes } = warning;
  if (why === 'cutOff' && causes.length > 0) return null;
  if (kind === 'joining' && why === 'noDirectory') return NO_DIRECTORY;
  if (kind === 'joining' && why === 'noWitnessDisk') return 'The node has no path to the witness disk.';
  return capitalized(`${absentText([{ host, why }], textContext)}.`);
};

const OF_WITNESS: ReadonlySet<Cause['fault']> = new Set([
  'arrayDown',
  'lunLost',
  'secondDiskFailure',
  'witnessDiskFail',
  'witnessShareDown',
]);

const causeText = (warning: Warning, textContext: TextContext): string => {
  if (warning.kind === 'cutOff' && warning.isForced) return '';
  // A full volume blocks other replicas too, but is not the cause of their state.
  if (warning.kind === 'replica' && warning.why !== 'interrupted') return '';
  // A fault that separates a node from its peers is only one of the reasons why a cluster does not start.
  const shownCauses = warning.kind === 'joining' && !warning.isClusterUp ? [] : warning.causes;
  const all = shownCauses.map((event) => causeOf([event], textContext.nameOf)!);
  // A later fault blocks the repair, but did not cause the warning.
  const later = all.filter(({ at }) => warning.kind !== 'noPower' && at > (warning.since ?? Infinity));
  const earlier = all.filter((it) => !later.includes(it));
  // If the witness is gone for all nodes, one node's lost path to it is not the cause.
  const isGone = warning.kind === 'witnessFailed' && earlier.some(({ fault }) => OF_WITNESS.has(fault));
  const causes = earlier.filter(({ fault }) => !isGone || OF_WITNESS.has(fault));
  const clausesOf = (some: readonly Cause[]) => clauses([...new Set(some.map(({ text }) => text))]);
  return sentences(
    obstacleText(warning, textContext),
    'lacksDirectory' in warning && warning.lacksDirectory && NO_DIRECTORY,
    causes.some(({ fault }) => !OBVIOUS[warning.kind]?.includes(fault!)) && `Cause: ${clausesOf(causes)}.`,
    later.length > 0 &&
      (warning.kind === 'witnessFailed' && isOutlived(warning)
        ? `Its own fault is over, but ${clausesOf(later)}.`
        : `Later, ${clausesOf(later)}.`),
    (warning.isRepaired ??
      (warning.kind === 'witnessFailed' &&
        warning.repairs.length + warning.causes.length === 0 &&
        warning.action?.name === 'bringWitnessOnline')) &&
      (warning.kind === 'witnessFailed' || warning.kind === 'nameFailed') &&
      `The fault is over, but the ${warning.kind === 'nameFailed' ? 'name' : 'witness'} has not come back online.`,
    'retryAt' in warning &&
      typeof warning.retryAt === 'number' &&
      `The cluster tries the ${'luns' in warning ? 'volume' : 'witness'} again in ${formatDuration(warning.retryAt - textContext.now)}.`,
  );
};

/** Returns sentences on what caused a warning and what keeps it from ending; empty if its line says it all. */
export const warningReason = (warning: Warning, textContext: TextContext): string =>
  sentences(
    causeText(warning, textContext),
    warning.keepsCopiesOf &&
      `This keeps a clean copy of ${namesOf(warning.keepsCopiesOf, textContext)}, so recover the encrypted data first.`,
  );

/** A warning and its reason as whole sentences. */
export const warningText = (warning: Warning, textContext: TextContext): string => {
  const { name, text } = warningLine(warning, textContext);
  return sentences(`${capitalized(name)} ${text}.`, warningReason(warning, textContext));
};
