/** Options asks only what decides, and everything that it asks can be entered. */
import { describe, expect, it } from 'vitest';
import { ASSUMPTION_TOPICS } from '../../../../simulation/domain/import/assumptions.ts';
import { FACTS, type FactRow } from '../../../inventory-facts/model/catalog.ts';
import { answerIn, type Answers } from '../../../inventory-facts/model/fact.ts';
import type { OptionQuestion } from '../../model/questions/inquiry.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { savedAtStart } from '../../../risks/worker/job.ts';
import { openForAnalysis } from '../../../risks/worker/open.ts';
import { designOf, withApplied } from '../../../risks/worker/testing/inventories.ts';
import {
  askedAbout,
  askedKeys,
  hostRows,
  machineRows,
  sheetOf,
  WIRING,
  withQuestions,
  withPreset,
  optionsOf,
} from '../testing/exports.ts';
import { AnsweredImport, withAnswers } from './answered.ts';
import { decidingAmong } from './deciding.ts';
import { answerableWithoutFiles } from './without-files.ts';
import { askFacts } from '../client.ts';
import { bestIn, findOutFor } from '../../model/comparison.ts';
import { optionsLeadOf } from '../../model/text.ts';
import { memoryIn } from '../testing/tables.ts';

/** Two hosts with 32 cores each, for which Windows costs a little less than VMware. */
const PAIR = [machineRows(8, 2), hostRows(2, { '# CPU': 2, '# Cores': 32, 'CPU usage %': 10 })].map(sheetOf);

/** The machines have 600 GB, three hosts have 256 GB each, and no column says how much of that is in use. */
const OVERCOMMITTED = [machineRows(15, 3, { Memory: 40_960 }), hostRows(3, { 'CPU usage %': 45 })].map(
  sheetOf,
);

const historyOf = (scenario: Scenario) => openForAnalysis(savedAtStart(scenario)).history;

const answered = async (scenario: Scenario, answers: Answers): Promise<Scenario> => {
  const made = await withAnswers(historyOf(scenario), answers);
  if ('reason' in made) throw new Error(made.reason);
  return made.scenario;
};

it('given the list of facts, then no assumption is settled by two of them', () => {
  const topics = Object.values<FactRow>(FACTS).flatMap((it) => Object.keys(it.topics ?? {}));
  expect(topics.toSorted()).toEqual(ASSUMPTION_TOPICS.filter((it) => topics.includes(it)).toSorted());
});

it('given two facts that decide only together, then both are found, and no other', async () => {
  const facts = (await designOf(PAIR)).review.questions.filter(({ isChoice }) => !isChoice);
  const found = await decidingAmong(facts, {
    changesOrder: (answers) => Promise.resolve(answers.ha === 'no' && answers.paths === 'one'),
    isLikely: ({ key }) => key === 'paths',
  });
  expect(Object.fromEntries(found.map((it) => [it.fact.key, it.with[0].key]))).toEqual({
    ha: 'paths',
    paths: 'ha',
  });
});

describe('given an export without the wiring', () => {
  it('when the page asks with its files, then each answer states its true price, and progress rises', async () => {
    const [{ scenario }, shares] = [await designOf(PAIR), [] as number[]];
    const sources = PAIR.map((text, i) => ({ name: `${i}.csv`, content: new Blob([text]) }));
    const { questions, conditions, ranges, facts } = (await askFacts(
      'findQuestions',
      [
        {
          job: { saved: savedAtStart(withPreset(scenario)) },
          kept: { sources, choices: { answers: {}, leftOut: [] } },
        },
      ],
      { onProgress: (share) => shares.push(share), signal: new AbortController().signal },
    ))!;
    const totalWith = async (answers: Answers) =>
      bestIn(optionsOf((await designOf(PAIR, answers)).scenario))!.bill.total;
    const [low, one] = [await totalWith({}), await totalWith({ switches: 'one' })];
    const { answers } = questions.find(({ fact }) => fact.key === 'switches') as OptionQuestion;
    expect(answers.map(({ label, effect }) => [label, effect!.text])).toEqual([
      ['Yes', 'adds nothing'],
      ['No', `adds $${(one - low).toLocaleString('en-US')}`],
    ]);
    const { key } = bestIn(optionsOf(scenario))!;
    // With one path, one storage switch less needs upkeep.
    expect(ranges[key]).toEqual({ low: await totalWith({ paths: 'one' }), high: one });
    expect(conditions.map(({ fact }) => fact.key)).toEqual(expect.arrayContaining(['one-array', 'ha']));
    expect(facts).toContainEqual(expect.objectContaining({ key: 'memory', origin: 'read' }));
    expect([shares.length > 2, shares]).toEqual([true, shares.toSorted((a, b) => a - b)]);
  });

  it('when the array is mirrored, then the same order is signed as without a mirror', async () => {
    const mirrored = await askedAbout(PAIR, {
      switches: 'two',
      paths: 'two',
      'one-array': 'no',
      'one-site': 'yes',
    });
    const single = optionsOf((await designOf(PAIR, WIRING)).scenario);
    expect([findOutFor(mirrored.recommended!, mirrored), mirrored.recommended!.isOnVmware]).toEqual([
      [],
      false,
    ]);
    expect(mirrored.recommended!.bill).toEqual(single.recommended!.bill);
  });

  it('when Risks has answered No, then Options shows that answer, and can change it', async () => {
    const { scenario, inventory } = await designOf(PAIR);
    const fixes = [{ kind: 'answer', assumption: { topic: 'switches' }, isYes: false } as const];
    const before = withApplied(scenario, { repairs: false, changes: [], fixes }).scenario;
    const imported = new AnsweredImport(historyOf(before), {
      inventory,
      choices: { answers: {}, leftOut: [] },
    });
    expect(imported.factsWith().find(({ key }) => key === 'switches')).toMatchObject({
      origin: 'answered',
      value: 'one',
    });
    expect(imported.with({ switches: 'two' })).toMatchObject({
      made: { scenario: { networks: scenario.networks } },
    });
    expect(before.networks).not.toEqual(scenario.networks);
  });
});

