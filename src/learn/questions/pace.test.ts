import { describe, expect, it } from 'vitest';
import { SECOND } from '../../simulation/domain/units.ts';
import { headlineOf } from '../../console/view-models/headline/headline.ts';
import { currentOutage } from '../../console/view-models/outages/outage.ts';
import { currentProblems } from '../../console/view-models/problems/problems.ts';
import { createSeekableRun } from '../../present/story/seekable-run.ts';
import { withStore } from '../../console/store/compare/seekable-run-store.ts';
import { scenarioIn } from '../../testing/random-runs/case-file.ts';
import { legsOf } from './pace.ts';
import { questionFile, QUESTIONS, type Question } from './questions.ts';

/** The second sentences of the headline up to the result. The steps of planned work count as one sentence. */
const sentencesOf = (question: Question) => {
  const { marks, store, show } = withStore(createSeekableRun(scenarioIn(questionFile(question)), null));
  const instants = [0, question.resultAt, ...marks.flatMap((at) => [at - 1, at])];
  return instants
    .filter((at) => at <= question.resultAt)
    .toSorted((a, b) => a - b)
    .map((at) => {
      show(at);
      const { tone, sentence, detail } = headlineOf(
        store.getState(),
        currentOutage(store),
        currentProblems(store),
      );
      return { at, text: tone === 'busy' ? sentence : detail };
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
  'no-witness': /no quorum with 1 of 2 votes/,
  'switch-failed': /LAN network went down, and CLUSTER1 has no quorum/,
  'how-many-hosts': /no quorum with 2 of 4 votes/,
  'two-at-once': /no quorum with 1 of 3 votes/,
  'failover-time': /FILE01 and WEB01 restarted on NODE1/,
  'quick-migration': /No work was lost/,
  'not-enough-memory': /enough free memory for SQL01/,
  'not-highly-available': /FILE01 is not highly available/,
  'guest-hangs': /FILE01 stopped responding/,
  'shared-lun': /No work was lost/,
  'four-minutes': /FILE01 and WEB01 restarted on NODE1/,
  'straight-to-2025': /No saved work was lost/,
  'storage-timeout': /4 machines are restarting/,
  'power-is-back': /have power again, and CLUSTER1 cannot start without a domain controller/,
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
