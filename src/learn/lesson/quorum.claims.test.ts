import { expect } from 'vitest';
import { windowsEventsOf } from '../../simulation/domain/events.ts';
import { LESSONS } from '../model/lessons/all.ts';
import { kill } from '../model/lessons/how-to.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { playHalf } from './progress.ts';
import { always, checkClaims, here, on, shown, stated } from './testing/claims.ts';
import type { Learner } from './testing/learner.ts';
import {
  ALL_AVAILABLE,
  DOWN,
  fault,
  LATER,
  NOBODY_NOTICED,
  UP,
  withNode,
  withoutWitness,
} from './testing/moves.ts';

const split = (...hosts: string[]) => fault('split', { hosts });
const votes = (count: number, spareVotes: number) => ({ ...UP, votes: count, spareVotes });
const inTurn = (learner: Learner, ...hosts: string[]) =>
  hosts.reduce((one, host) => one.act(kill(host)).wait(LATER), learner);
const weightsIn = async (learner: Learner) =>
  (await learner.type('(Get-ClusterNode).DynamicWeight -join ""')).trim();

/** A lesson whose cluster has three nodes and a witness. */
const THREE = 'two-of-everything';

checkClaims('why-quorum', [
  shown('One continues, and the other one stops.'),
  here(
    'The cluster had three votes, because it had taken that of HVNODE04 away to prevent a tie. Room A (HVNODE01 and HVNODE02) had two of them, and continued. Room B (HVNODE03 and HVNODE04) had one, and stopped.',
    async (begin) => expect(await weightsIn(begin())).toBe('1110'),
  ),
  here(
    [
      'Each room takes the other one for dead, and starts its machines. Every machine runs twice, and both copies write to the same disk.',
      'If each half continued, both would run the same virtual machines on the same disks, and damage them.',
    ],
    (begin) => {
      const { scenario } = begin().history;
      const [a, b] = LESSONS['why-quorum'].whatIf!.halves.map((half) => playHalf(scenario, half).running);
      const inRoom = (isA: boolean) =>
        scenario.vms.map(({ name, on: host }) => ({ vm: name, isCopy: host < 'HVNODE03' !== isA }));
      expect([a, b]).toEqual([inRoom(true), inRoom(false)]);
    },
  ),
  stated('reason', 'From inside, a broken cable and a dead room look the same: the other nodes are silent.'),
  always(
    [
      'So there is one rule, called quorum: a cluster runs only with more than half of its votes. Two parts can never both have that.',
      'Room A has three of five votes. The two nodes in room B stop, so nothing runs twice. That is more than half. Room B has two of five votes, and must stop.',
    ],
    (begin) =>
      begin(withNode('HVNODE05'))
        .sees(votes(5, 2))
        .act(split('HVNODE03', 'HVNODE04'))
        .wait(LATER)
        .sees(
          UP,
          ALL_AVAILABLE,
          { fact: 'quorumLost', count: 1 },
          { host: 'HVNODE03', machines: 0 },
          { host: 'HVNODE04', machines: 0 },
        ),
  ),
  on(
    ['2012R2', '2025'],
    'Since Windows Server 2012 R2, a cluster without a witness keeps the total odd by taking the vote of one node away. That settles a tie, but in advance: if room A loses power, the healthy room B stops, too.',
    (begin) =>
      begin()
        .sees(votes(3, 1))
        .act(kill('HVNODE01'), kill('HVNODE02'))
        .wait(LATER)
        .sees(DOWN, { all: true, unavailable: 4 }),
  ),
  on(
    ['2008'],
    'In 2008, every node has a vote, even while it is off. In Windows Server 2008, each room has two of four votes. Both stop, and four healthy hosts run nothing.',
    (begin) => {
      inTurn(begin().sees(votes(4, 1)), 'HVNODE04').sees(votes(3, 0));
      begin()
        .act(split('HVNODE03', 'HVNODE04'))
        .wait(MINUTE)
        .sees(DOWN, { all: true, hostsOn: 4, unavailable: 4 });
    },
  ),
]);

const witness = (model: 'NDM' | 'DO') =>
  ({ do: 'changeQuorum', cluster: 'HVCLUSTER01', model, lun: 'Spare' }) as const;
const witnessFails = fault('witnessDiskFail', { cluster: 'HVCLUSTER01' });

