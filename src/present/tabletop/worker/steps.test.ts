/** An exercise with random answers keeps its promises, on the samples and on random companies. */
import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../../../lib/slices.ts';
import { hostRows, machineRows, sheetOf } from '../../../plan/options/worker/testing/exports.ts';
import { randomCompany } from '../../../plan/risks/worker/table/testing/random-company.ts';
import { designOf } from '../../../plan/risks/worker/testing/inventories.ts';
import { cellsOfPlay } from '../../../simulation/domain/failures/column.ts';
import type { RunbookStrike } from '../../../simulation/domain/failures/strike.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { DAY, HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import { stopsUsers } from '../../../simulation/domain/services/intervals.ts';
import { pastIntervals } from '../../../simulation/engine/business/services/states.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { runbookCasesIn } from '../../../simulation/replay/play/failures/cases.ts';
import { stagedIn } from '../../../simulation/replay/play/failures/course.ts';
import { playFailure, settingOf } from '../../../simulation/replay/play/failures/play.ts';
import { worldFor } from '../../../simulation/replay/play/failures/stage.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { SAMPLE_NAMES } from '../../../testing/picture/film-cases.ts';
import { IS_THOROUGH, sampleSize } from '../../../testing/sample-size.ts';
import { withBlockingStep, withFirstService } from '../model/changes.ts';
import { cardOf, isSameOutcome } from '../model/consequences.ts';
import { actionsOf, endingOf } from '../model/ending.ts';
import { newTabletop, type Decisions, type RoomQuestion, type TabletopStep } from '../model/tabletop.ts';
import { ATTACK, FIRE, WHOLESALER } from '../testing/wholesaler.ts';
import { RoomPlays } from './plays.ts';
import { obstacleIn, stepOf } from './steps.ts';
import { createTabletopTasks } from './tasks.ts';

/** Returns every step, up to the ending. */
const lead = (
  plays: RoomPlays,
  choose: (question: RoomQuestion) => string,
  durations: Decisions['durations'] = {},
) => {
  const steps = [stepOf(plays, { answers: {}, durations })];
  for (let answers = {}, [{ question }] = steps; question; { question } = steps.at(-1)!) {
    answers = { ...answers, [question.id]: choose(question) };
    steps.push(stepOf(plays, { answers, durations }));
  }
  return steps;
};

const preferring =
  (...ids: string[]) =>
  ({ answers }: RoomQuestion) =>
    (answers.find(({ id }) => ids.includes(id)) ?? answers[0]).id;

/** Plays what the stage shows, and returns when each service was down until then. */
const shownUntil = ({ story: { scenario } }: TabletopStep, until: number) => {
  const engine = createEngine(scenario);
  for (const action of scenario.orders.filter(({ at }) => at < until)) {
    engine.runUntil(action.at);
    expect([action.do, runTimedAction(engine, action).ok]).toEqual([action.do, true]);
  }
  engine.runUntil(until);
  const { stretches } = runToCompletion(pastIntervals(engine.world, 0, until, { contention: false }));
  return stretches.filter(stopsUsers);
};

const downAt = (step: TabletopStep, at: number): string[] =>
  [...new Set(shownUntil(step, at).flatMap(({ service, to }) => (to >= at ? service : [])))].sort();

const runbookOf = (setup: Scenario, strike: RunbookStrike) => {
  const setting = settingOf(worldFor(setup, strike.failure), setup);
  return cellsOfPlay(setting.rows, playFailure(setting, stagedIn(setting.world, strike)));
};

const COMPANIES: [string, () => Scenario][] = [
  ['the wholesaler with a cloud backup', () => WHOLESALER],
  ...(IS_THOROUGH ? SAMPLE_NAMES : ['clinic']).map((name): [string, () => Scenario] => [
    name,
    () => productDatacenter(name),
  ]),
  ...Array.from({ length: sampleSize(2, 40) }, (_, i): [string, () => Scenario] => [
    `company tabletop ${i}`,
    () => randomCompany(`tabletop ${i}`),
  ]),
];

