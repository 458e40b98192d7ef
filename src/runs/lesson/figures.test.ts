/** What the texts of the lessons claim, beyond the conditions of their steps. */
import { expect, it } from 'vitest';
import { eventsOf } from '../../domain/facts.ts';
import type { LessonId } from '../../domain/learn/course.ts';
import { LESSONS } from '../../domain/learn/lessons/all.ts';
import type { Ratings } from '../../domain/load/placement.ts';
import { countVotes } from '../../domain/clusters/quorum.ts';
import { HOUR, MINUTE, SECOND } from '../../domain/units.ts';
import { named } from '../../engine/checks/names.ts';
import { answer } from '../../engine/answers/queries.ts';
import { validate } from '../../engine/manage/validation/report.ts';
import type { Condition } from '../../domain/runs/condition.ts';
import { unmet } from '../conditions/unmet.ts';
import { playHalf } from './follow.ts';
import { datacenterOf, Learner } from './testing/learner.ts';

const GB = 1_024;

/** Fails if the lesson no longer says this, so that a claim cannot be changed without its test. */
const says = (id: LessonId, ...claims: string[]) => {
  for (const claim of claims) expect(JSON.stringify(LESSONS[id])).toContain(claim);
};
const untrue = ({ run }: Learner, ...conditions: Condition[]) =>
  conditions.flatMap((one) => unmet(run.engine.world, run.tally, one));
const hasQuorum = (...count: Parameters<typeof countVotes>) => {
  const { votes, need } = countVotes(...count);
  return votes >= need;
};
const total = (amounts: readonly number[]) => amounts.reduce((sum, amount) => sum + amount, 0);

it('lesson 1: the cluster needs seconds, Windows more than half of the time, and Server Core is faster', () => {
  const id = 'what-a-failover-costs';
  says(id, 'runs four virtual machines', 'within seconds', 'More than half of the time', 'Server Core');
  expect(untrue(new Learner(id), { host: 'HVNODE02', machines: 4 })).toEqual([]);
  const phasesIn = (learner: Learner) => learner.solve().next().outages[0].phases;
  const phases = phasesIn(new Learner(id));
  const [detection, disk, boot] = phases;
  expect(phases.map(({ label }) => label)).toEqual(['Detection', 'Disk', 'Boot', 'App']);
  expect(detection.ms + disk.ms).toBeLessThan(15 * SECOND);
  expect(boot.ms).toBeGreaterThan(total(phases.map(({ ms }) => ms)) / 2);

  const start = datacenterOf(id);
  const core = { ...start, vms: start.vms.map((vm) => ({ ...vm, guest: 'windows-2008-core' as const })) };
  expect(
    untrue(new Learner(id, core).solve().wait(5 * MINUTE), {
      vm: 'VM-SQL01',
      available: true,
      outage: '<=80s',
    }),
  ).toEqual([]);
});

it('lesson 2: the twins have 4 GB, and a live migration pauses for about a second', () => {
  const id = 'quick-and-live-migration';
  says(id, '4 GB of memory', 'about a second');
  const twins = datacenterOf(id).vms.filter(({ name }) => name.endsWith('-SQL'));
  expect(twins.map(({ ramMB }) => ramMB)).toEqual([4 * GB, 4 * GB]);
  const learner = new Learner(id);
  learner.solve().next();
  expect(learner.solve().next().text).toContain('waited for only 1 s');
});

it('lesson 3: both halves stop within seconds, and if they had continued, each would run every machine', () => {
  const id = 'why-quorum';
  says(id, 'Within seconds', 'Every machine runs twice', 'Of four votes, three are needed');
  expect(new Learner(id).solve().next().at).toBeLessThan(10 * SECOND);
  const start = datacenterOf(id);
  const [a, b] = LESSONS[id].whatIf!.halves.map((half) => playHalf(start, half).running);
  for (const half of [a, b]) expect(half.map(({ vm }) => vm)).toEqual(start.vms.map(({ name }) => name));
  expect(a.map(({ isCopy }) => isCopy)).toEqual(start.vms.map(({ on }) => on >= 'HVNODE03'));
  expect(b.map(({ isCopy }) => isCopy)).toEqual(a.map(({ isCopy }) => !isCopy));
  expect([
    countVotes('NM', 4, 2, false).need,
    hasQuorum('NM', 5, 3, false),
    hasQuorum('NM', 5, 2, false),
  ]).toEqual([3, true, false]);
});

it('lessons 4 and 10: the votes in the answers are those that the cluster counts', () => {
  says('the-witness', 'It still needs three', 'One, as before');
  expect(countVotes('NDM', 4, 4, true)).toMatchObject({ votes: 5, need: 3 });
  expect([hasQuorum('NDM', 3, 2, true), hasQuorum('NDM', 3, 1, true)]).toEqual([true, false]);
  says('how-many-nodes-may-fail', 'Two nodes and the witness have enough votes');
  expect(hasQuorum('NDM', 4, 2, true)).toBe(true);
});

it.each([
  [14 * MINUTE, 'HVNODE03'],
  [16 * MINUTE, 'HVNODE02'],
])('lesson 5: after a second crash %i ms later, VM-SQL01 runs on %s', (wait, on) => {
  says('one-disk-one-owner', 'within 15 minutes');
  expect(
    untrue(
      new Learner('one-disk-one-owner')
        .solve()
        .wait(wait)
        .solve()
        .wait(5 * MINUTE),
      { vm: 'VM-SQL01', on },
    ),
  ).toEqual([]);
});

