import { describe, expect, it } from 'vitest';
import { SECOND } from '../../domain/units.ts';
import { headlineOf } from '../../view-models/headline/headline.ts';
import { currentOutage } from '../../view-models/outages/outage.ts';
import { currentProblems } from '../../view-models/problems/problems.ts';
import { createSeekableRun } from '../../learn/story/seekable-run.ts';
import { withStore } from '../../store/compare/seekable-run-store.ts';
import { scenarioIn } from '../../testing/case-file.ts';
import { legsOf } from './pace.ts';
import { questionFile, QUESTIONS, type Question } from './questions.ts';

/** The sentences of the headline up to the result. They change with an event, or when good news is 10 s old. */
const sentencesOf = (question: Question) => {
  const { marks, store, show } = withStore(createSeekableRun(scenarioIn(questionFile(question)), null));
  const instants = [0, question.resultAt, ...marks.flatMap((at) => [at - 1, at, at + 10 * SECOND])];
  return instants
    .filter((at) => at <= question.resultAt)
    .toSorted((a, b) => a - b)
    .map((at) => {
      show(at);
      return {
        at,
        text: headlineOf(store.getState(), currentOutage(store), currentProblems(store)).sentence,
      };
    })
    .filter(({ text }, i, all) => text !== all[i - 1]?.text);
};

/** The real time after which the clock has gone beyond an instant. */
const wallMsBeyond = (question: Question, at: number): number =>
  legsOf(question).reduce((sum, { to, speed, leastMs }, i, legs) => {
    const from = legs[i - 1]?.to ?? 0;
    return sum + (to <= at ? Math.max(leastMs, (to - from) / speed) : Math.max(0, at - from) / speed);
  }, 0);

const RESULTS: Record<(typeof QUESTIONS)[number]['id'], RegExp> = {
  'no-witness': /4 virtual machines are unavailable/,
  'switch-failed': /4 virtual machines are unavailable/,
  'how-many-hosts': /4 virtual machines are unavailable/,
  'two-at-once': /4 virtual machines are unavailable/,
  'failover-time': /available again after up to 1 min/,
  'quick-migration': /SQL01 moved to NODE2/,
  'not-enough-memory': /SQL01 is unavailable/,
  'not-highly-available': /FILE01 is unavailable/,
  'guest-hangs': /FILE01 stopped responding/,
  'shared-lun': /FILE01 and WEB01 moved to NODE1/,
  'four-minutes': /available again after up to 5 min/,
  'straight-to-2025': /mixed mode/,
  'storage-timeout': /4 virtual machines are restarting/,
  'power-is-back': /have power again. 4 virtual machines are unavailable/,
};

describe.each(QUESTIONS)('$title', (question) => {
  it('given its pace, when it plays, then each sentence stands for 3 s, and it stops on its result within a minute', () => {
    const sentences = sentencesOf(question);
    const changes = sentences.slice(1).map(({ at }) => at);
    expect(question.sentencesAt).toEqual(changes);
    const ends = [...changes.map((at) => at - 1), question.resultAt].map((at) => wallMsBeyond(question, at));
    expect(Math.min(...ends.map((end, i) => end - (ends[i - 1] ?? 0)))).toBeGreaterThanOrEqual(3 * SECOND);
    expect(ends.at(-1)).toBeLessThan(60 * SECOND);
    expect(legsOf(question).at(-1)?.to).toBe(question.resultAt);
    expect(sentences.at(-1)?.text).toMatch(RESULTS[question.id]);
  });
});
