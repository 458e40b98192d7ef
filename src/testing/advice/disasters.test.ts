/** Disasters with a second site, met as the Overview advises. */
import { expect, it } from 'vitest';
import type { Fault } from '../../simulation/domain/faults.ts';
import type { ArrayId } from '../../simulation/domain/ids.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { checkInvariants } from '../../simulation/engine/invariants.ts';
import { allEvents } from '../../simulation/engine/kernel/history.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { accepted, eventsOf } from '../../simulation/engine/testing/run.ts';
import { failoverArgs, replicaFailoverActions } from '../../simulation/domain/outages/failover-actions.ts';
import {
  fileOf,
  openDatacenter,
  type DatacenterName,
  type Opened,
} from '../../console/view-models/testing/datacenter.ts';
import { sampleSize } from '../sample-size.ts';
import { copyLossText } from '../../simulation/domain/array-replication/loss.ts';

const CUT: Fault = { kind: 'siteLinkLoss', siteLink: 'siteLink:1' };
const WITNESS_IN_A = { sites: [{ name: 'Site A', fileServers: ['FS1'] }, { name: 'Site B' }] };

const opened = (name: DatacenterName, change = {}) => {
  const { arrays } = fileOf(name) as { arrays: object[] };
  return openDatacenter(name, { ...change, arrays: arrays.map((it) => ({ ...it, raid: 'RAID-5' })) });
};

const machines = ({ engine }: Opened) => Object.values(engine.world.vms);
const downIn = (lab: Opened) => machines(lab).flatMap((vm) => (isServing(vm) ? [] : vm.name));
const planOf = ({ engine }: Opened) => answer(engine, 'recoveryPlan', {});

const destroy = (lab: Opened, array: ArrayId) => {
  lab.inject({ kind: 'diskFailure', array, rebuildMs: HOUR });
  lab.inject({ kind: 'secondDiskFailure', array });
};

const EVENTS = {
  cut: (lab) => lab.inject(CUT),
  force: (lab) => {
    lab.engine.order('failOverSite', { site: 'site:1', to: null, forced: true, updateDns: true });
    for (const { id: vm, replica } of machines(lab))
      if (replica) lab.engine.order('failOverVm', { vm, point: 0, start: true });
  },
  loseA: (lab) => lab.inject({ kind: 'siteLoss', site: 'site:1' }),
  loseB: (lab) => lab.inject({ kind: 'siteLoss', site: 'site:2' }),
  loseHostsOfA: (lab) => {
    for (const { id: host, site } of Object.values(lab.engine.world.hosts))
      if (site === 'site:1') lab.inject({ kind: 'nodePowerLoss', host });
  },
  turnOffA: (lab) => lab.inject({ kind: 'arrayDown', array: 'array:1' }),
  turnOffB: (lab) => lab.inject({ kind: 'arrayDown', array: 'array:2' }),
  destroyA: (lab) => destroy(lab, 'array:1'),
  destroyB: (lab) => destroy(lab, 'array:2'),
  repairFirst: ({ engine }) => {
    for (const { id: fault } of Object.values(engine.world.faults).slice(0, 1))
      engine.order('healFault', { fault });
  },
} satisfies Record<string, (lab: Opened) => unknown>;
type Event = keyof typeof EVENTS;

/** Twenty minutes pass after each event. */
const after = (lab: Opened, ...events: Event[]): Opened => {
  for (const event of events) {
    EVENTS[event](lab);
    lab.after(20 * MINUTE);
    expect(checkInvariants(lab.engine.world)).toEqual([]);
  }
  return lab;
};

const lostSince = ({ engine }: Opened, first: number) =>
  Math.max(
    0,
    ...allEvents(engine.world.history).map(({ id, data }) =>
      id < first ? 0 : Number(data?.workLostMs ?? 0),
    ),
  );

it.each([
  ['two-sites', 'loseA'],
  ['two-sites', 'loseHostsOfA'],
  ['four-in-two-sites', 'loseA'],
  ['four-in-two-sites', 'loseHostsOfA'],
] as const)(
  'given a split brain in %s, when %s, then Site B continues, and only the work of Site A since the cut is lost',
  (name, event) => {
    const lab = after(opened(name), 'cut', 'force');
    EVENTS[event](lab);
    lab.after(MINUTE);
    expect(downIn(lab)).toEqual([]);
    expect(lostSince(lab, 0)).toBe(40 * MINUTE);
    expect(lab.headline().detail).toBe('The split brain lost the work done in Site A.');
  },
);

it('given a site that came back into a split brain, when the other is lost, then it continues', () => {
  const lab = after(opened('two-sites', WITNESS_IN_A), 'loseA', 'cut', 'force', 'repairFirst', 'loseB');
  expect(downIn(lab)).toEqual([]);
  expect(lab.headline().detail).toBe('The split brain lost the work done in Site B.');
});

it('given a split brain, then the plan says what the repair of the link loses, and so does the headline afterward', () => {
  const lab = after(opened('two-sites'), 'cut', 'force');
  expect(planOf(lab).stages[0].risk).toMatch(/in Site B, and loses their 14 min/);
  expect(after(lab, 'repairFirst').headline().detail).toBe('The split brain lost the work done in Site B.');
});

it('given a destroyed array, then the plan begins with its copy, and without one the repair goes back to the backups', () => {
  const lab = after(opened('two-sites'), 'destroyA');
  expect(planOf(lab).stages[0].text).toBe('Fail over to Site B');
  after(lab, 'destroyB');
  accepted(lab.engine, 'healEverything', {});
  expect(eventsOf(lab.engine, 'backupRestored')).toHaveLength(16);
});