checkClaims('the-witness', [
  here(
    'Of two nodes, only HVNODE01 has a vote, so that there is no tie. If HVNODE01 fails, the healthy HVNODE02 stops, too.',
    async (begin) => {
      expect(await weightsIn(begin())).toBe('10');
      inTurn(begin(), 'HVNODE01').sees(DOWN, { all: true, unavailable: 4 });
    },
  ),
  always(
    'Give a third vote to something small that both nodes can reach. Any two of them are a majority.',
    (begin) => {
      for (const loss of [kill('HVNODE01'), kill('HVNODE02'), witnessFails])
        begin().act(witness('NDM')).wait(MINUTE).act(loss).wait(LATER).sees(UP, ALL_AVAILABLE);
    },
  ),
  stated('definition', 'A witness has a vote and no other work.'),
  always('If the nodes lose contact, only one side can claim it.', (begin) =>
    begin()
      .act(witness('NDM'))
      .wait(MINUTE)
      .act(split('HVNODE02'))
      .wait(LATER)
      .sees(UP, { fact: 'quorumLost', count: 1 }),
  ),
  stated(
    'advice',
    'Choose its kind by what the nodes share:',
    'One array, as here: a witness disk. Two sites, or no array: a file share somewhere else.',
    'Since 2012 R2, always configure a witness. Avoid No Majority: Disk Only.',
  ),
  on(['2016', '2025'], 'Since Windows Server 2016, also a cloud witness in Azure.', (begin) =>
    inTurn(
      begin().act({ do: 'changeQuorum', cluster: 'HVCLUSTER01', model: 'NCM' }).wait(MINUTE),
      'HVNODE01',
    ).sees(UP),
  ),
  on(
    ['2012R2', '2025'],
    [
      'The cluster counts its vote only when that makes the total odd. While three nodes are up, the witness has no vote.',
      'After one node has failed, the witness gets its vote. Either of the other two may then fail, too.',
    ],
    (begin) => {
      for (const host of ['HVNODE01', 'HVNODE02'])
        inTurn(inTurn(begin(undefined, THREE).sees(votes(3, 1)), 'HVNODE03').sees(votes(3, 1)), host).sees(
          UP,
        );
    },
  ),
  on(['2008'], 'In 2008, the vote always counts, so only an even number of nodes gains from it.', (begin) => {
    inTurn(begin(undefined, THREE).sees(votes(4, 1)), 'HVNODE03', 'HVNODE02').sees(DOWN);
    inTurn(begin(), 'HVNODE02').sees(DOWN);
  }),
  always('Everything stops when that one disk fails.', (begin) =>
    begin()
      .act(witness('DO'))
      .wait(MINUTE)
      .act(witnessFails)
      .wait(LATER)
      .sees(DOWN, { all: true, unavailable: 4 }),
  ),
  always('Three nodes keep running when their witness fails.', (begin) =>
    begin(undefined, THREE).act(witnessFails).wait(LATER).sees(UP, NOBODY_NOTICED),
  ),
]);

