/** The figure of Options for a destroyed site is what happens when the console breaks that site and follows its plan. */
import { expect, it } from 'vitest';
import { caseCellText, downReasonsText } from '../../plan/risks/model/text.ts';
import { savedAtStart } from '../../plan/risks/worker/job.ts';
import { openForCases } from '../../plan/risks/worker/open.ts';
import { findRemedy } from '../../plan/risks/worker/remedy.ts';
import { singleCases } from '../../plan/risks/worker/single-cases.ts';
import type { Fault } from '../../simulation/domain/faults.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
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
import type { FailureKind } from '../../simulation/domain/failures/strike.ts';
import type { Cell } from '../../simulation/domain/failures/outcome.ts';
import { rowCellOf, optionResultOf } from '../../plan/options/model/row-cell.ts';
import type { ScenarioService } from '../../simulation/domain/services/settings.ts';
import { caseOf } from '../../plan/risks/worker/case-of.ts';
import { withPreset } from '../../plan/options/worker/testing/exports.ts';

const cellOfRow = (setup: Scenario, failure: FailureKind = 'site'): Cell =>
  rowCellOf(runToCompletion(new StagedSetup(setup).play(failure)));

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
    running.includes(vm) && !promoted.includes(vm) ? (to ?? Infinity) : [],
  );
  return Math.max(before.now, ...ends) - before.now;
};

const firesIn = ({ sites = [] }: Scenario): Fault[] =>
  sites.length === 0
    ? [{ kind: 'datacenterDestroyed' }]
    : sites.map((_, i) => ({ kind: 'siteDestroyed', site: `site:${i + 1}` }));

const withoutTargets = (service: ScenarioService): ScenarioService => ({
  ...service,
  downtimeMinutes: undefined,
  disasterMinutes: undefined,
  lostWorkMinutes: undefined,
});

const SAMPLES = SAMPLE_NAMES.filter((name) => productDatacenter(name).vms.length > 0);

it.each(SAMPLES)(
  'given %s, when a site is destroyed, then the plan takes as long as was played, and Options has the slowest service',
  (name) => {
    const scenario = { ...productDatacenter(name), orders: [] };
    const staged = new StagedSetup(scenario);
    const plays = runToCompletion(staged.playCases('site'));
    const longest = (all: { downtimeMs: SimMs | null }[]) =>
      Math.max(0, ...all.map((it) => it.downtimeMs ?? Infinity));
    expect(plays.map(({ hit }) => longest(hit.filter(({ isSpare }) => !isSpare)))).toEqual(
      firesIn(scenario).map((fault) => playedMs(staged.day.world, fault)),
    );
    expect(
      cellOfRow({ ...scenario, targets: undefined, services: scenario.services?.map(withoutTargets) })
        .downtimeMs ?? Infinity,
    ).toBe(longest(plays.flatMap(({ services }) => services)));
  },
);

it('given a fire that takes the only backup, then Options has no copy, and All failures begins with the lost work', () => {
  const cell = cellOfRow(productDatacenter('wholesaler'));
  const { testbed } = openForCases(savedAtStart(productDatacenter('wholesaler')));
  const played = testbed.play(caseOf(singleCases(testbed.world).cases, cell.strike)!);
  expect([cell.verdict, played.reasons[0].vms.includes('FILE')]).toEqual(['noCopy', true]);
  expect(caseCellText(played)).toContain('6 virtual machines have no way back');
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

it('given a file without a store, then a fire is unknown, and the doubt says what to enter', () => {
  const setup = { ...withPreset(productDatacenter('cloud-witness')), backupStores: undefined };
  const { cell, doubt } = optionResultOf(runToCompletion(new StagedSetup(setup).play('site')), setup);
  expect([cell.verdict, doubt]).toEqual([
    'unknown',
    'Enter the backup stores in Setup, or that there are none.',
  ]);
});

it('given a machine outside all services without a backup, then its loss is a miss of Other machines', () => {
  const scenario = productDatacenter('wholesaler');
  const machines = scenario.vms.flatMap(({ name }) => (name === 'TEMP' ? [] : name));
  const cell = cellOfRow({ ...scenario, backupStores: [{ name: 'Cloud', outside: true, machines }] });
  expect([cell.verdict, cell.service]).toEqual(['noCopy', 'Other machines']);
});

it('given ransomware, then only a store that is not online gives a time, which includes the containment', () => {
  const attackWith = (protection: 'online' | 'immutable') =>
    cellOfRow(
      { ...productDatacenter('cloud-witness'), backupStores: [{ name: 'Vault', protection }] },
      'ransomware',
    );
  expect(attackWith('online').verdict).toBe('noCopy');
  // It is noticed after 4 h, and contained after 72 h more.
  expect(attackWith('immutable').downtimeMs! / HOUR).toSatisfy((hours: number) => hours > 76 && hours < 120);
});