describe('given hosts whose memory in use is not in the files', () => {
  const wishes = { keepsPlatform: true, keepsStorage: true };

  it('when it decides, then it is asked with its tipping point, and its answer ends the questions', async () => {
    const open = await askedAbout(OVERCOMMITTED, WIRING, wishes);
    expect(askedKeys(open).toSorted()).toEqual(['memory-use cluster Main', 'renewal']);
    expect(optionsLeadOf(open).headline).toMatch(/^So far, /);
    expect(open.inquiry!.questions.find(({ fact }) => fact.key === 'memory-use cluster Main')).toMatchObject({
      fact: { suggestion: Math.ceil((100 * 600) / 768) },
      tipping: { text: expect.stringMatching(/^At \d+\s%: adds \$/) as string },
    });
    // Whether the machines restart then depends on HA alone.
    expect(
      askedKeys(await askedAbout(OVERCOMMITTED, { ...WIRING, 'memory-use cluster Main': 40 }, wishes)),
    ).toContain('ha');
    const { scenario } = await designOf(OVERCOMMITTED, {
      ...WIRING,
      ha: 'yes',
      'memory-use cluster Main': 40,
    });
    const signed = await withQuestions(await answered(scenario, { renewal: 14_000 }), wishes);
    expect([findOutFor(signed.recommended!, signed), memoryIn(signed.recommended!.setup)]).toEqual([
      [],
      [256, 256, 256],
    ]);
  });

  it('when the files are gone, then the same answers give the same price', async () => {
    const { scenario } = await designOf(OVERCOMMITTED);
    const given = { switches: 'one', paths: 'two', ha: 'yes' };
    const facts = answerableWithoutFiles(scenario);
    for (const [key, value] of Object.entries({ ...given, 'memory-use': 40 }))
      expect(
        answerIn(
          facts.find((it) => it.key === key)!,
          String(value),
        ),
      ).toEqual({ answer: value });
    const [without, again] = [
      await answered(scenario, { ...given, 'memory-use': 40 }),
      (await designOf(OVERCOMMITTED, { ...given, 'memory-use cluster Main': 40 })).scenario,
    ];
    expect(bestIn(optionsOf(without, wishes))!.bill.total).toBe(bestIn(optionsOf(again, wishes))!.bill.total);
  });
});

it('given a doubt that leaves the loss of a host unknown, when it is cleared with or without the files, then it is gone', async () => {
  const machines = machineRows(4, 2);
  const files = [sheetOf(machines.with(0, { ...machines[0], Memory: 16 })), PAIR[1]];
  const { scenario } = await designOf(files);
  const all = [
    scenario,
    (await designOf(files, { 'tiny-memory': 'yes' })).scenario,
    await answered(scenario, { 'tiny-memory': 'yes' }),
  ];
  expect(answerableWithoutFiles(scenario).map(({ key }) => key)).toContain('tiny-memory');
  expect(all.map(({ evidence }) => evidence!.some(({ topic }) => topic === 'tiny-memory'))).toEqual([
    true,
    false,
    false,
  ]);
});