it('given a failover that was not resynchronized, when its array is destroyed, then the plan returns to the former source if that has its data', () => {
  const firstStep = (first: Event) =>
    planOf(after(opened('two-sites'), first, 'force', 'repairFirst', 'destroyB')).stages[0];
  expect(firstStep('loseA')).toMatchObject({
    text: 'Fail over to Site A',
    risk: expect.stringMatching(/loses 3\d min/),
  });
  expect(firstStep('destroyA').risk).toContain('from backup');
});

it('given replicas on a destroyed array, then its repair does not bring them back', () => {
  const { engine } = after(opened('replica'), 'destroyB');
  accepted(engine, 'healEverything', {});
  expect(engine.order('failOverVm', { vm: 'vm:1', point: 0 })).toMatchObject({
    because: 'replica-has-no-copy',
  });
});

it('given a backup that is newer than the replica, then the plan names it', () => {
  const lab = after(opened('replica'), 'cut');
  accepted(lab.engine, 'backUpVm', { vm: 'vm:2' });
  lab.after(HOUR);
  expect(
    planOf(after(lab, 'destroyA'))
      .stages.map(({ risk }) => risk)
      .join(),
  ).toContain('restoring SQL02 from backup loses 1 h');
});

it('given former primaries that are the only running copies, then nothing offers to turn them off', () => {
  const lab = after(opened('replica'), 'cut', 'force', 'loseB');
  expect(lab.troubles().map(({ remedy }) => remedy?.name)).not.toContain('turnOffReplica');
});

it('given a first copy that is interrupted beside whole replicas, then no age is claimed for it', () => {
  const lab = after(opened('replica'), 'loseA');
  const vm = 'vm:1';
  accepted(lab.engine, 'failOverVm', { vm, point: 0, start: true });
  after(lab, 'repairFirst');
  runPlan(lab);
  for (const name of ['markAsReplica', 'reverseVmReplication'] as const)
    accepted(lab.engine, name, { vm, start: true });
  expect(
    after(lab, 'loseB')
      .troubles()
      .map(({ name, text }) => `${name} ${text}`),
  ).toContain('The replica of SQL01 is not usable: nothing can be sent');
});

it('given a site that returns behind a cut link, then the Overview says what keeps it from a split brain', () => {
  const lab = after(opened('four-in-two-sites'), 'cut', 'loseA', 'force');
  accepted(lab.engine, 'healFault', { fault: 'fault:2' });
  lab.after(20 * MINUTE);
  expect(
    lab
      .troubles()
      .map(({ reason }) => reason)
      .join(),
  ).toContain('-PreventQuorum. The simulation assumes');
});

it('given a lost site whose copy is off, then no failover is advised', () => {
  expect(after(opened('four-in-two-sites'), 'turnOffB', 'loseA').explanations()).not.toContain(
    'Fail over to',
  );
});

const failOver = (lab: Opened): void => {
  const { failover, replicaFailover } = planOf(lab);
  const [way, first] = [failover ?? replicaFailover, lab.engine.world.nextFact];
  if (!way) return;
  if (failover) accepted(lab.engine, 'failOverSite', failoverArgs(failover));
  else
    for (const { name, args } of replicaFailoverActions(replicaFailover!)) accepted(lab.engine, name, args);
  lab.engine.runUntil(way.backAt + 2 * MINUTE);
  expect(way.back.filter((vm) => !isServing(lab.engine.world.vms[vm]))).toEqual([]);
  expect(lostSince(lab, first)).toBe(way.workLostMs);
};

/** Returns whether the plan had steps. */
const runPlan = (lab: Opened): boolean => {
  const { engine } = lab;
  const [{ stages, backAt, mendedAt }, first] = [planOf(lab), engine.world.nextFact];
  for (const { at, name, args } of stages.flatMap(({ steps }) => steps)) {
    engine.runUntil(at);
    accepted(engine, name, args);
  }
  engine.runUntil(Math.max(engine.world.now, backAt, mendedAt) + 10 * MINUTE);
  const workLostMs = lostSince(lab, first);
  if (workLostMs > 0)
    expect(stages.map(({ text, risk }) => risk ?? text).join()).toContain(copyLossText({ workLostMs }));
  expect(checkInvariants(engine.world)).toEqual([]);
  return stages.length > 0;
};

const disasters = Array.from({ length: sampleSize(6, 60) }, (_, i) => {
  const dice = diceOf(`disasters/${i}`);
  const opening = dice.pick<Event[]>([[], ['cut', 'force'], ['loseA', 'force']]);
  const events = Array.from({ length: 1 + dice.below(3) }, () => dice.pick(Object.keys(EVENTS) as Event[]));
  return [
    dice.pick(['two-sites', 'four-in-two-sites', 'replica'] as const),
    [...opening, ...events],
    dice.below(2) === 0,
  ] as const;
});

it.each(disasters)(
  'given %s after %j, when the advice is followed (failover first: %s), then all is back, at the stated loss',
  (name, events, failsOver) => {
    const lab = after(opened(name), ...events);
    if (failsOver) failOver(lab);
    for (let plans = 1; runPlan(lab); plans += 1) expect(plans).toBeLessThan(4);
    expect(downIn(lab)).toEqual([]);
    expect(lab.engine.world.faults).toEqual({});
    expect(
      machines(lab)
        .filter(({ lastHost }) => lab.engine.world.hosts[lastHost].site !== 'site:1')
        .map((vm) => vm.name),
    ).toEqual([]);
  },
);