describe.each(COMPANIES)('given %s', (name, setupOf) => {
  it.each(['ransomware', 'site', 'array'] as const)(
    'when a room answers at random after %s, then the past stays, and each card comes true',
    (failure) => {
      const setup = setupOf();
      const dice = diceOf(`${name} ${failure}`);
      const cases = runbookCasesIn(worldFor(setup, failure), failure);
      // Without machines, no storage is in use that could be destroyed.
      const strike = cases.length > 0 ? dice.pick(cases).strike : ATTACK;
      const plays = new RoomPlays(setup, strike);
      const obstacle = obstacleIn(plays);
      expect(obstacle ?? 'none').toMatch(/^none$|in Setup|another runbook/);
      if (obstacle !== null) return;

      const planned = lead(plays, preferring()).at(-1)!;
      expect(planned.ours.cells).toEqual(runbookOf(setup, strike));

      const steps = lead(plays, ({ answers }) => dice.pick(answers).id);
      const last = steps.at(-1)!;
      expect(last.past.map(({ atMs }) => atMs)).toEqual(
        last.past.map(({ atMs }) => atMs).sort((a, b) => a - b),
      );
      for (const [i, { id, atMs, chosen }] of last.past.entries()) {
        const at = last.failsAt + atMs;
        expect(steps[i].question).toMatchObject({ id, atMs });
        expect(steps[i + 1].ours).toEqual(chosen.outcome);
        expect(steps[i + 1].ours).toEqual(chosen.inputs ? chosen.outcome : steps[i].ours);
        expect([id, downAt(last, at)]).toEqual([id, downAt(steps[i], at)]);
      }
      // The stage ends when the last service is back.
      const stops = shownUntil(last, last.story.beats[0].to);
      for (const { service, downtimeMs } of last.ours.cells.filter(
        (it) => it.downtimeMs && it.service !== plays.setting.rest,
      ))
        expect(stops.filter((it) => it.service === service).map(({ to }) => to - last.failsAt)).toContain(
          downtimeMs,
        );
      expect(JSON.stringify(endingOf(last, 72), (_, it) => (it?.outcome ? it.id : it))).not.toMatch(
        /NaN|Infinity|undefined/,
      );
    },
  );
});

describe('given ransomware at the wholesaler', () => {
  const plays = new RoomPlays(WHOLESALER, ATTACK);
  const steps = lead(
    plays,
    preferring('askManager', 'copyDisks', 'contained', 'yes', 'beforeBreakIn', 'first Files'),
  );
  const last = steps.at(-1)!;
  const deadlineHours = 72;
  const ending = endingOf(last, deadlineHours);
  const cardsAt = (i: number) => steps[i].question!.answers.map((it) => cardOf(it, steps[i].question!, '$'));

  it('then it has seven scenes, and a cautious answer says what is not simulated', () => {
    expect(last.past.map(({ title }) => title).join()).toBe(
      'Alarm,Evidence,Regulator,Press,Ransom,Backup,Order',
    );
    expect(cardsAt(0)[1]).toEqual({
      lines: ['Every service 3 h later'],
      price: 'Costs $1,780 more',
      unseen: 'Not simulated: a needless shutdown avoided',
    });
    expect(cardsAt(5)[1].lines).toEqual(['Every service loses 5 days more work']);
    expect(cardsAt(6)[2].lines).toEqual(['Files 14 h sooner', 'Picking and Order entry 25 h later']);
  });

  it('then the extra costs add up to the difference, and the dearest decision is first', () => {
    const extras = ending.decisions.map(({ extraCost }) => Number(extraCost.replaceAll(/\D/g, '')));
    expect(extras).toEqual([4_820, 0, 3_154, 1_780]);
    expect(ending.costs).toEqual({ ours: '$187,749', planned: '$177,995' });
    expect(ending.decisions[1].extraCost).toBe('Not priced');
  });

  it('then a report after 3 h, 8 h and 67 h of containment is 6 h too late for 72 h, and in time for 80 h', () => {
    expect(ending.recorded.map(({ text }) => text)).toEqual(['Told 6 h too late', 'Told the facts', 'Paid']);
    expect(endingOf(last, 80).recorded[0]).toMatchObject({
      text: 'Told within 80 h',
      isLate: false,
    });
  });

  it('then a ransom, an untested answer and a late report become actions', () => {
    const tabletop = newTabletop({ name: '', strike: ATTACK, isSample: true, heldAt: '' });
    expect(actionsOf(last, tabletop).map(({ id }) => id)).toEqual(['yes', 'beforeBreakIn', 'late']);
  });

  it.each(['askManager', 'copyDisks', 'first Files'])(
    'when %s is kept, then the runbook has the result of the room',
    (id) => {
      const { ours, past } = lead(plays, preferring(id)).at(-1)!;
      const keeps = past.find(({ chosen }) => chosen.id === id)!.chosen.keeps!;
      const kept =
        'first' in keeps
          ? withFirstService(WHOLESALER, keeps.first)
          : { ...WHOLESALER, runbook: withBlockingStep(WHOLESALER.runbook, keeps, 'ransomware') };
      const cells = runbookOf(kept, ATTACK);
      expect(
        isSameOutcome(
          { ...ours, cells: ours.cells.map(({ service }) => cells.find((it) => it.service === service)!) },
          ours,
        ),
      ).toBe(true);
    },
  );

  it('then the older copy loses what the runbook says', () => {
    const { services } = plays.with({}).play;
    expect(last.ours.cells.slice(0, 3).map(({ lostWorkMs }) => lostWorkMs)).toEqual(
      services.slice(0, 3).map((it) => it.earlierLostMs),
    );
  });

  it('then nothing is reinstalled while the disks are copied', () => {
    expect(steps[2].story.scenario.orders.map((it) => it.do)).toEqual(['injectFault']);
  });

  it('when the facilitator overwrites a duration, then the answer waits that long', () => {
    const { question } = stepOf(plays, { answers: {}, durations: { askManager: 90 * MINUTE } });
    expect([question!.answers[1].label, cardOf(question!.answers[1], question!, '$').lines]).toEqual([
      'When a manager agrees, 1.5 h',
      ['Every service 1.5 h later'],
    ]);
  });
});

