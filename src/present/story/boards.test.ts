/** The boards of the stories beside the plan of Averages, and beside the arithmetic that a reader would do. */
import { describe, expect, it } from 'vitest';
import { amountText, roughText } from '../../simulation/domain/business-figures/amount-text.ts';
import type { DesignKey } from '../../simulation/domain/business-figures/designs.ts';
import { designIn } from '../../simulation/domain/business-figures/plan.ts';
import type { Beat, Board } from '../../simulation/domain/replay/story.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import { planIn } from '../../plan/years/worker/averages/plan.ts';
import { BOARDS_OF_PLAN, compared } from './boards.ts';
import { played, playedAsReleased } from './testing/files.ts';
import { withBackup } from './rebuild.ts';

/** What Averages shows after *continue in the console* and with the backup that it offers to assume, for all hosts or for some. */
const costOf = (scenario: Scenario, hosts?: RegExp) => {
  const engine = createEngine(scenario);
  for (const order of scenario.orders) {
    engine.runUntil(order.at);
    runTimedAction(engine, order);
  }
  engine.runUntil(scenario.untilMs);
  const world = withBackup(engine);
  const own = Object.values(world.hosts).flatMap(({ id, name }) => (hosts?.test(name) ? id : []));
  return planIn(world, hosts && { name: 'Part', phrase: 'part', isPlural: false, hosts: new Set(own) })!;
};

const boardOf = (beats: readonly Beat[], title: string): Board =>
  beats.find((beat) => beat.title === title)!.board!;

const column = ({ rows }: Board, i = 0): number[] => rows.map(({ cells }) => cells[i].amount!);

/** Two amounts are rounded to whole units before one is taken from the other. */
const expectNear = (shown: number, exact: number) => expect(Math.abs(shown - exact)).toBeLessThanOrEqual(1);

const ofStory = (id: string, rival: DesignKey, hosts?: RegExp) => {
  const { beats, scenario } = playedAsReleased(id);
  return { beats, rival, plan: costOf(scenario, hosts) };
};

const ten = ofStory('ten-workloads-on-one-server', 'host', /^HVNODE/);

describe.each([
  { title: 'Ten workloads', ...ten, often: 'A server fails about once in 20 years.' },
  {
    title: 'The second site',
    ...ofStory('the-second-site', 'four'),
    often: 'A site is destroyed about once in 500 years.',
  },
])('given the story $title', ({ beats, plan, rival: key, often }) => {
  const [own, rival] = [designIn(plan, 'open'), designIn(plan, key)];

  it('then the losses of each kind add up to the expected losses of Averages, and each is how often times how much', () => {
    const board = boardOf(beats, 'How often');
    expect(beats.map(({ screen }) => screen)).toContain(often);
    for (const [i, design] of [rival, own].entries()) {
      const amounts = column(board, i);
      expect(sumOf(amounts.slice(0, -1), (amount) => amount)).toBe(amounts.at(-1));
      expectNear(amounts.at(-1)!, design.downtime / 3);
      expectNear(
        sumOf(design.failures, ({ loss }) => loss),
        design.meanYear,
      );
    }
    const [years, each] = board.rows[0].detail!.replaceAll(',', '').match(/\d+/g)!.map(Number);
    expect(each / years / column(board)[0]).toBeCloseTo(1, 1);
  });

  it('then price and saving are the differences of Averages, and the break-even is where they meet', () => {
    const [extra, saved] = column(boardOf(beats, 'Each year'));
    expectNear(extra, (own.price - rival.price) / 3);
    expectNear(saved, (rival.downtime - own.downtime) / 3);
    const even = (plan.workingHour * (own.price - rival.price)) / (rival.downtime - own.downtime);
    const [price, , from] = beats.at(-1)!.board!.rows.at(-1)!.cells;
    expectNear(price.amount!, own.price / 3);
    expect(from.value).toBe(`${roughText(even, '$')} an hour`);
    const working = /\$(\S+) extra price ÷ \$(\S+) losses avoided × \$(\S+)/.exec(
      beats.at(-1)!.board!.note!,
    )!;
    const [more, less, hour] = working.slice(1).map((amount) => Number(amount.replaceAll(',', '')));
    expect(((more / less) * hour) / even).toBeCloseTo(1, 2);
  });

  it('then its boards say server for a host, and count in whole years', () => {
    expect(JSON.stringify(beats.map(({ board }) => board))).not.toMatch(/\bhosts?\b|\.\d+ years/i);
  });

  it('then it ends with a choice and has no verdict', () => {
    expect(beats.at(-1)!.screen).toMatch(/^Your choice/);
    expect(beats.filter(({ screen }) => /\bpays?\b[.:]|not pay|lowest/i.test(screen))).toEqual([]);
  });
});

it('given Ten workloads, then its boards call the rival as its pictures do', () => {
  expect(JSON.stringify(ten.beats.map(({ board }) => board))).not.toMatch(/one host|single server|standby/i);
  expect(boardOf(ten.beats, 'How often').columns).toEqual(['One server', 'Cluster of three']);
});

it('given Ten workloads, then its choice names the cheaper cluster that is down no longer', () =>
  expect(boardOf(ten.beats, 'The choice').heading).toContain('But a cluster of two gives less downtime'));

it('given Quorum and the witness, then both designs have the price of Averages, and the witness adds nothing', () => {
  const { beats, scenario } = played('quorum-and-the-witness');
  const price = amountText(Math.round(costOf(scenario, /[12]$/).designs[0].price / 3), '$');
  for (const { detail } of boardOf(beats, 'The choice').rows) expect(detail).toContain(`${price} a year`);
});

it('given VMware beside Hyper-V, then 2025 stands beside the moves that were shown, and both vendors bill the same cores', () => {
  const { beats } = played('vmware-beside-hyper-v');
  const [quick, vmotion, live] = column(boardOf(beats, 'In 2025'));
  expect([quick, vmotion]).toEqual(beats[1].figures.map(({ amount }) => amount));
  expect(live).toBeGreaterThan(0);
  expect(live).toBeLessThanOrEqual(1_000);
  const { rows, heading } = boardOf(beats, 'Licenses');
  expect(heading).toMatch(/2\snew servers with 24\svirtual machines/);
  for (const { detail } of rows) expect(detail).toMatch(/64\scores billed/);
  // Two hosts with 32 cores for three years, at $350 and $190 a core.
  expect(rows[3].cells[0].amount! - rows[1].cells[0].amount!).toBe(2 * 32 * 3 * (350 - 190));
});

it('given servers of today, then their licenses are those of Averages', () => {
  const { beats, scenario } = played('the-same-jobs-on-hyper-v');
  const { platforms } = costOf(scenario);
  const { rows } = boardOf(beats, 'Licenses');
  expect(platforms).toEqual(
    expect.arrayContaining(
      rows.map(
        ({ label, cells }) => expect.objectContaining({ name: label, licenses: cells[0].amount }) as unknown,
      ),
    ),
  );
});

it('given a story that names no rival, then each break-even is against the rival that its board names', () => {
  const [first, second] = ten.plan.breakEvens;
  const plan = compared({ ...ten.plan, breakEvens: [{ ...first, against: 'standby' }, second] }, {});
  expect(plan.breakEvens.map(({ against }) => against)).toEqual(['standby', 'standby']);
  expect(BOARDS_OF_PLAN.choice(plan).board.heading).toContain('with a standby');
});
