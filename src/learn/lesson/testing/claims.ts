/**
 * Ties what a lesson says to what the simulation does. Each sentence of its explanation and of its feedback must be quoted
 * whole, without asterisks, by one of the functions below. So must the right guess, and each statement of the first question
 * and of the results that names no object of the datacenter. A quotation can have several sentences.
 */
import { describe, expect, it } from 'vitest';
import { OS_NAMES, type ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import type { LessonId } from '../../model/course.ts';
import { LESSONS } from '../../model/lessons/all.ts';
import { datacenterOf, type Change } from './datacenters.ts';
import { Learner } from './learner.ts';

/** `begin` returns a new learner in the datacenter of the lesson on the version `os`, or of another lesson. */
type Play = (begin: (change?: Change, other?: LessonId) => Learner, os: ClusterOs) => unknown;
type Quotes = string | string[];

type Claim = {
  kind: 'always' | 'on' | 'here' | 'shown' | 'told';
  sentences: string[];
  versions?: ClusterOs[];
  play?: Play;
};

const sentencesOf = (text: Quotes): string[] =>
  [text]
    .flat()
    .flatMap((one) => one.replaceAll('*', '').split(/\n+|(?<=[.?!])\s+/))
    .map((sentence) => sentence.replace(/^- /, '').trim())
    .filter(Boolean);

/** Claims a rule of all clusters. It is tested on 2008 and 2025. */
export const always = (quotes: Quotes, play: Play): Claim => on(['2008', '2025'], quotes, play, 'always');

/** Claims a rule of some versions, and tests it on them. Each sentence's paragraph or feedback must name a version. */
export const on = (
  versions: ClusterOs[],
  quotes: Quotes,
  play: Play,
  kind: 'on' | 'always' = 'on',
): Claim => ({
  kind,
  sentences: sentencesOf(quotes),
  versions,
  play,
});

/** Claims a statement about the lesson's datacenter or question, tested on the lesson's version. */
export const here = (quotes: Quotes, play: Play): Claim => ({
  kind: 'here',
  sentences: sentencesOf(quotes),
  play,
});

/** Marks part of the first question or of a result, which the steps' conditions already verify. */
export const shown = (...quotes: string[]): Claim => ({ kind: 'shown', sentences: sentencesOf(quotes) });

/** Marks text that cannot be simulated: a definition, a pointer, advice, or a reason outside the simulation. */
export const stated = (_as: 'definition' | 'pointer' | 'advice' | 'reason', ...quotes: string[]): Claim => ({
  kind: 'told',
  sentences: sentencesOf(quotes),
});

const VERSION = new RegExp(`\\b(${[...Object.keys(OS_NAMES), '2012'].join('|')})\\b`);

const textsOf = (id: LessonId) => {
  const { think, steps, whatIf, on2008, why, check } = LESSONS[id];
  const taught = [...why.split(/\n\n+/), ...(whatIf ? [whatIf.text] : [])];
  return {
    guess: think.answers[think.right],
    seen: [
      think.question,
      ...[...steps, ...(on2008 ? [on2008] : [])].flatMap(({ result }) => result.split(/\n\n+/)),
    ],
    taught: [...taught, ...check.answers.map(({ feedback }) => feedback)],
    asides: [check.question, ...steps.flatMap(({ task, watch }) => [task, watch])],
  };
};

const faultsOf = (id: LessonId, claims: Claim[]): string[] => {
  const { guess, seen, taught, asides } = textsOf(id);
  const { check, think } = LESSONS[id];
  const { hosts, vms, clusters } = datacenterOf(id);
  const names = [...hosts, ...vms, ...clusters].map(({ name }) => name);
  const isGeneral = (sentence: string) =>
    !/[{<]|\?$/.test(sentence) && !names.some((name) => sentence.includes(name));
  /** A version named in a question also applies to its answers. */
  const contextOf = (text: string) =>
    text === guess
      ? think.question
      : check.answers.some(({ feedback }) => feedback === text)
        ? check.question
        : '';
  const quoted = claims.flatMap(({ sentences }) => sentences);
  const unquoted = [...sentencesOf([guess, ...taught]), ...sentencesOf(seen).filter(isGeneral)].filter(
    (sentence) => !quoted.includes(sentence),
  );
  const wrong = claims.flatMap(({ kind, sentences }) =>
    sentences.flatMap((sentence) => {
      const places = [guess, ...seen, ...taught, ...asides].filter((text) =>
        sentencesOf(text).includes(sentence),
      );
      if (places.length === 0) return `The lesson does not say: ${sentence}`;
      if (kind === 'shown' && places.some((text) => taught.includes(text)))
        return `No step shows: ${sentence}`;
      const namesVersion = places.every((text) => VERSION.test(text + contextOf(text)));
      return kind === 'on' && !namesVersion ? `It names no version: ${sentence}` : [];
    }),
  );
  return [...unquoted.map((sentence) => `No claim quotes: ${sentence}`), ...wrong];
};

/** Defines the tests of a lesson's claims. Call it once per lesson, in `learn/lesson/NAME.claims.test.ts`. */
export const checkClaims = (id: LessonId, claims: Claim[]): void =>
  void describe(`the claims of ${id}`, () => {
    it('each sentence is a claim, names its version, or is marked as none', () =>
      expect(faultsOf(id, claims)).toEqual([]));

    for (const { sentences, versions, play } of claims)
      for (const os of play ? (versions ?? [undefined]) : [])
        // oxlint-disable-next-line vitest/expect-expect -- The claim has the assertions.
        it(`${os ?? 'here'}: ${sentences[0]}`, async () => {
          const { clusters, hosts } = datacenterOf(id);
          const begin: Parameters<Play>[0] = (change, other = id) =>
            new Learner(other, datacenterOf(other, os, change));
          await play!(begin, os ?? clusters[0]?.os ?? hosts[0].os ?? '2008');
        });
  });