it('given backups that are all newer than the break-in, when the room trusts none, then there is no way back and no amount', () => {
  const setup = { ...WHOLESALER, money: { perHour: {}, ...WHOLESALER.money, breakInDays: 200 } };
  const { headline, costs, decisions } = endingOf(
    lead(new RoomPlays(setup, ATTACK), preferring('beforeBreakIn')).at(-1)!,
    72,
  );
  expect([headline, costs.ours, decisions[0].extraCost]).toEqual([
    expect.stringMatching(/do not come back after our decisions/),
    null,
    'Not priced',
  ]);
});

it('given a fire with replicas, then its cost is complete, and each answer moves what waits for it', () => {
  const plays = new RoomPlays(WHOLESALER, FIRE);
  const backAfter = (id: string) =>
    lead(plays, preferring(id))
      .at(-1)!
      .ours.cells.map(({ downtimeMs }) => downtimeMs!);
  const planned = backAfter('runbook');
  const gained = (id: string, unit: number) =>
    backAfter(id).map((ms, i) => Math.round((ms - planned[i]) / unit) || 0);
  expect(plays.with({}).outcome.cost).toMatchObject({ isComplete: true });
  expect([gained('checkReplicas', HOUR), gained('insurerAgrees', DAY), gained('rent', DAY)]).toEqual([
    [2, 0, 0, 0],
    [0, 2, 2, 2],
    [0, -5, -5, -5],
  ]);
  expect(backAfter('skipReplicas')[0]).toBeGreaterThan(10 * DAY);
});

it('given a company without a way back, then Lost work takes the place of Backup, and nothing has a price', () => {
  const last = lead(new RoomPlays(productDatacenter('wholesaler'), ATTACK), preferring('askManager')).at(-1)!;
  expect(last.past.map(({ title }) => title).join()).toBe('Alarm,Regulator,Press,Ransom,Lost work');
  expect(endingOf(last, 72)).toMatchObject({
    costs: { ours: null, planned: null },
    headline: expect.stringMatching(/even with the runbook/),
  });
});

it('given a company without services, then it gets those that Setup proposes', () => {
  const last = lead(
    new RoomPlays({ ...WHOLESALER, services: undefined }, ATTACK),
    ({ answers }) => answers.at(-1)!.id,
  ).at(-1)!;
  expect(last.past.map(({ id }) => id)).toContain('order');
  expect(last.ours.cost!.amount).toBeGreaterThan(last.planned.cost!.amount);
});

it('given an import, or no machine that runs, then a sentence says what to enter', async () => {
  const tasks = createTabletopTasks();
  const stepIn = (setup: Scenario, key: string) =>
    tasks.step({ key, file: tasks.fileOf(setup), strike: ATTACK, answers: {}, durations: {} });
  const { scenario: imported } = await designOf([sheetOf(machineRows(6, 2)), sheetOf(hostRows(2))]);
  expect(stepIn(imported, 'import')).toEqual({
    obstacle: expect.stringContaining('Enter the backup stores in Setup'),
  });
  const vms = WHOLESALER.vms.map((vm) => ({ ...vm, state: 'off' as const }));
  expect(obstacleIn(new RoomPlays({ ...WHOLESALER, vms }, ATTACK))).toContain('Enter your machines in Setup');
});
