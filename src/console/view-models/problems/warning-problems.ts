/** The warnings of the diagnosis as rows of the list of problems. */
import { warningLine, warningReason } from '../../../simulation/domain/diagnosis/warning-text.ts';
import { idOf, objectOf, type Warning } from '../../../simulation/domain/diagnosis/warnings.ts';
import { capitalized } from '../../../simulation/domain/diagnosis/wording.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { FOR_ALL_REPLICAS, type ProblemRemedy, type DatacenterProblem } from './problem.ts';
import { textContextOf } from '../text-context.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import { isStuck } from '../outages/down.ts';
import type { PoolFinding } from '../../../simulation/domain/diagnosis/warning-kinds/pools.ts';
import type { ReplicaFinding } from '../../../simulation/domain/replica/diagnosis-text.ts';

/**
 * Whether a warning only repeats the row of its fault. The cluster's reaction to a fault, such as a quarantine, is new
 * information.
 */
const repeatsFault = (warning: Warning): boolean => {
  const { repairs } = warning;
  if (repairs.length === 0) return false;
  if (warning.kind === 'pool' || warning.kind === 'noCopy' || warning.kind === 'replica') return false;
  if (warning.kind === 'witnessFailed')
    return repairs.some(({ fault }) => 'cluster' in fault || ('lun' in fault && !('host' in fault)));
  if (warning.kind === 'lunAccess') return warning.how !== 'redirected' && warning.how !== 'disconnected';
  // The row of a site link names no node, so keep the warning.
  const isOut = warning.kind === 'cutOff' || 'obstacle' in warning;
  if (isOut && repairs.every(({ fault }) => fault.kind === 'siteLinkLoss')) return false;
  if (warning.kind === 'cutOff') return !warning.isForced;
  if ('obstacle' in warning)
    return warning.obstacle !== 'noDirectory' && warning.obstacle !== 'noWitnessDisk';
  return warning.kind !== 'quarantined' && warning.kind !== 'isolated' && warning.kind !== 'nameFailed';
};

const remedyOf = (warning: Warning): ProblemRemedy | null => {
  const name = FOR_ALL_REPLICAS.find((it) => it === warning.action?.name);
  return name && warning.kind === 'replica' && warning.ready.length > 1
    ? { name, vms: warning.ready }
    : warning.action;
};

/**
 * Returns the ranking fields of a replica problem. Two running copies lose work every minute, so only virtual machines
 * that are down rank higher.
 */
const weightOf = (
  { why, lastCopyAt, missingDisks }: ReplicaFinding,
  { at, diagnosis }: DatacenterState,
): Partial<DatacenterProblem> => ({
  isOfReplica: true,
  // Late cycles matter little beside a replica that receives none.
  ...(why === 'missed' &&
    diagnosis.warnings.some((it) => it.kind === 'replica' && it.why !== why) && {
      severity: 'note',
      since: null,
    }),
  ...(why === 'twoCopies' && !isStuck(diagnosis) && { isGrave: true }),
  ...((why === 'old' ||
    why === 'twoCopies' ||
    missingDisks !== undefined ||
    at - (lastCopyAt ?? at) > HOUR) && { isPinned: true }),
});

/** The row of a pool that repairs itself says how long no other server may restart. */
const isRepairing = ({ why }: PoolFinding & { kind: 'pool' }): boolean =>
  why === 'stale' || why === 'rebuilding';

export const warningProblems = (state: DatacenterState): DatacenterProblem[] =>
  state.diagnosis.warnings
    .filter((warning) => !repeatsFault(warning))
    .map((warning) => {
      const textContext = textContextOf(state);
      const reason = warningReason(warning, textContext);
      const line = warningLine(warning, textContext);
      return {
        ...line,
        name: capitalized(line.name),
        id: idOf(warning),
        on: objectOf(warning),
        since: warning.since,
        ...(reason && { reason }),
        ...(warning.kind === 'pool' && warning.why === 'lastCopy' && { isGrave: true as const }),
        ...(warning.kind === 'pool' && isRepairing(warning) && { isPinned: true as const }),
        ...(warning.kind === 'replica' && weightOf(warning, state)),
        // If there is a fault, its row has the repair, which must come first. Resuming a draining node would end its
        // evacuation.
        remedy:
          warning.repairs.length === 0 && !(warning.kind === 'paused' && warning.now === 'draining')
            ? remedyOf(warning)
            : null,
      };
    });
