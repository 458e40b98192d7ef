/** The faults and actions that an outage needed besides its root cause, as replays without each of them have shown. */
import { formatDuration, formatQuantity } from '../../../lib/format/format.ts';
import { clauses } from '../diagnosis/wording.ts';
import type { SimEvent } from '../events.ts';
import type { VmId } from '../ids.ts';
import type { ExplainedOutage } from '../records/outages.ts';
import type { SimMs } from '../units.ts';

export type Contributor = {
  /** The event of the fault or action. */
  event: SimEvent;
  /** The same as a sentence without a period. */
  cause: string;
  /** The downtime without it. */
  downtimeMs: SimMs;
  /** How much less that is. null: the outage is not over, but ends without it. */
  savedMs: SimMs | null;
};

/** Selects the outages of these machines that began at one of these instants. */
export type OutageSelection = { vms: readonly VmId[]; starts: readonly SimMs[] };

/** `untested` counts the faults and actions that were not tried. */
export type CauseProof = {
  outages: { vm: VmId; from: SimMs; contributors: Contributor[] }[];
  untested: number;
};

export const contributorsIn = ({ outages }: CauseProof): Contributor[] =>
  outages.flatMap(({ contributors }) => contributors);

/** Lists each contributor among the circumstances or the setbacks, by whether it came before the loss of service. */
export const withContributors = (
  outage: ExplainedOutage,
  contributors: readonly Contributor[],
): ExplainedOutage => {
  const { before = [], after } = Object.groupBy(
    contributors.map(({ event }) => event),
    ({ id }) => (id < outage.because ? 'before' : 'after'),
  );
  const circumstances = [...before, ...outage.circumstances].sort((a, b) => a.id - b.id);
  return { ...outage, circumstances, ...(after && { setbacks: after }) };
};

const kindOf = ({ downtimeMs, savedMs }: Contributor) => {
  if (downtimeMs === 0) return 'absent';
  return savedMs === null ? 'ends' : 'shorter';
};

const effectText = (alike: readonly Contributor[]): string => {
  const amounts = alike.map(({ savedMs, downtimeMs }) => savedMs ?? downtimeMs);
  const longest = formatDuration(amounts.reduce((a, b) => Math.max(a, b)));
  const isSame = amounts.every((ms) => formatDuration(ms) === longest);
  return {
    absent: 'no downtime',
    ends: `${isSame ? 'only' : 'at most'} ${longest} of downtime`,
    shorter: `${isSame ? '' : 'up to '}${longest} less downtime`,
  }[kindOf(alike[0])];
};

/** Describes each fault or action once, in order. `contributors` are those of a number of `outages`. */
export const contributorTexts = (contributors: readonly Contributor[], outages = 1): string[] =>
  Array.from(
    Map.groupBy(
      contributors.toSorted((a, b) => a.event.id - b.event.id),
      ({ event }) => event.id,
    ).values(),
    (own) => {
      const effects = Array.from(Map.groupBy(own, kindOf).values(), (alike) =>
        alike.length === outages
          ? effectText(alike)
          : `${effectText(alike)} in ${alike.length} of ${outages} outages`,
      );
      return `${own[0].cause}. Without that, there would be ${clauses(effects)}.`;
    },
  );

export const ALSO_A_CAUSE = 'Also a cause:';
export const NOT_TESTED = 'Other causes were not tested.';

export const untestedText = ({ untested }: Pick<CauseProof, 'untested'>): string =>
  untested === 0
    ? ''
    : `${formatQuantity(untested, 'more fault or action was', 'more faults and actions were')} not tested as a cause.`;
