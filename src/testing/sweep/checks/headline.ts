/** Checks that the headline is two sentences that fit their lines, and that its time comes true if nobody acts. */
import { isActionEvent, type Film } from '../../../simulation/domain/film/film.ts';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { NOTICED_MS } from '../../../simulation/engine/business/services/slowness.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import { eventsSince } from '../../../simulation/engine/kernel/history.ts';
import { MAX_DETAIL_LENGTH, MAX_SENTENCE_LENGTH } from '../../../console/view-models/headline/forms.ts';
import type { Headline } from '../../../console/view-models/headline/headline.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { judged, skipped } from '../counts.ts';

export const HEADLINE_KINDS = ['worksAgain', 'finished', 'waitsForYou'];

const JARGON = /Resiliency|Unmonitored|Marked dirty|Former/;

/** Returns what is wrong with the form of a headline. */
export const misshapen = ({ sentence, detail }: Headline): string[] =>
  (
    [
      [sentence, MAX_SENTENCE_LENGTH],
      [detail, MAX_DETAIL_LENGTH],
    ] as const
  ).flatMap(([text, max]) =>
    Object.entries({
      'too long for its line': text.length > max,
      'not one sentence': !text.endsWith('.') || /^[a-z]* |\.[ .]/.test(text),
      'a term for experts': JARGON.test(text),
      'said twice': sentence === detail,
    }).flatMap(([what, isWrong]) => (isWrong ? `${what}: ${text}` : [])),
  );

const untrueTime = (engine: Engine, { promise, sentence }: Headline, film: Film): string[] => {
  if (!promise) return skipped('no time is told');
  if (promise.kind === 'worksAgain' && !film.returnsAt.includes(promise.at))
    return skipped('the check of incidents has it');
  const copy = fork(engine);
  const { world } = copy;
  const impactAt = (at: number) => {
    copy.runUntil(Math.max(at, world.now));
    return answer(copy, 'businessImpact', {});
  };
  const incidentAt = (at: number) => impactAt(at).incident;
  const isTrue = (): boolean => {
    // Slowness that a move has shifted is noticed again a moment later, within the same incident.
    if (promise.kind === 'waitsForYou') return incidentAt(film.to + NOTICED_MS + SECOND)?.to === null;
    if (promise.kind === 'worksAgain') {
      if (impactAt(promise.at - 1).hindered.length > 0 && impactAt(promise.at).hindered.length === 0)
        return true;
      // Machines without a service show only in the incident, which is closed once the job that led to it has ended.
      const ends = [promise.at, film.to, film.to + 2 * MINUTE].map((at) => incidentAt(at)?.to);
      return ends.includes(promise.at);
    }
    copy.runUntil(promise.at);
    // The job of a migration outlasts it by a refresh of the manager's data.
    const work = [
      ...Object.values(world.migrations),
      ...Object.values(world.jobs).filter((it) => !it.migration),
    ];
    return work.every(({ endedAt }) => endedAt !== null);
  };
  const wrong = isTrue() ? [] : [`the time does not come true: ${promise.kind}: ${sentence}`];
  return eventsSince(world.history, engine.world.nextFact).some(isActionEvent)
    ? skipped('the file injects another fault')
    : judged(promise.kind, wrong);
};

/** The headline must also keep its form without the film, and without the impact. */
export const untrueHeadline = (engine: Engine): string[] => {
  const [lab, film] = [consoleOf(engine), answer(engine, 'film', {})];
  const all = lab.atOnce(() => [lab.overviewHeadline(film), lab.overviewHeadline(), lab.headline()]);
  return [...new Set(all.flatMap(misshapen)), ...(film ? untrueTime(engine, all[0], film) : [])];
};
