/** Cost's figure for a destroyed site is what happens when the console breaks that site and follows its plan. */
import { expect, it } from 'vitest';
import { noteText, outcomeTimeText } from '../../plan/options/model/cell-text.ts';
import { judgeOutcome } from '../../plan/options/model/judge.ts';
import { NO_WAY_BACK } from '../../plan/options/model/table.ts';
import { outcomeOf } from '../../plan/options/worker/search.ts';
import { DesignComparison } from '../../plan/options/worker/table.ts';
import { caseCellText, downReasonsText } from '../../plan/risks/model/text.ts';
import { savedAtStart } from '../../plan/risks/worker/job.ts';
import { openForCases } from '../../plan/risks/worker/open.ts';
import { findRemedy } from '../../plan/risks/worker/remedy.ts';
import { singleCases } from '../../plan/risks/worker/single-cases.ts';
import type { Fault } from '../../simulation/domain/faults.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { MAX_TARGET_MINUTES, PRESETS } from '../../simulation/domain/targets/targets.ts';
import { DAY, HOUR, type SimMs } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { machineOutages } from '../../simulation/engine/business/figures/losses.ts';
import { allEvents } from '../../simulation/engine/kernel/history.ts';
import { fork, restoreEngine } from '../../simulation/engine/engine.ts';
import { accepted } from '../../simulation/engine/testing/run.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { SAMPLE_NAMES } from '../picture/film-cases.ts';
import { StagedSetup } from '../../plan/risks/worker/staged-setup.ts';
import { runToCompletion } from '../../lib/slices.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';

const siteCellOf = (scenario: Scenario) =>
  outcomeOf({ ...DesignComparison.of({ saved: savedAtStart(scenario) })!.entryOf('yours'), kind: 'site' });

/** Returns the longest downtime, from the outages of the datacenter itself. Nobody waits for a further domain controller. */
const playedMs = (before: World, fault: Fault): SimMs => {
  const engine = fork(restoreEngine(before));
  const { world } = engine;
  const running = Object.values(world.vms).flatMap((vm) => (isServing(vm) ? vm.id : []));
  accepted(engine, 'injectFault', { fault });
  const { stages, backAt } = answer(engine, 'recoveryPlan', {});
  for (const { at, name, args } of stages.flatMap((it) => (it.isForProtection ? [] : it.steps))) {
    engine.runUntil(at);
    accepted(engine, name, args);
  }
  engine.runUntil(backAt + DAY);
  const promoted = allEvents(world.history).flatMap(({ kind, ids: { vm } }) =>
    kind === 'controllerPromoting' || (kind === 'vmInstalled' && world.vms[vm!].app === 'domain-controller')
      ? vm
      : [],
  );
  const ends = machineOutages(world).flatMap(({ vm, to }) =>
    running.includes(vm) && !promoted.includes(vm) ? (to ?? NO_WAY_BACK) : [],
  );
  return Math.max(before.now, ...ends) - before.now;
};

const firesIn = ({ sites = [] }: Scenario): Fault[] =>
  sites.length === 0
    ? [{ kind: 'datacenterDestroyed' }]
    : sites.map((_, i) => ({ kind: 'siteDestroyed', site: `site:${i + 1}` }));

const SAMPLES = SAMPLE_NAMES.filter((name) => productDatacenter(name).vms.length > 0);

it.each(SAMPLES)(
  'given %s, when a site is destroyed, then the plan takes as long as was played, and Cost has the slowest service',
  (name) => {
    const scenario = { ...productDatacenter(name), orders: [] };
    const staged = new StagedSetup(scenario);
    const plays = runToCompletion(staged.playCases('site'));
    const longest = (all: { downtimeMs: SimMs | null }[]) =>
      Math.max(0, ...all.map((it) => it.downtimeMs ?? NO_WAY_BACK));
    expect(plays.map(({ hit }) => longest(hit.filter(({ isSpare }) => !isSpare)))).toEqual(
      firesIn(scenario).map((fault) => playedMs(staged.day.world, fault)),
    );
    expect(siteCellOf(scenario).downtimeMs).toBe(longest(plays.flatMap(({ services }) => services)));
  },
);

it('given a fire that takes the only backup, then Cost has no time and no amount, and Risks begins with the lost work', () => {
  const cell = siteCellOf(productDatacenter('wholesaler'));
  expect([outcomeTimeText(cell), noteText(cell), cell.workingHours]).toEqual([
    'No way back',
    'loses all data',
    0,
  ]);
  expect(judgeOutcome(cell, { ...PRESETS.basic.targets, siteMinutes: MAX_TARGET_MINUTES }).status).toBe(
    'missed',
  );
  const { testbed } = openForCases(savedAtStart(productDatacenter('wholesaler')));
  const played = testbed.play(cell.shown!.failure);
  expect(caseCellText(played)).toContain('6 virtual machines have no way back');
  expect(played.reasons[0].vms).toContain('FILE');
  expect(downReasonsText(played.reasons)).not.toContain('similar reason');
});

it('given replicas of some machines, when the room burns or the array fails, then Risks advises no nodes and no first replica', () => {
  const { testbed, variants } = openForCases(savedAtStart(productDatacenter('wholesaler')));
  const losses = singleCases(testbed.world).cases.filter(({ kind }) => kind === 'site' || kind === 'array');
  const remedies = losses.flatMap((one) => {
    const { reasons } = testbed.play(one);
    return reasons.length > 0 ? findRemedy([{ one, excused: [] }], reasons, testbed, variants) : [];
  });
  expect(remedies).toHaveLength(2);
  expect(JSON.stringify(remedies)).not.toMatch(/oneMoreNode|More nodes|Replica can keep/);
});

it('given a file without a store, then a fire is unknown, whatever its target', () => {
  const cell = siteCellOf({ ...productDatacenter('cloud-witness'), backupStores: undefined });
  const statusWith = (siteMinutes: number) =>
    judgeOutcome(cell, { ...PRESETS.basic.targets, siteMinutes }).status;
  expect([outcomeTimeText(cell), noteText(cell)]).toEqual(['Unknown', 'backups not entered']);
  expect([statusWith(60), statusWith(MAX_TARGET_MINUTES)]).toEqual(['unknown', 'unknown']);
});

it.each([60, 20_160])(
  'given services that allow %d min, and a machine outside them without a backup, then Cost names its loss',
  (downtimeMinutes) => {
    const scenario = productDatacenter('wholesaler');
    const machines = scenario.vms.flatMap(({ name }) => (name === 'TEMP' ? [] : name));
    const cell = siteCellOf({
      ...scenario,
      backupStores: [{ name: 'Cloud', outside: true, machines }],
      services: scenario.services!.map((it) => ({ ...it, downtimeMinutes })),
    });
    const judged = judgeOutcome(cell, PRESETS.critical.targets);
    expect([judged.status, outcomeTimeText(judged), noteText(judged)]).toEqual([
      'missed',
      'No way back',
      'TEMP, loses all data',
    ]);
  },
);

it('given ransomware, then only a store that is not online gives a time, which includes the containment', () => {
  const attackWith = (protection: 'online' | 'immutable') =>
    siteCellOf({ ...productDatacenter('cloud-witness'), backupStores: [{ name: 'Vault', protection }] })
      .attack!;
  expect(attackWith('online').downtimeMs).toBe(NO_WAY_BACK);
  // It is noticed after 4 h, and contained after 72 h more.
  expect(attackWith('immutable').downtimeMs! / HOUR).toSatisfy((hours: number) => hours > 76 && hours < 120);
});
