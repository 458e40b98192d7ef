/** The questions of Options, with the real designs of an import. The search for questions has its own tests. */
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import type { GiveAnswers } from '../../inventory-facts/views/use-answering.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { renewalFact, type Fact, type OptionFact } from '../../inventory-facts/model/fact.ts';
import type { CostQuestion, FindQuestions, Inquiry } from '../model/questions/inquiry.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { slotsAfter } from './question-slots.ts';
import { openOptions } from './testing/opened.tsx';

afterEach(cleanup);

const questionAbout = (key: string): OptionFact => ({
  key,
  label: key,
  question: `Are there two ${key}?`,
  because: '',
  origin: 'assumed',
  options: [
    ['two', 'Two'],
    ['one', 'One'],
  ],
  plausible: ['two', 'one'],
  suggestion: 'two',
  value: 'two',
});

const effect = (text: string) => ({ recommended: null, changesDesign: false, text });

const yesOrNo = (key: string): CostQuestion => ({
  fact: questionAbout(key),
  hint: '',
  answers: [
    { value: 'two', label: 'Yes', effect: effect('adds nothing') },
    { value: 'one', label: 'No', effect: effect('adds $500') },
  ],
});

const QUOTE: CostQuestion = {
  fact: renewalFact(6_000, '$'),
  hint: '',
  tipping: { at: 9_000, effect: effect(''), text: 'Above $9,000, moving costs less.' },
};

const inquiryOf = (questions: CostQuestion[], facts: Fact[] = []): Inquiry => ({
  questions,
  ranges: { today: { low: 1_000, high: 1_500 } },
  conditions: [{ fact: questionAbout('fans'), text: 'There are two fans.' }],
  facts: [questionAbout('fans'), ...facts],
});

const opened = async (first: Inquiry, giveAnswers: GiveAnswers) => {
  const scenario = {
    ...datacenter({ nodes: 2, vmsPerNode: 1 }),
    assumptions: [],
    evidence: [],
    targets: PRESETS.basic.targets,
  };
  let search = Promise.withResolvers<Inquiry>();
  const find: FindQuestions = (_, watch) => (watch!.onProgress!(0.25), search.promise);
  /** Ends the search in progress. */
  const found = async (inquiry: Inquiry) => {
    await waitFor(() =>
      expect(screen.getByRole('progressbar', { name: 'Answers tried' })).toHaveProperty('value', 25),
    );
    const { resolve } = search;
    search = Promise.withResolvers();
    act(() => resolve(inquiry));
    await waitFor(() => expect(screen.queryByRole('progressbar')).toBeNull());
  };
  const { world } = openOptions(scenario, { findQuestions: find, giveAnswers });
  await found(first);
  return { world, found };
};

const question = (name: string | RegExp) => within(screen.getByRole('group', { name }));

it('given four questions, then three are asked with their effects, each design has one price, and an answer that fails is asked again', async () => {
  const give = vi.fn<GiveAnswers>().mockRejectedValue(new Error('The disk is full.'));
  await opened(inquiryOf(['paths', 'switches', 'sites', 'racks'].map(yesOrNo)), give);
  expect(within(screen.getByRole('region', { name: 'Questions' })).getAllByRole('group')).toHaveLength(3);
  const price = document.querySelector('[data-best] .option-total')!.textContent;
  expect(price).toMatch(/^\$[\d,]+$/);
  expect(screen.getByRole('heading', { name: /^So far, / }).textContent).toContain(
    `${price} over three years.`,
  );
  const no = question(/switches/).getByRole('button', { name: 'No adds $500' });
  fireEvent.click(no);
  expect(no.getAttribute('aria-pressed')).toBe('true');
  await waitFor(() => expect(no.getAttribute('aria-pressed')).toBe('false'));
  expect(give.mock.calls.map(([answers]) => answers)).toEqual([{ switches: 'one' }]);
});

it('given a figure, then a bad one changes nothing, and the last answer brings one recommendation whose conditions can be changed', async () => {
  const give = vi.fn<GiveAnswers>().mockResolvedValue({ run: 2 });
  const { world, found } = await opened(inquiryOf([QUOTE]), give);
  const field = question(/renewal/).getByPlaceholderText('~$6,000');
  question(/renewal/).getByText('Above $9,000, moving costs less.');
  const enter = (value: string) => {
    fireEvent.change(field, { target: { value } });
    fireEvent.submit(field);
  };
  enter('-5');
  expect(screen.getByRole('alert').textContent).toContain('cannot be negative');
  expect(world.money).toBeUndefined();
  enter('$7.5k');
  await found({ ...inquiryOf([]), ranges: {} });
  expect(world.money).toEqual({ renewalQuote: 7_500 });
  expect(screen.queryByRole('region', { name: 'Questions' })).toBeNull();
  screen.getByText('Recommended');

  fireEvent.click(screen.getByRole('button', { name: /^\d+ conditions?$/ }));
  await screen.findByText('There are two fans.');
  fireEvent.change(screen.getByLabelText('fans'), { target: { value: 'one' } });
  expect(give).not.toHaveBeenCalled();
  fireEvent.click(screen.getByText('Use these answers'));
  await waitFor(() => expect(give.mock.calls.map(([answers]) => answers)).toEqual([{ fans: 'one' }]));
});

it('given a typed figure, when another answer opens the changed datacenter, then the figure is still there', async () => {
  const inquiry = inquiryOf([yesOrNo('paths'), QUOTE]);
  const give = () => Promise.withResolvers<{ run: number }>().promise;
  await opened(inquiry, give);
  fireEvent.click(question(/paths/).getByRole('button', { name: /^Yes/ }));
  fireEvent.change(question(/renewal/).getByRole('textbox'), { target: { value: '7000' } });
  cleanup();
  await opened(inquiry, give);
  expect(question(/renewal/).getByRole('textbox')).toHaveProperty('value', '7000');
});

it('given answers, then an open question keeps its place, and an answered one stays until the next needs it', () => {
  const keysOf = (slots: ReturnType<typeof slotsAfter>) =>
    slots.map((it) => [it.question.fact.key, it.given]);
  const answered = (key: string): Fact => ({ ...questionAbout(key), origin: 'answered', value: 'one' });
  const first = slotsAfter([], inquiryOf(['a', 'b', 'c', 'd'].map(yesOrNo)));
  const second = slotsAfter(first, inquiryOf(['c', 'd', 'a'].map(yesOrNo), [answered('b')]));
  expect(keysOf(second)).toEqual(['a', 'd', 'c'].map((key) => [key, undefined]));
  const third = slotsAfter(second, inquiryOf([yesOrNo('c')], [answered('a')]));
  expect(keysOf(third)).toEqual([
    ['a', 'one'],
    ['c', undefined],
  ]);
  expect(slotsAfter(third, inquiryOf([], [answered('c')]))).toEqual([]);
});
