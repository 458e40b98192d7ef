/** The headline rules for after an outage: how it ended, with the worst warning below. */
import { idOf } from '../../domain/diagnosis/warnings.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import type { IncidentPeriod } from '../../domain/services/business-impact.ts';
import { incidentCostText, incidentLengthText } from '../../domain/services/impact-text.ts';
import type { SimMs } from '../../domain/units.ts';
import { formatCount } from '../../lib/format/format.ts';
import { isFirstResult } from '../film/first-failover.ts';
import type { CurrentOutage } from '../outages/outage.ts';
import type { DatacenterProblem } from '../problems/problem.ts';
import { briefly, briefPauseText } from './headline-parts.ts';
import { settingOf, shorterWaitText, waitedText } from './isolation-wait.ts';
import { restingTone, esxText, leadOf } from './problem-rows.ts';
import { restoredText } from './restoring.ts';
import { endedIn, lastActionIn, lostWorkText, recap } from './result.ts';
import { hasNoSpare, isGoodNews, type HeadlineRule, type HeadlineContext } from './situation.ts';
import { migrationEnded } from './work-rows.ts';

/** Whether a problem is one of the causes, which the result names anyway. */
const isCause = (
  { id, remedy }: DatacenterProblem,
  { causes }: CurrentOutage,
  { state }: HeadlineContext,
): boolean =>
  remedy?.name === 'healFault'
    ? causes.some((it) => it.id === state.tables.faults.get(remedy.args.fault)!.because)
    : state.diagnosis.warnings.some(
        (it) =>
          it.kind === 'booting' &&
          idOf(it) === id &&
          causes.some(({ fault, ids }) => fault === 'blueScreen' && ids.host === it.host),
      );

const spareText = ({ weakest }: HeadlineContext): string =>
  weakest?.up && hasNoSpare(weakest) ? `${weakest.sentence}.` : '';

const warningText = (situation: HeadlineContext, ended: CurrentOutage | null): string => {
  const worst = situation.problems.find((it) => !it.isDormant && !(ended && isCause(it, ended, situation)));
  const ofEsx = esxText(situation.state, leadOf(situation));
  return sentences(worst && briefly(worst), ofEsx, spareText(situation), briefPauseText(situation.state));
};

export const workLost: HeadlineRule = (situation) => {
  const sentence = lostWorkText(situation);
  if (sentence === '') return null;
  const ended = endedIn(situation);
  const opening = ended && sentences(ended.cause, recap(ended, situation.state));
  return { tone: 'warning', sentence, detail: sentences(opening, warningText(situation, ended)) };
};

const memoryText = ({ memoryLost, hit }: CurrentOutage): string =>
  memoryLost
    ? `The ${hit.length === 1 ? 'guest' : `${formatCount(hit.length)} guests`} lost all data in memory.`
    : '';

export const outageOver: HeadlineRule = (situation) => {
  const [{ state }, ended] = [situation, endedIn(situation)];
  if (ended === null) return null;
  const isGood = isGoodNews(ended.overAt, state) || isFirstResult(state);
  // Omit the quorum text if the warning about having no spare vote is shown, since that says more.
  const quorum = ended.wasStopped || spareText(situation) === '' ? ended.quorum : '';
  return {
    tone: isGood ? 'good' : restingTone(situation),
    sentence: recap(ended, state),
    detail: sentences(
      ended.cause,
      warningText(situation, ended),
      quorum,
      restoredText(ended, state) || memoryText(ended),
      waitedText(ended, state),
    ),
    ...settingOf(ended, state),
    besideServices: {
      cause: ended.cause,
      below: sentences(recap(ended, state), warningText(situation, ended), waitedText(ended, state)),
    },
  };
};

/** Whether nothing was done after an instant. A repair at that instant is what ended the incident. */
const isUntouchedSince = (at: SimMs, { state }: HeadlineContext): boolean => {
  const action = lastActionIn(state);
  return !action || action.at < at || (action.at === at && action.kind === 'faultHealed');
};

const endText = (incident: IncidentPeriod): string => {
  const { from, to, ms, ending } = incident;
  const how = ending?.parts.at(-1)?.kind === 'slow' ? ' at full speed' : '';
  return `Everyone works${how} again after ${incidentLengthText(incident)}${ms < to! - from ? ' in all' : ''}.`;
};

/** Returns the failure of machines that has ended as part of the incident, or null. */
const failureIn = ({ from, to }: IncidentPeriod, situation: HeadlineContext): CurrentOutage | null => {
  const ended = endedIn(situation);
  return ended && ended.since <= to! && (ended.overAt ?? from) >= from ? ended : null;
};

const machinesText = (ended: CurrentOutage | null, { state }: HeadlineContext): string =>
  ended ? restoredText(ended, state) || memoryText(ended) : '';

/** The end of an incident stays until the next action, but that of planned downtime only while it is good news. */
export const everyoneWorks: HeadlineRule = (situation) => {
  const { state, impact } = situation;
  if (!impact?.incident?.ending || !impact.incident.hasUsers || impact.hindered.length > 0) return null;
  const [incident, ending] = [impact.incident, impact.incident.ending];
  const ended = failureIn(incident, situation);
  // A machine that nobody waits for can return after the people.
  const isFresh = isGoodNews(Math.max(incident.to!, ended?.overAt ?? 0), state);
  if (!isFresh && (incident.planned || !isUntouchedSince(incident.to!, situation))) return null;
  const moved = incident.planned ? migrationEnded(situation) : null;
  return {
    tone: moved?.tone ?? (isFresh || isFirstResult(state) ? 'good' : restingTone(situation)),
    sentence: endText(incident),
    detail: sentences(
      moved ? sentences(moved.sentence, moved.detail) : ending.cause,
      machinesText(ended, situation),
      incident.cost !== null && `The incident cost ${incidentCostText(incident, impact.currency)}.`,
      warningText(situation, ended),
      ended && shorterWaitText(ended, state),
    ),
    ending,
    ...(ended && settingOf(ended, state)),
  };
};
