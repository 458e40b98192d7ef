import { describe, expect, it } from 'vitest';
import type { SimEventName } from '../../simulation/domain/events.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import { allEvents } from '../../simulation/engine/kernel/history.ts';
import { scenarioIn } from '../../testing/random-runs/case-file.ts';
import { replayPlansOf } from '../../simulation/what-if/history.ts';
import { Replay, type ReplayPlan } from '../../simulation/what-if/replay.ts';
import { finished } from '../../simulation/what-if/testing/histories.ts';
import { FAILURE_QUESTIONS, questionFile, QUESTIONS } from './questions.ts';
import { laterVersions } from '../../simulation/domain/versions/rolling-upgrade.ts';

const outcomeOf = (plan: ReplayPlan, until: number) => {
  const { world, outages, refused } = finished(new Replay(plan).run(until));
  expect(refused).toEqual([]);
  const named = outages.map((outage) => ({ ...outage, name: world.vms[outage.vm].name }));
  const names = (some: typeof named) => [...new Set(some.map(({ name }) => name))].toSorted().join(' ');
  const events = (kind: SimEventName) => allEvents(world.history).filter((event) => event.kind === kind);
  return {
    events,
    outages: named,
    hit: names(named),
    down: names(named.filter(({ to }) => to === null)),
    restarted: names(named.filter(({ to, memory }) => to !== null && memory === 'lost')),
    hostsOn: Object.values(world.hosts).filter(({ power }) => power.kind === 'on').length,
    votes: (kind: SimEventName) => events(kind).map(({ data }) => `${data!.votes} of ${data!.total}`),
    seconds: (vm: string) =>
      named.filter(({ name }) => name === vm).reduce((sum, { from, to }) => sum + (to ?? until) - from, 0) /
      SECOND,
  };
};
type Outcome = ReturnType<typeof outcomeOf>;

const ALL = 'DC01 FILE01 SQL01 WEB01';
const ON_NODE2 = 'FILE01 WEB01';

const CLAIMS: Record<(typeof FAILURE_QUESTIONS)[number]['id'], (asked: Outcome, changed: Outcome) => void> = {
  'no-witness': (asked, changed) => {
    expect([asked.down, asked.votes('quorumLost')]).toEqual([ALL, ['1 of 2']]);
    expect([changed.hit, changed.votes('quorumKept')]).toEqual([ON_NODE2, ['2 of 3']]);
  },
  'switch-failed': (asked, changed) => {
    expect([asked.down, asked.hostsOn, changed.hit]).toEqual([ALL, 2, '']);
    expect(asked.events('serviceStopped')).toHaveLength(2);
  },
  'how-many-hosts': (asked, changed) => {
    expect([asked.restarted, asked.down, asked.votes('quorumLost')]).toEqual(['FILE01', ALL, ['2 of 4']]);
    expect(changed.votes('quorumKept')).toEqual(['4 of 5', '3 of 5']);
  },
  'two-at-once': (asked, changed) => {
    expect([asked.down, asked.votes('quorumLost')]).toEqual([ALL, ['1 of 3']]);
    expect(changed.votes('quorumKept')).toEqual(['3 of 5']);
  },
  'failover-time': (asked, changed) => {
    expect([asked.restarted, changed.restarted]).toEqual([ON_NODE2, ON_NODE2]);
    expect(asked.events('nodeRemoved')[0].at).toBeLessThan(11 * SECOND);
    const bootSeconds = (asked.events('guestBooted')[0].at - asked.events('vmStarted')[1].at) / SECOND;
    for (const vm of ON_NODE2.split(' ')) {
      expect(asked.seconds(vm)).toBeGreaterThan(60);
      expect(asked.seconds(vm)).toBeLessThan(Math.min(120, 2 * bootSeconds));
      expect(changed.seconds(vm)).toBeLessThan(asked.seconds(vm));
    }
  },
  'quick-migration': (asked, changed) => {
    expect(asked).toMatchObject({ hit: 'SQL01', down: '', restarted: '' });
    expect(asked.seconds('SQL01')).toBeGreaterThan(30);
    expect(changed.events('liveMigrationCompleted')).toHaveLength(1);
    expect(changed.seconds('SQL01')).toBeLessThan(10);
  },
  'not-enough-memory': (asked, changed) => {
    expect([asked.down, asked.restarted, changed.restarted]).toEqual(['SQL01', 'DC01', 'DC01 SQL01']);
    expect(asked.events('vmStartFailed')).not.toEqual([]);
  },
  'not-highly-available': (asked, changed) => {
    expect([asked.down, asked.restarted, changed.restarted]).toEqual(['FILE01', 'WEB01', ON_NODE2]);
  },
  'guest-hangs': (asked, changed) => {
    expect([asked.down, asked.events('resourceFailed'), changed.restarted]).toEqual(['FILE01', [], 'FILE01']);
    expect(changed.events('guestSilent')).toMatchObject([{ at: 61 * SECOND }]);
  },
  'shared-lun': (asked, changed) => {
    expect([asked.hit, asked.down, asked.restarted, changed.hit]).toEqual([ON_NODE2, '', '', 'WEB01']);
  },
  'four-minutes': (asked, changed) => {
    expect([asked.restarted, changed.restarted]).toEqual([ON_NODE2, ON_NODE2]);
    expect(asked.events('isolationEnded')[0].at - asked.events('nodeIsolated')[0].at).toBe(240 * SECOND);
    expect(asked.seconds('FILE01') - changed.seconds('FILE01')).toBeCloseTo(230, 0);
  },
  'storage-timeout': (asked, changed) => {
    expect([asked.restarted, changed.hit, changed.restarted]).toEqual([ALL, ALL, '']);
    expect(asked.events('vmStorageTimedOut')).toHaveLength(4);
  },
  'power-is-back': (asked, changed) => {
    expect([asked.down, asked.hostsOn, asked.events('clusterFormed'), changed.restarted]).toEqual([
      ALL,
      2,
      [],
      ALL,
    ]);
  },
};

describe.each(FAILURE_QUESTIONS)('$title', (question) => {
  it('given its datacenter, when it runs without and with the change, then the answer is true', () => {
    const scenario = scenarioIn(questionFile(question));
    const plans = replayPlansOf({ scenario, actions: [], at: 0, shown: '' });
    const asked = outcomeOf(plans.original, scenario.untilMs);
    const plan = plans.changed(question.change);
    if ('reason' in plan) throw new Error(plan.reason);
    const changed = outcomeOf(plan, scenario.untilMs);
    expect(scenario.orders[0].at).toBe(SECOND);
    const stalls = asked.events('volumeWaits').map(({ at }) => at);
    expect(Math.min(...asked.outages.map(({ from }) => from), ...stalls)).toBeLessThanOrEqual(2 * SECOND);
    expect(changed.down).toBe('');
    CLAIMS[question.id](asked, changed);
  });
});

it('given the question about an upgrade, then its round ends on 2019 without a restart, and two more remain', () => {
  const scenario = scenarioIn(questionFile(QUESTIONS.find(({ id }) => id === 'straight-to-2025')!));
  const { events, restarted, down } = outcomeOf(
    replayPlansOf({ scenario, actions: [], at: 0, shown: '' }).original,
    scenario.untilMs,
  );
  expect([events('clusterUpgraded')[0].data!.os, restarted, down]).toEqual(['Windows Server 2019', '', '']);
  expect(laterVersions('2016')).toEqual(['2019', '2022', '2025']);
});
