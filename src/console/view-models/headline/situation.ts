/** The input and output types of the headline rules. */
import type { BlockedClaim } from '../../../simulation/domain/diagnosis/machine-text.ts';
import type { Film, FilmEnding } from '../../../simulation/domain/film/film.ts';
import type { Ranked } from '../../../simulation/domain/outages/importance.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { BusinessImpact } from '../../../simulation/domain/services/business-impact.ts';
import type { AffectedService } from '../../../simulation/domain/services/status.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { ClusterHealth } from '../../store/selectors/clusters/cluster-health.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { CurrentOutage } from '../outages/outage.ts';
import type { DatacenterProblem } from '../problems/problem.ts';
import type { Forms } from './forms.ts';

/** What has ended: its duration, the parts that add up to it, and its cost. */
export type Ending = Pick<FilmEnding, 'ms' | 'parts' | 'machine' | 'afterServices' | 'cost'>;

export type HeadlineContext = {
  state: DatacenterState;
  /** The failure that is under way, or that ended a short time ago. */
  outage: CurrentOutage | null;
  problems: readonly DatacenterProblem[];
  /** Worst first. Empty if services are unknown or hidden. */
  services: readonly AffectedService[];
  /** Null where it is not known, as in a comparison. The headline then tells no time. */
  impact: BusinessImpact | null;
  /** What follows from the last action. Null in a copy, in a drill, and until the engine has answered. */
  film: Film | null;
  /** The virtual machines that are down unintentionally. */
  down: readonly Vm[];
  /** The cluster that is closest to going down. */
  weakest: ClusterHealth | undefined;
};

/** What the first sentence says will happen if nobody acts. */
export type TimePromise = { kind: 'worksAgain' | 'finished'; at: SimMs } | { kind: 'waitsForYou' };

/** Two sentences, each of which fits one line: the time or else the state, and then the cause. */
export type Headline = {
  tone: 'error' | 'busy' | 'warning' | 'good' | 'info' | 'calm';
  sentence: string;
  detail: string;
  /** Set if `sentence` reports an end. */
  ending?: Ending;
  promise?: TimePromise;
  /** The start of the period that it is about. An incident that ended earlier has nothing to do with it. */
  since?: SimMs;
  /** The blocked machines whose reason `detail` gives. */
  claim?: BlockedClaim;
  /** The rank of the rule that produced it. */
  importance?: Ranked['importance'];
};

/** What a rule has to say. */
export type Account = Pick<Headline, 'tone' | 'claim'> & {
  /** When the failure that `why` tells of began. People may have been waiting for something else before. */
  since?: SimMs | undefined;
  /** This failure ends without an administrator, while people also wait for machines that were stopped on purpose. */
  isBesideStopped?: true;
  /** `state` tells the time itself, and may report an end. */
  ownTime?: Pick<Headline, 'ending'>;
  /** The first sentence if there is no time to tell. */
  state: Forms;
  /** What is being done, if `state` does not say so. It stands before a loss of saved work. */
  step?: Forms;
  /** The second sentence below a time. Without it, `state` moves there. */
  why?: Forms;
  /** The second sentence below `state`. Without it, that is `why`. */
  below?: Forms;
} & ({ why: Forms } | { below: Forms });

/** Returns null if the rule does not apply. */
export type HeadlineRule = (situation: HeadlineContext) => Account | null;

export const hasNoSpare = ({ poolSpare, survives, forced }: ClusterHealth): boolean =>
  (poolSpare ?? survives) === 0 || forced;
