/** The talk for a board beside Plan: it proposes what Plan recommends, at the same price. */
import { expect, it } from 'vitest';
import { basisOf, FIGURE_NAMES, FIGURES } from '../../simulation/domain/business-figures/figures.ts';
import { rivalsIn } from '../../simulation/domain/business-figures/plan-text.ts';
import { averageAt, closingAt } from '../../simulation/domain/replay/insurance.ts';
import { PRESETS } from '../../simulation/domain/targets/targets.ts';
import { planIn } from '../../plan/years/worker/averages/plan.ts';
import { openStory } from '../../present/story/open.ts';
import { datacentersOf, fileOf, played } from '../../present/story/testing/files.ts';
import { withBackup } from '../../present/story/rebuild.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { boughtNew } from '../../plan/options/worker/testing/tables.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { optionsOf } from '../../plan/options/worker/testing/exports.ts';

const ID = 'ten-minutes-for-a-board';
const { beats } = played(ID);
const insurance = beats.at(-1)!.insurance!;
const [server, cluster] = [beats[0], beats.at(-1)!].map(({ scenario }) => ({ ...scenario, orders: [] }));

it('given the company of the talk, then both of its prices are those of the bill, without the stores', () => {
  const [one, two] = [server, cluster].map((it) => boughtNew({ ...it, backupStores: [] }));
  expect(insurance.designs.map(({ perYear }) => perYear)).toEqual(
    [one, two].map(({ total, years }) => Math.round(total / years)),
  );
  expect(insurance.order).toMatchObject({ now: two.now, perYear: two.perYear, years: two.years });
});

it('given the company of the talk and the targets Standard, then Options suggests the hosts of its cluster', () => {
  const sizesIn = ({ hosts, arrays }: Scenario) => [
    hosts.map(({ logicalCpus, ramMB }) => [logicalCpus, ramMB]),
    arrays.map(({ pool }) => pool?.drives),
  ];
  expect(
    sizesIn(
      optionsOf(server, { targets: PRESETS.standard.targets, alreadyOwned: false }, true).recommended!.setup,
    ),
  ).toEqual(sizesIn(cluster));
});

it('given the cluster of the talk, then the hour and the losses that it avoids are those of Averages', () => {
  const plan = planIn(withBackup(createEngine(cluster)))!;
  const [own, rival] = [rivalsIn(plan)[0], plan.designs.find(({ key }) => key === 'host')!];
  const [, saved] = averageAt(insurance, insurance.workingHour).board.rows.map(
    ({ cells }) => cells[0].amount!,
  );
  expect(insurance.workingHour).toBe(plan.workingHour);
  expect(Math.abs(saved - (rival.downtime - own.downtime) / plan.years)).toBeLessThanOrEqual(1);
});

it('given another cost of an hour, then losses follow it, while prices, waits and odds stay', () => {
  const [low, high] = [1_000, 100_000].map((hour) => closingAt(insurance, hour));
  const amount = (text: string) => Number(text.replaceAll(/\D/g, ''));
  for (const [i, { loss, ...rest }] of low.rows.entries()) {
    expect(high.rows[i]).toMatchObject(rest);
    expect(Math.abs(amount(high.rows[i].loss) - 100 * amount(loss))).toBeLessThanOrEqual(50);
  }
  expect([low.odds, high.odds]).toEqual(Array(2).fill('A server fails about once in 20 years.'));
  expect([1_000, 100_000].map((hour) => averageAt(insurance, hour).finding)).toEqual([
    expect.stringMatching(/^On average, no/),
    expect.stringMatching(/^On average, yes/),
  ]);
});

it('given a price of 2008 among the figures of the presenter, then the talk keeps its prices of 2025', () => {
  const [early] = FIGURE_NAMES.filter((name) => FIGURES[name].list === 2008);
  const entered = { figures: { [early]: 8_000 }, amounts: [], basis: basisOf() };
  expect(played(ID, { entered }).beats.at(-1)!.insurance).toEqual(insurance);
});

const changed = (beat: number, change: object) => {
  const file = structuredClone(fileOf(ID, 'story')) as { beats: object[] };
  Object.assign(file.beats.at(beat)!, change);
  return file;
};

const outagesOf = (beat: string, of?: string) => ({
  outages: [0, 1].map(() => ({ beat, of, detail: 'waits' })),
});

it.each([
  ['a datacenter that is not there', changed(3, { datacenter: 'other.json' }), 'other.json'],
  [
    'a host of the other datacenter',
    changed(0, { camera: { sides: [{ of: ['SERVER2'] }] } }),
    'beats[0].camera.sides[0].of',
  ],
  ['a closing board without outages', changed(-1, { outages: undefined }), 'beats[8].outages'],
  ['an outage of an unknown beat', changed(-1, outagesOf('Later')), 'beats[8].outages[0].beat'],
  ['an outage of an unknown side', changed(-1, outagesOf('The repair', 'SERVER2')), 'beats[8].outages[0].of'],
  ['an outage that is not over', changed(-1, outagesOf('It fails')), 'beats[1].until'],
])('given %s, then the story is refused, with the field', (_, file, field) => {
  const opened = openStory(file, fileOf(ID, 'datacenter'), {}, datacentersOf(ID));
  expect(!opened.ok && opened.problems[0].field).toBe(field);
});
