/** The talk that follows a proposal plays, is short, and has the figures of Options. */
import { expect, it } from 'vitest';
import { hostRows, machineRows, sheetOf, optionsOf } from '../../../plan/options/worker/testing/exports.ts';
import { designOf } from '../../../plan/risks/worker/testing/inventories.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { openStory } from '../open.ts';
import { packedStory } from '../pack.ts';
import { IS_THOROUGH } from '../../../testing/sample-size.ts';
import type { Beat } from '../../../simulation/domain/replay/story.ts';
import type { StoredTargets } from '../../../simulation/domain/targets/stored-targets.ts';
import { decisionStory } from './write.ts';
import { bestIn } from '../../../plan/options/model/comparison.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import type { PlanOption } from '../../../plan/options/model/option.ts';
import { cellText } from '../../../plan/risks/model/table/text.ts';
import { SAMPLE_NAMES } from '../../../testing/picture/film-cases.ts';
import {
  type FailureKind,
  FAILURE_KINDS,
  FAILURE_LABELS,
} from '../../../simulation/domain/failures/strike.ts';

/** What the audience reads as a beat ends, besides the labels of the picture. */
const textOf = ({ result, figures, board: own, sideBoard }: Beat): string => {
  const board = own ?? sideBoard;
  const parts = [
    ...figures,
    ...(board?.sums ?? []),
    ...(board?.columns ?? []),
    ...(board?.rows ?? []).flatMap((row) => [row, ...row.cells]),
  ];
  const texts = parts.flatMap((it) =>
    typeof it === 'string' ? it : ['label', 'value', 'detail'].map((key): unknown => Reflect.get(it, key)),
  );
  return [result, board?.heading, ...texts, board?.note].filter(Boolean).join(' ');
};

const plain = (text: string): string => text.replaceAll(/\s/g, ' ');

const talkAbout = (setup: Scenario, stored: StoredTargets = {}) => {
  const decision = optionsOf(setup, stored);
  const file = decisionStory({ decision, key: bestIn(decision)!.key });
  return { decision, file, texts: textsOf(file) };
};

/** By the title of each beat. */
const textsOf = (file: unknown): Record<string, string> => {
  const opened = openStory(JSON.parse(JSON.stringify(file)), undefined);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problems));
  return Object.fromEntries(opened.story.beats.map((beat) => [beat.title, plain(textOf(beat))]));
};

const MAX_WORDS = 90;

const faultsOf = ({ decision, texts }: ReturnType<typeof talkAbout>): string[] => {
  const [best, [today]] = [bestIn(decision)!, decision.options];
  const amount = (value: number) => amountText(value, decision.currency);
  const timeOf = ({ results }: PlanOption, failure: FailureKind) =>
    cellText(results[failure]!.cell).time.replace('~', '');
  const shown = decision.isAssumed ? [best] : [today, best];
  const expected = {
    'Six failures': FAILURE_KINDS.flatMap((failure) => [
      `${FAILURE_LABELS[failure]} ${timeOf(shown[0], failure)}`,
      timeOf(best, failure),
    ]),
    Options: decision.options.length > 1 ? shown.map(({ bill }) => amount(bill.total)) : [],
    Decision: [best.bill.now || best.bill.total, best.bill.perYear, best.bill.total].map(amount),
  };
  return [
    ...Object.entries(expected).flatMap(([title, parts]) =>
      parts.flatMap((it) =>
        texts[title].includes(plain(it)) ? [] : `"${it}" is missing in: ${texts[title]}`,
      ),
    ),
    ...Object.values(texts).filter(
      (text) => text.split(' ').filter((word) => /\p{L}{2}/u.test(word)).length > MAX_WORDS,
    ),
  ];
};

const SAMPLES = SAMPLE_NAMES.filter((name) => productDatacenter(name).vms.length > 0);

it.each(IS_THOROUGH ? SAMPLES : ['replica'])(
  'given the sample %s and each preset, then its talk has the figures of Options',
  (name) => {
    const talks = Object.values(PRESETS).map(({ targets }, i) =>
      talkAbout(productDatacenter(name), { targets, alreadyOwned: i !== 1 }),
    );
    expect(talks.flatMap(faultsOf)).toEqual([]);
  },
  300_000,
);

it('given the wholesaler, then a failure without a copy is played today and with the proposal, before three boards', () => {
  const { texts } = talkAbout(productDatacenter('wholesaler'), { alreadyOwned: true });
  expect(Object.keys(texts)).toEqual([
    'Today',
    'Fire today',
    'Fire afterward',
    'Six failures',
    'Options',
    'Decision',
  ]);
  expect([texts['Fire today'], texts['Fire afterward']]).toEqual([
    expect.stringMatching(/^No copy of .* is left/),
    expect.stringMatching(/ is back after /),
  ]);
});

it('given an import from VMware, then staying is among the options, and the decision is called a budget', async () => {
  const talk = talkAbout((await designOf([sheetOf(machineRows(4, 2)), sheetOf(hostRows(2))])).scenario);
  expect([faultsOf(talk), talk.texts.Options, talk.texts.Decision]).toEqual([
    [],
    expect.stringContaining('Stay on VMware'),
    expect.stringContaining('Please budget'),
  ]);
});

it('given a list without hosts, then the talk does not speak of today', async () => {
  const rows = machineRows(6, 1).map(({ Host: _host, Cluster: _cluster, ...row }) => row);
  const talk = talkAbout((await designOf([sheetOf(rows)])).scenario);
  expect([faultsOf(talk), /today/i.test(Object.entries(talk.texts).join())]).toEqual([[], false]);
});

it('given a title that looks like a figure and markup, then it stays text, and neutral names replace all names', () => {
  const marked = JSON.stringify({
    ...productDatacenter('wholesaler'),
    name: '<b>{cost}</b>',
    realNames: true,
  }).replaceAll('Warehouse', 'Zqx depot');
  const talk = talkAbout(JSON.parse(marked) as Scenario, {
    alreadyOwned: true,
    targets: PRESETS.critical.targets,
  });
  const { file } = packedStory({ story: talk.file, datacenter: undefined, others: new Map() }, {}, true);
  expect([talk.file.title, JSON.stringify(talk.file).includes('Zqx')]).toEqual([
    'Proposal: <b>{cost}</b>',
    true,
  ]);
  expect(JSON.stringify(file)).not.toMatch(/zqx|<b>/i);
  expect(textsOf(file)['Six failures']).toBe(talk.texts['Six failures']);
});

it('given a brace that is followed by empty braces, then it begins no figure', () => {
  const story = {
    format: 'failover-lab-story/1',
    title: 'Braces',
    beats: [{ title: 'One', screen: '{{}machines} is {machines}.' }],
  };
  const opened = openStory(story, toFile(productDatacenter('two-node')));
  expect(opened.ok && textOf(opened.story.beats[0])).toBe('{machines} is 4.');
});
