/** The input and output types of the headline rules. */
import type { Ranked } from '../../domain/outages/importance.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import type { BusinessImpact, IncidentEnding } from '../../domain/services/business-impact.ts';
import type { AffectedService } from '../../domain/services/status.ts';
import { SECOND, type SimMs } from '../../domain/units.ts';
import type { RequestedForm } from '../../store/window/requested-form.ts';
import type { ClusterHealth } from '../../store/selectors/clusters/cluster-health.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { DownReason } from '../outages/down.ts';
import type { CurrentOutage } from '../outages/outage.ts';
import type { DatacenterProblem } from '../problems/problem.ts';

export type HeadlineContext = {
  state: DatacenterState;
  /** The failure that is under way, or that ended a short time ago. */
  outage: CurrentOutage | null;
  problems: readonly DatacenterProblem[];
  /** Worst first. Empty if services are unknown or hidden. */
  services: readonly AffectedService[];
  /** Null where it is not known, as in a comparison. The headline then follows the machines. */
  impact: BusinessImpact | null;
  /** The virtual machines that are down unintentionally. */
  down: readonly Vm[];
  /** The cluster that is closest to going down. */
  weakest: ClusterHealth | undefined;
};

/** A headline: one sentence, and a second line of detail. */
export type Headline = {
  tone: 'error' | 'busy' | 'warning' | 'good' | 'info' | 'calm';
  sentence: string;
  detail: string;
  /**
   * The two lines for when services take over the end of the first: the `cause` before them, which can be empty, and
   * the text `below`. Without this, `sentence` is the cause.
   */
  besideServices?: { cause: string; below: string };
  /** Set if `sentence` reports the end of an incident, to whose duration the parts add up. */
  ending?: IncidentEnding;
  /** Set if `sentence` reports a move. An incident that ended before this time has nothing to do with it. */
  since?: SimMs;
  /** The reasons that `detail` gives, with what they claim. */
  reasons?: readonly DownReason[];
  /** The form for the setting that `detail` mentions last. */
  setting?: RequestedForm;
  /** The rank of the rule that produced it. */
  importance?: Ranked['importance'];
};

/** Returns null if the rule does not apply. */
export type HeadlineRule = (situation: HeadlineContext) => Headline | null;

/** How long good news is shown as such. */
const GOOD_NEWS_MS = 10 * SECOND;

export const isGoodNews = (at: SimMs | null, state: DatacenterState): boolean =>
  at !== null && state.at - at < GOOD_NEWS_MS;

export const hasNoSpare = ({ poolSpare, survives, forced }: ClusterHealth): boolean =>
  (poolSpare ?? survives) === 0 || forced;