checkClaims('votes-that-adapt', [
  here(
    'A cluster with Windows Server 2022 has four nodes and a witness disk: five votes, of which three are needed.',
    (begin) => begin().sees(votes(5, 2)),
  ),
  shown('Its nodes fail one after another. Three. The last node keeps running.'),
  here(
    [
      'The cluster kept quorum, and then counted again. It has three votes now, and needs two.',
      'HVNODE04 went silent without warning, so it is Isolated for four minutes before its machine fails over.',
      'There are still three votes: two nodes, and the witness, which has its vote back.',
      'The total does not fall any further, so the last node depends on the witness.',
    ],
    async (begin) => {
      const learner = begin()
        .solve()
        .wait(4 * MINUTE)
        .sees(votes(3, 1), { host: 'HVNODE04', node: 'Isolated' });
      expect(await weightsIn(learner)).toBe('1110');
      expect(await weightsIn(inTurn(learner, 'HVNODE03').sees(votes(3, 1)))).toBe('1100');
      inTurn(learner, 'HVNODE02').sees(votes(2, 0)).act(witnessFails).wait(LATER).sees(DOWN);
    },
  ),
  on(['2008'], 'In Windows Server 2008, the total stays five.', (begin) =>
    inTurn(begin(), 'HVNODE04', 'HVNODE03').sees(votes(3, 0)),
  ),
  on(
    ['2012R2', '2025'],
    'Since Windows Server 2012, the nodes that keep quorum agree on a new total that includes only themselves. Since 2012 R2, the witness has a vote only when that makes the total odd.',
    (begin) =>
      inTurn(inTurn(begin().sees(votes(5, 2)), 'HVNODE04').sees(votes(3, 1)), 'HVNODE03').sees(votes(3, 1)),
  ),
  stated('definition', 'This is dynamic quorum.'),
  on(
    ['2012R2', '2025'],
    'Since 2012 R2, a node that is shut down passes its vote on. After you shut down all nodes in turn, start the last one first.',
    (begin) => {
      const start = (host: string) => {
        const learner = begin(withoutWitness, THREE);
        for (const next of ['HVNODE03', 'HVNODE02', 'HVNODE01'])
          learner.sees(UP).act({ do: 'shutDownHost', host: next }).wait(LATER);
        return learner.act({ do: 'startHost', host }).wait(LATER);
      };
      start('HVNODE03').sees(DOWN);
      start('HVNODE01').sees(UP);
    },
  ),
  on(
    ['2025'],
    'It is safe because only a majority of the old votes can change them. For the same reason, even Windows Server 2025 stops when most votes are lost at once: no majority is left to count again.',
    (begin) => begin().act(kill('HVNODE02'), kill('HVNODE03'), kill('HVNODE04')).wait(LATER).sees(DOWN),
  ),
  stated('pointer', 'In Hosts, the cluster shows the Assigned Vote and the Current Vote of each node.'),
  on(
    ['2022'],
    [
      'With three nodes, the witness has no vote. The last node has one of three, and cannot count again.',
      'The witness gets its vote only after the first loss has been survived. Only a majority can change the votes, and one of three is not a majority.',
    ],
    (begin) => {
      begin(undefined, THREE)
        .sees(votes(3, 1))
        .act(kill('HVNODE02'), kill('HVNODE03'))
        .wait(LATER)
        .sees(DOWN);
      inTurn(begin(undefined, THREE), 'HVNODE02', 'HVNODE03').sees(UP);
    },
  ),
]);

checkClaims('domain-controllers', [
  stated(
    'definition',
    'A domain controller checks the accounts of users and computers, and the nodes of a cluster have such accounts, too.',
  ),
  on(['2012R2', '2025'], 'Since 2012, a cluster starts without one.', (begin) =>
    begin().solve().wait(LATER).sees(UP, ALL_AVAILABLE),
  ),
  here('The hosts start, then the cluster, then the virtual machines.', (begin) => {
    const order = ['hostBooted', 'clusterFormed', 'vmStarting'];
    const { events } = begin().solve().wait(LATER).run;
    expect([...new Set(events.map(({ kind }) => kind))].filter((kind) => order.includes(kind))).toEqual(
      order,
    );
  }),
  on(
    ['2008', '2008R2'],
    [
      'In Windows Server 2008 and 2008 R2, a node needs a domain controller to form a cluster. If the cluster has to start that domain controller first, neither can begin.',
      'With Windows Server 2008, both hosts run, but the cluster does not. The Cluster service tries once a minute, and stops with event 1092: no domain controller responds.',
    ],
    (begin) => {
      const { events } = begin().wait(SECOND).solve().wait(LATER).sees(DOWN, { all: true, hostsOn: 2 }).run;
      const logged = events.filter(
        (event) => event.ids.node === 'node:1' && windowsEventsOf(event).some(({ id }) => id === 1092),
      );
      expect(new Set(logged.slice(1).map(({ at }, index) => at - logged[index].at))).toEqual(
        new Set([MINUTE]),
      );
    },
  ),
  stated(
    'advice',
    'Your users and applications still need it, so these habits remain:',
    'Keep one domain controller outside the cluster: on a physical server, or as a virtual machine that belongs to one host and starts with it.',
    'Put the others on different nodes, and give them a common anti-affinity class.',
    'Let a domain controller shut down instead of being saved. Restore it from a backup, not from a checkpoint.',
  ),
  always(
    'Nodes that are already in the cluster need no domain controller for a failover. The nodes stay together, and stop nothing. The cluster keeps running, and has no reason to save them.',
    (begin) => {
      const learner = begin((file) => (file.orders = []))
        .act(fault('dcDown', { server: 'VM-DC01' }))
        .wait(LATER);
      inTurn(learner.sees(UP, { vm: 'VM-SQL01', downtime: '<=0s' }), 'HVNODE02').sees({
        vm: 'VM-SQL01',
        state: 'Running',
        on: 'HVNODE01',
      });
    },
  ),
]);