it('lesson 6: the path switches after 15 s, and the loss of the last one restarts the machines elsewhere', () => {
  says('two-of-everything', 'paused for 15 s', 'restart on other nodes');
  const learner = new Learner('two-of-everything');
  learner.solve().next();
  const from = learner.wait(4_321).history.now;
  expect(learner.solve().next().at - from).toBe(15 * SECOND);
  const last = new Learner('two-of-everything').act({
    do: 'injectFault',
    fault: 'hostStorageLoss',
    host: 'HVNODE02',
  });
  expect(
    untrue(
      last.wait(10 * MINUTE),
      { host: 'HVNODE02', machines: 0 },
      { vm: 'VM-SQL01', available: true, coldBoot: true },
    ),
  ).toEqual([]);
});

it('lesson 7: the node has four machines, keeps its vote, and is still paused after a restart', () => {
  says(
    'maintenance-and-patching',
    'runs four virtual machines',
    'keeps its vote',
    'still paused after a restart',
  );
  const learner = new Learner('maintenance-and-patching');
  expect(untrue(learner, { host: 'HVNODE03', machines: 4 })).toEqual([]);
  learner
    .solve()
    .wait(5 * MINUTE)
    .act({ do: 'restartHost', host: 'HVNODE03' })
    .wait(15 * MINUTE);
  expect(
    untrue(learner, { host: 'HVNODE03', restarted: 1, node: 'Paused' }, { cluster: 'HVCLUSTER01', votes: 5 }),
  ).toEqual([]);
});

it('lesson 8: each node logs event 1092 once a minute, and a running cluster fails over without a domain controller', () => {
  const id = 'domain-controllers';
  says(id, 'once a minute', 'event 1092', 'can still fail over');
  const { facts } = new Learner(id).solve().wait(10 * MINUTE).run;
  const logged = facts.filter(
    (fact) => fact.ids.node === 'node:1' && eventsOf(fact).some((event) => event.id === 1092),
  );
  expect(new Set(logged.slice(1).map(({ at }, index) => at - logged[index].at))).toEqual(new Set([MINUTE]));

  const running = new Learner(id, { ...datacenterOf(id), orders: [] });
  running.act({ do: 'injectFault', fault: 'dcDown', server: 'VM-DC01' }).wait(MINUTE);
  running.act({ do: 'injectFault', fault: 'nodePowerLoss', host: 'HVNODE02' }).wait(5 * MINUTE);
  expect(untrue(running, { vm: 'VM-SQL01', state: 'Running', on: 'HVNODE01' })).toEqual([]);
});

it('lesson 9: the partner of a hung guest takes over, and the hosts do nothing', () => {
  says('guest-clusters', 'Hosts with Windows Server 2008 do nothing. The partner takes over.');
  const learner = new Learner('guest-clusters').act({
    do: 'injectFault',
    fault: 'guestHang',
    vm: 'VM-SQL01',
  });
  expect(
    untrue(
      learner.wait(10 * MINUTE),
      { guestCluster: 'SQLCLUSTER01', application: 'online', active: 'VM-SQL02' },
      { vm: 'VM-SQL01', available: false, on: 'HVNODE01' },
    ),
  ).toEqual([]);
});

it('lesson 10: every host has more than 10 GB to spare, but none has the 16 GB of VM-SQL01', () => {
  const id = 'how-many-nodes-may-fail';
  says(id, 'Three hosts with 32 GB each run eight', 'more than 10 GB to spare', 'needs 16 GB');
  const { hosts, vms } = datacenterOf(id);
  expect([hosts.map(({ ramMB }) => ramMB / GB), vms.length]).toEqual([[32, 32, 32], 8]);
  expect(vms.find(({ name }) => name === 'VM-SQL01')!.ramMB).toBe(16 * GB);
  for (const host of hosts) {
    const usedMB = total(vms.filter(({ on }) => on === host.name).map(({ ramMB }) => ramMB));
    expect(host.ramMB - usedMB).toSatisfy((spareMB: number) => spareMB > 10 * GB && spareMB < 16 * GB);
  }
  const { world } = new Learner(id).run.engine;
  const test = validate(world, 'cluster:1')!.tests.find(
    ({ name }) => name === 'Room for the loss of a node',
  )!;
  expect(test.findings.map(({ text }) => text).join()).toContain('VM-SQL01');
  expect(
    untrue(new Learner(id).act({ do: 'injectFault', fault: 'nodePowerLoss', host: 'HVNODE03' }).wait(HOUR), {
      vm: 'VM-SQL01',
      available: false,
    }),
  ).toEqual([]);
});

it.each([0, 3 * HOUR, 14 * HOUR])(
  'lesson 11, after %i ms: HVNODE03 has the most stars, and HVNODE02 none',
  (wait) => {
    const id = 'a-new-virtual-machine';
    says(id, '2 GB of memory', 'HVNODE01 has the most free memory');
    const { engine } = new Learner(id).wait(wait).run;
    const planned = { ramMB: 2 * GB, vcpus: 1, diskMB: 20 * GB, highlyAvailable: true };
    const { items } = answer(engine, 'ratings', { planned }) as Ratings;
    const [busy, full, best] = ['HVNODE01', 'HVNODE02', 'HVNODE03'].map(
      (name) => items.find(({ host }) => host === named(engine.world, 'hosts', name)!.id)!.stars,
    );
    expect(full).toBe(0);
    expect(best).toBeGreaterThan(busy);
  },
);

it('lesson 12: validation fails because of HVNODE03 alone', () => {
  says('building-a-cluster', 'one host fails it');
  const { engine } = new Learner('building-a-cluster').wait(SECOND).run;
  const proposalFor = (...nodes: `host:${number}`[]) => answer(engine, 'clusterProposal', { nodes });
  expect(proposalFor('host:1', 'host:2', 'host:3')).toMatchObject({ validation: { result: 'Failed' } });
  expect(proposalFor('host:1', 'host:2')).toMatchObject({
    validation: { result: expect.not.stringMatching('Failed') },
  });
});
