/**
 * Chooses the headline of the Overview and the stage. The first rule in `TABLE` that returns a headline wins. To make
 * something lead, add a rule at its rank, never a condition inside another rule.
 */
import type { Ranked } from '../../domain/outages/importance.ts';
import type { BusinessImpact } from '../../domain/services/business-impact.ts';
import type { AffectedService } from '../../domain/services/status.ts';
import { clusterHealthIn, type ClusterHealth } from '../../store/selectors/clusters/cluster-health.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { downIn } from '../outages/down.ts';
import type { CurrentOutage } from '../outages/outage.ts';
import type { DatacenterProblem } from '../problems/problem.ts';
import { frozen, idleClusterDown, machinesDown } from './outage-rows.ts';
import { forPeople } from './people.ts';
import {
  calm,
  noSpare,
  plannedDowntime,
  problem,
  servicesDown,
  servicesRecovering,
  servicesWithProblems,
  stopped,
  unfinished,
} from './problem-rows.ts';
import { everyoneWorks, outageOver, workLost } from './result-rows.ts';
import { failingOver, ranAsTwo, siteWorkLost, splitBrain, tookOver, twoClusters } from './site-rows.ts';
import type { Headline, HeadlineRule } from './situation.ts';
import { migrationEnded, moving, updating } from './work-rows.ts';

export type { Headline } from './situation.ts';

/** The headline rules by importance. Work in progress ranks with outages, because its outcome is still open. */
const TABLE: Record<Ranked['importance'], readonly HeadlineRule[]> = {
  stillDown: [
    splitBrain,
    failingOver,
    twoClusters,
    machinesDown,
    frozen,
    updating,
    moving,
    plannedDowntime,
    servicesDown,
    stopped,
  ],
  workLost: [siteWorkLost, workLost],
  outage: [ranAsTwo, tookOver, everyoneWorks, outageOver, migrationEnded],
  lostProtection: [idleClusterDown, servicesRecovering, problem, noSpare, unfinished, servicesWithProblems],
};

const RULES = Object.entries(TABLE).flatMap(([importance, rows]) =>
  rows.map((row) => ({ importance: importance as Ranked['importance'], row })),
);

/** Returns the cluster that is closest to going down. */
export const weakestOf = (clusters: readonly ClusterHealth[]): ClusterHealth | undefined =>
  clusters.toSorted(
    (a, b) => Number(a.up) - Number(b.up) || Number(b.forced) - Number(a.forced) || a.survives - b.survives,
  )[0];

export const isResult = ({ importance }: Headline): boolean =>
  importance === 'workLost' || importance === 'outage';

/**
 * For a learner who is cut off in a drill, leads with what is known (no response), followed by the console's
 * interpretation.
 */
const fromSeat = (headline: Headline, { exercise }: DatacenterState): Headline => {
  const seat = exercise?.kind === 'drill' ? exercise.seat : null;
  if (!seat?.isCutOff || headline.tone !== 'error') return headline;
  return {
    ...headline,
    sentence: `No response from ${seat.other}.`,
    detail: `Seen from ${seat.name}: ${headline.sentence}`,
  };
};

export const headlineOf = (
  state: DatacenterState,
  outage: CurrentOutage | null,
  problems: readonly DatacenterProblem[],
  troubled: readonly AffectedService[] = [],
  impact: BusinessImpact | null = null,
): Headline => {
  const situation = {
    state,
    outage,
    problems,
    services: state.veiled ? [] : troubled,
    impact,
    down: downIn(state),
    weakest: weakestOf(clusterHealthIn(state)),
  };
  for (const { importance, row } of RULES) {
    const headline = row(situation);
    if (headline) return fromSeat(forPeople({ ...headline, importance }, situation), state);
  }
  return forPeople(calm(situation), situation);
};
