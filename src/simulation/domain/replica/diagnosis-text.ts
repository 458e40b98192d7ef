/** The texts of the diagnosis about replicas (R-1817). The first view loads them. */
import { formatDuration } from '../../../lib/format/format.ts';
import type { BlockedVms } from '../diagnosis.ts';
import { withDetail, type ProblemPredicate } from '../diagnosis/predicate.ts';
import {
  approximateTimeText,
  machinesText,
  sentences,
  verbsFor,
  type TextContext,
  namesOf,
} from '../diagnosis/wording.ts';
import type { VmId, HostId } from '../ids.ts';
import { cutOffText, disksText, copyLossText } from '../array-replication/loss.ts';
import type { SimMs } from '../units.ts';
import type { ReplicaProblem, FirstCopyStep } from './replica.ts';

/**
 * A problem that the replicas of these virtual machines share. `lastCopyAt`: the oldest of their last copies, while
 * nothing is sent. `until`: when the last copy should finish, if all are being sent.
 */
export type ReplicaFinding = {
  kind: 'replica';
  vms: VmId[];
  /** Missing disks have their own values, because Hyper-V does not count them against the health. */
  why: ReplicaProblem | 'lacksDisks' | 'leftDisks';
  missingDisks?: readonly string[] | undefined;
  lastCopyAt: SimMs | null;
  until: SimMs | null;
  /** The virtual machine whose last copy is much older than all others. */
  oldest?: VmId;
  /** The virtual machines whose last copy has encrypted data. */
  encrypted?: VmId[] | undefined;
  /**
   * The hosts of running former primaries that began as the replicas. "Former primary" alone would suggest the first
   * site.
   */
  runOn?: HostId[];
  step?: FirstCopyStep;
  /** The copies that took over from these former primaries are not running. */
  areLast?: boolean;
  /** The virtual machines that would accept the warning's action now. */
  ready: VmId[];
};

const LINES: Record<ReplicaProblem, [state: string, detail: string]> = {
  twoCopies: ['running despite the failover', 'the work done there will be lost'],
  notReversed: ['without a replica after the failover', 'replication was not reversed'],
  failed: ['behind', 'replication failed after a disk was expanded'],
  needsResync: ['behind', 'nothing is sent until a resynchronization'],
  interrupted: ['behind', 'nothing can be sent'],
  suspended: ['behind', 'replication is paused'],
  error: ['behind', 'replication stopped with an error'],
  suspendedAtReplica: ['behind', 'replication is paused at the replica'],
  removed: ['no longer protected', 'replication was removed, and the other copy is not updated'],
  noCopy: ['not usable', 'the first copy has not been started'],
  firstCopy: ['not usable yet', 'the first copy is being made'],
  resynchronizing: ['behind', 'a resynchronization is in progress'],
  old: ['behind', 'the last copy is more than an hour old'],
  missed: ['unhealthy', 'more than a fifth of the replication cycles were late or missed'],
};

export const FIRST_COPY_TEXTS: Record<FirstCopyStep, string> = {
  scheduled: 'the first copy is scheduled',
  exporting: 'the first copy is being written to external media',
  exported: 'the first copy is on external media, and must be imported',
  importing: 'the first copy is being imported from external media',
};

export const replicaName = (vms: readonly VmId[], textContext: Pick<TextContext, 'nameOf'>): string =>
  `the replica${vms.length === 1 ? '' : 's'} of ${machinesText(vms, textContext)}`;

/** Names the copies to which `vms` would fail over. `former`: the machines whose other copy is a former primary. */
export const otherCopiesName = (vms: readonly VmId[], former: readonly VmId[] = []): string => {
  if (former.length === 0) return vms.length === 1 ? 'the replica' : 'the replicas';
  if (former.length < vms.length) return 'the replicas and former primaries';
  return vms.length === 1 ? 'the former primary' : 'the former primaries';
};

export const ENDS_REPLICATION = 'Returning to a former primary ends its replication.';

/** Returns the subject of a finding's sentence. After a failover, the other copy is not yet a replica. */
export const replicaSubject = ({ vms, why }: ReplicaFinding, textContext: TextContext): string => {
  if (why === 'notReversed' || why === 'removed' || why === 'leftDisks')
    return machinesText(vms, textContext);
  return why === 'twoCopies'
    ? `the former ${vms.length === 1 ? 'primary' : 'primaries'} of ${machinesText(vms, textContext)}`
    : replicaName(vms, textContext);
};

const lastCopyText = (
  { vms, lastCopyAt, oldest, encrypted }: ReplicaFinding,
  { now, nameOf }: TextContext,
): string => {
  if (lastCopyAt === null) return '';
  const age = `, and the ${vms.length === 1 ? 'last' : 'oldest'} copy${oldest ? `, that of ${nameOf(oldest)},` : ''} is ${formatDuration(now - lastCopyAt)} old`;
  if (!encrypted) return age;
  return vms.length === 1
    ? `${age} and encrypted`
    : `, and the last copy of ${machinesText(encrypted, { nameOf })} is encrypted`;
};

export const replicaLine = (finding: ReplicaFinding, textContext: TextContext): ProblemPredicate => {
  const { vms, why, lastCopyAt, until, missingDisks, step, runOn, areLast } = finding;
  const { now, nameOf } = textContext;
  if (why === 'leftDisks')
    return withDetail(
      `${verbsFor(vms.length, {}).is} incomplete`,
      `the failover left ${disksText(missingDisks!)} behind`,
    );
  if (areLast)
    return withDetail(
      `${verbsFor(vms.length, {}).is} still running`,
      'no other copy runs, and users return only with a failover',
    );
  if (why === 'lacksDisks')
    return withDetail(
      `${verbsFor(vms.length, {}).is} incomplete`,
      `a failover would lose ${disksText(missingDisks!)}`,
    );
  const [baseState, detail] = step ? ['not usable yet', FIRST_COPY_TEXTS[step]] : LINES[why];
  const hasNoCopy =
    lastCopyAt === null &&
    ['failed', 'error', 'interrupted', 'suspended', 'suspendedAtReplica'].includes(why);
  const state = hasNoCopy
    ? 'not usable'
    : runOn
      ? `${baseState}, on ${namesOf(runOn, { nameOf })}`
      : baseState;
  const end =
    why === 'firstCopy' && until !== null && until > now
      ? `, and should end within ${approximateTimeText(until - now)}`
      : '';
  return withDetail(
    `${verbsFor(vms.length, {}).is} ${state}`,
    detail + lastCopyText(finding, textContext) + end,
  );
};

/**
 * Returns the advice to fail unavailable virtual machines over to their replicas. `isFirst`: no other advice precedes
 * it.
 */
export const replicaNext = (
  { replicas }: Pick<BlockedVms, 'replicas'>,
  textContext: TextContext,
  isFirst = false,
): string => {
  if (!replicas) return '';
  const { vms, mostLostMs, arePaused, former } = replicas;
  const copies = `${otherCopiesName(vms, former)} of ${machinesText(vms, textContext)}`;
  const lost = `would lose ${copyLossText({ ...replicas, workLostMs: mostLostMs }, vms.length)}`;
  return sentences(
    arePaused
      ? `${isFirst ? 'Turn' : 'Or turn'} off what is paused and fail over to ${copies}, which ${lost}.`
      : `A failover to ${copies} ${lost}.`,
    cutOffText(replicas),
  );
};
