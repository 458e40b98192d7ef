/** Clusters that are intact, but have too little memory or too few failovers left for the next failure. */
import { nearThresholdUntil } from '../../../simulation/domain/clusters/failover-threshold.ts';
import { withDetail } from '../../../simulation/domain/diagnosis/predicate.ts';
import { overCommittedLine } from '../../../simulation/domain/diagnosis/reserve-text.ts';
import { formatCount } from '../../../lib/format/format.ts';
import type { Group } from '../../../simulation/domain/records/groups.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { DatacenterProblem } from './problem.ts';
import { textContextOf } from '../text-context.ts';

const ofMemory = ({ overCommitted, tables }: DatacenterState): DatacenterProblem[] =>
  overCommitted.map(({ cluster: on, lost }) => {
    // No machines are named: which stay down depends on their start order, which this estimate does not know.
    const message = overCommittedLine(lost);
    const { name } = tables.clusters.get(on)!;
    return { id: `reserve ${on}`, on, name, ...message, severity: 'warning', since: null, remedy: null };
  });

/**
 * Roles with too few failovers left to try every node. This lasts for hours, so it is reported only when nothing
 * else is wrong.
 */
const ofThresholds = (state: DatacenterState): DatacenterProblem[] => {
  const { tables, diagnosis, at, isRedacted } = state;
  const isCalm =
    diagnosis.warnings.length === 0 && diagnosis.machines.every(({ blocker }) => blocker.kind === 'stopped');
  if (isRedacted || !isCalm) return [];
  const untilOf = (group: Group) => nearThresholdUntil(group, tables.clusters.get(group.cluster)!);
  const short = [...tables.groups.values()].filter((group) => untilOf(group) > at);
  if (short.length === 0) return [];
  const [{ cluster: on, name, failoverTimes }] = short;
  const message = withDetail(
    `${short.length > 1 ? 'have' : 'has'} few failovers left`,
    `until ${textContextOf(state).clock(Math.max(...short.map(untilOf)))}, the failover threshold might keep ${short.length > 1 ? 'them' : 'it'} down after a failure`,
  );
  const who = short.length > 1 ? `${formatCount(short.length)} roles` : name;
  return [
    {
      id: 'threshold',
      on,
      name: who,
      ...message,
      severity: 'note',
      since: failoverTimes[0],
      remedy: null,
      isAside: true,
    },
  ];
};

export const reserveProblems = (state: DatacenterState): DatacenterProblem[] => [
  ...ofMemory(state),
  ...ofThresholds(state),
];
