import { withBackupOutside } from '../../../testing/datacenters/backup-outside.ts';
import { readdirSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { designTableOf } from '../../../plan/options/worker/table.ts';
import { hostRows, machineRows, sheetOf } from '../../../plan/options/worker/testing/exports.ts';
import { savedAtStart, savedOf } from '../../../plan/risks/worker/job.ts';
import { designOf } from '../../../plan/risks/worker/testing/inventories.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { openStory } from '../open.ts';
import { packedStory } from '../pack.ts';
import { faultsOf, talkAbout, textOf } from './testing/talks.ts';
import { IS_THOROUGH } from '../../../testing/sample-size.ts';

const STANDARD = { targets: PRESETS.standard.targets, alreadyOwned: true };

const talksAbout = (scenario: Scenario) => {
  const job = { saved: savedAtStart(scenario) };
  const table = designTableOf(job)!;
  return (wishes: Parameters<typeof talkAbout>[2]) => talkAbout(job, table, wishes);
};

const textsOf = ({ opened }: Pick<ReturnType<typeof talkAbout>, 'opened'>): string[] =>
  opened.ok
    ? opened.story.beats.map((beat) => textOf(beat).replaceAll(/\s/g, ' '))
    : [JSON.stringify(opened.problems)];

const faultsWithEachPreset = (talkWith: ReturnType<typeof talksAbout>): string[] =>
  Object.values(PRESETS).flatMap(({ targets }) =>
    [true, false].flatMap((alreadyOwned) => faultsOf(talkWith({ targets, alreadyOwned }))),
  );

const SAMPLES = readdirSync('public/datacenters')
  .map((file) => file.replace('.json', ''))
  .filter((name) => productDatacenter(name).vms.length > 0)
  .toSorted();

// The fixed sample has two sites; the tests below have one.
it.each(IS_THOROUGH ? SAMPLES : ['replica'])(
  'given the sample %s and each preset, then its talk plays, is short, and has the figures of Cost',
  (name) => expect(faultsWithEachPreset(talksAbout(productDatacenter(name)))).toEqual([]),
  300_000,
);

it('given an import from VMware and each preset, then the same holds, and the decision is called a budget', async () => {
  const { scenario } = await designOf([sheetOf(machineRows(4, 2)), sheetOf(hostRows(2))]);
  const talkWith = talksAbout(scenario);
  expect(faultsWithEachPreset(talkWith)).toEqual([]);
  expect(textsOf(talkWith(STANDARD)).at(-1)).toMatch(/Budget at the start .* This is a budget/);
}, 120_000);

describe('a list without hosts', () => {
  let talkWith: ReturnType<typeof talksAbout>;
  beforeAll(async () => {
    const rows = machineRows(6, 1).map(({ Host: _host, Cluster: _cluster, ...row }) => row);
    talkWith = talksAbout(withBackupOutside((await designOf([sheetOf(rows)])).scenario));
  });

  it(
    'given each preset, then its talk plays, is short, and has the figures of Cost',
    () => expect(faultsWithEachPreset(talkWith)).toEqual([]),
    120_000,
  );

  it('given the targets Standard, then it begins with the machines, and compares two designs to buy', () => {
    const talk = talkWith(STANDARD);
    const { today, chosen } = talk.outline;
    const texts = textsOf(talk);
    expect([today, chosen].map(({ column }) => column.design.phrase)).toEqual(['one host', 'two nodes']);
    expect(texts[0]).toMatch(/^We need hosts for 6 machines\./);
    expect(texts[2]).toMatch(/^With 1 host: .* stops 6 machines.* about 9\.\d h/);
    const more = (chosen.column.bill.total - today.column.bill.total).toLocaleString('en-US');
    expect(texts[5]).toContain(`For $${more} more, the proposal meets our targets.`);
    expect(JSON.stringify(talk.file.beats)).not.toMatch(/first plan|today/i);
  });
});

describe('two nodes on one switch', () => {
  const scenario = productDatacenter('two-node');
  const atStart = { saved: savedAtStart(scenario) };
  const table = designTableOf(atStart)!;
  const talkWith = (wishes: Parameters<typeof talkAbout>[2]) => talkAbout(atStart, table, wishes);

  it('given the targets Standard, then the failure of the switch is played on both designs, and a switch is bought', () => {
    const talk = talkWith(STANDARD);
    expect(talk.file.beats.map(({ title, orders }) => [title, orders?.length])).toEqual([
      ['Today', undefined],
      ['Failure', 1],
      ['Proposal', undefined],
      ['Same failure', 1],
      ...['Targets', 'Risks', 'Cheaper', 'Prices', 'Decision'].map((title) => [title, undefined]),
    ]);
    const texts = textsOf(talk);
    expect(texts[1]).toContain('Today: a switch failure stops 4 machines for about 3.8 h.');
    expect(texts[3]).toContain('Proposed: a switch failure stops no machine.');
    expect(texts[8]).toMatch(/Due now \$650 .* a second switch/);
  });

  it('given targets that no design meets, then there is nothing to sign', () => {
    expect(textsOf(talkWith({ targets: PRESETS.critical.targets })).at(-1)).toMatch(
      /^There is nothing to sign yet/,
    );
  });

  it('given targets that today’s design meets at the lowest price, then the talk says to buy nothing', () => {
    const talk = talkAbout(
      atStart,
      { ...table, designs: table.designs.slice(0, 1) },
      { ...STANDARD, targets: PRESETS.basic.targets },
    );
    expect(textsOf(talk).at(-1)).toMatch(/^Buy nothing\. Today’s design meets our targets\. Due now \$0 /);
  });

  it('given a machine that the user has turned off, then the talk plays the setup, as Cost does', () => {
    const engine = createEngine(scenario);
    engine.runUntil(MINUTE);
    const action = { at: MINUTE, name: 'turnOffVm', args: { vm: 'vm:1' } } as const;
    engine.order(action.name, action.args);
    engine.runUntil(5 * MINUTE);
    const job = { saved: savedOf(scenario, engine.world, [action]) };
    const talk = talkAbout(job, designTableOf(job)!, STANDARD);
    expect(faultsOf(talk)).toEqual([]);
    expect(talk.file.beats[1]).toMatchObject({
      result: expect.stringMatching(/^Today: a switch failure stops 4.machines for/) as unknown,
      expect: [{ unavailable: 4 }],
    });
  });

  it('given a title that looks like a figure and markup, then it stays text, and neutral names replace all names', () => {
    const marked = JSON.stringify({ ...scenario, name: '<b>{cost}</b>', realNames: true }).replaceAll(
      'VM traffic',
      'zqx traffic',
    );
    const talk = talksAbout(JSON.parse(marked) as Scenario)(STANDARD);
    expect(talk.opened).toMatchObject({ isReal: true, story: { title: 'Decision: <b>{cost}</b>' } });
    expect(textsOf(talk)[8]).toContain('a second switch for zqx traffic');
    const { file } = packedStory({ story: talk.file, datacenter: undefined, others: new Map() }, {}, true);
    expect(JSON.stringify(file)).not.toMatch(/zqx|<b>/);
    const neutral = textsOf({ opened: openStory(file, undefined) });
    expect(neutral.slice(0, 6)).toEqual(textsOf(talk).slice(0, 6));
    expect(neutral[8]).toContain('a second switch for Network');
  });
});

it('given a brace that is followed by empty braces, then it begins no figure', () => {
  const story = {
    format: 'failover-lab-story/1',
    title: 'Braces',
    beats: [{ title: 'One', screen: '{{}machines} is {machines}.' }],
  };
  const opened = openStory(story, toFile(productDatacenter('two-node')));
  expect(textsOf({ opened })).toEqual(['{machines} is 4.']);
});
