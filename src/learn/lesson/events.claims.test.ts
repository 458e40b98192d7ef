import { expect, it } from 'vitest';
import { windowsEventsOf } from '../../simulation/domain/events.ts';
import type { LessonAction } from '../model/lesson.ts';
import { LESSONS } from '../model/lessons/all.ts';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { played } from '../../present/story/testing/files.ts';
import { lessonRunOf } from './run.ts';
import { always, checkClaims, here, shown, stated } from './testing/claims.ts';
import type { Change } from './testing/datacenters.ts';
import { Learner } from './testing/learner.ts';
import { timesOf } from './testing/logs.ts';

const HOST = 'HVNODE02';
const quiet: Change = (file) => (file.orders = []);
const inject = (fault: string, fields: object = { host: HOST }) =>
  ({ do: 'injectFault', fault, ...fields }) as LessonAction;
const ONE_NETWORK = inject('nicFailure', { host: HOST, network: 'Cluster' });

/** The datacenter starts at 08:00. */
const at = (minutes: number, seconds: number) => minutes * MINUTE + seconds * SECOND;

checkClaims('reading-events', [
  shown('Only that its heartbeats stopped.'),
  here(
    [
      'Users could not reach VM-SQL01 from 08:14 to 08:19.',
      'The other nodes removed HVNODE02 at 08:14:22. The users of VM-SQL01 were already waiting, so the cause is earlier.',
      'At 08:14:01, HVNODE02 logged event 1554: it had lost all cluster networks.',
      'Event 1127: the interface of HVNODE02 on the network Cluster failed at 08:02, twelve minutes earlier.',
    ],
    (begin) => {
      const learner = begin().sees({ vm: 'VM-SQL01', available: true, downtime: '>=299s <=358s' });
      expect([1135, 1554, 1125, 6008].map((id) => timesOf(learner, id))).toEqual([
        [at(14, 22)],
        [at(14, 1)],
        [],
        [],
      ]);
      expect(timesOf(learner, 1127)[0]).toBe(at(2, 20));
      const before = lessonRunOf(learner.history);
      before.player.runUntil(at(14, 21));
      const { outage } = Object.values(before.engine.world.vms).find(({ name }) => name === 'VM-SQL01')!;
      expect(outage?.from).toBe(at(14, 1));
    },
  ),
  stated(
    'advice',
    'The loudest event is rarely the cause. Read backward from the complaint, and ask of each event what made it possible.',
  ),
  always(
    [
      'A fault in something redundant interrupts nobody, so it can be much older than the outage.',
      '1127: a network interface failed.',
    ],
    (begin) => {
      const learner = begin(quiet).act(ONE_NETWORK).wait(HOUR).sees({ all: true, downtime: '0s' });
      expect(timesOf(learner, 1127)).toHaveLength(1);
    },
  ),
  always(
    [
      '1135: a node was removed, because its heartbeats stopped.',
      '6008: the host had stopped unexpectedly. It logs this at its next start.',
      'It could write event 6008 only after it had booted again.',
    ],
    (begin) => {
      const learner = begin(quiet).act(inject('nodePowerLoss')).wait(MINUTE);
      expect([timesOf(learner, 1135).length, timesOf(learner, 6008).length]).toEqual([1, 0]);
      learner.act({ do: 'healFault', fault: 'nodePowerLoss', host: HOST }).wait(10 * MINUTE);
      expect(timesOf(learner, 6008)).toHaveLength(1);
    },
  ),
  always(['1177: quorum was lost.', 'Removing a node does not turn its host off.'], (begin) => {
    const learner = begin(quiet)
      .act(inject('split', { hosts: [HOST] }))
      .wait(10 * MINUTE);
    learner.sees({ fact: 'nodeRemoved' }, { host: HOST, power: 'on', restarted: 0 });
    expect(timesOf(learner, 1177)).not.toEqual([]);
  }),
  always('1001: the host has restarted after a stop error, also called a blue screen.', (begin) =>
    expect(timesOf(begin(quiet).act(inject('blueScreen')).wait(HOUR), 1001)).toHaveLength(1),
  ),
  always('1069: a resource, such as a disk, failed.', (begin) => {
    const learner = begin(quiet)
      .act(inject('lunLost', { lun: 'Witness' }))
      .wait(10 * MINUTE);
    expect(timesOf(learner, 1069)).not.toEqual([]);
  }),
  always('An orderly restart logs 6006 and 6005, and no 1135.', (begin) => {
    const learner = begin(quiet).act({ do: 'restartHost', host: HOST }).wait(HOUR);
    expect([6006, 6005, 1135, 6008].map((id) => timesOf(learner, id).length)).toEqual([1, 1, 0, 0]);
  }),
  stated('pointer', 'Type any event ID into the search (Ctrl+K) to see what it means.'),
]);

checkClaims('the-same-in-powershell', [
  shown(
    'Not necessarily.',
    'Suppose that PowerShell shows every node as Up, and every virtual machine as Online.',
  ),
  here(
    [
      'The cmdlets that begin with Get- change nothing, so try them freely. Ask in this order:',
      'The present: Get-ClusterNode, Get-ClusterGroup, Get-ClusterResource.',
      'The redundancy: Get-ClusterNetworkInterface, Get-ClusterSharedVolumeState, Get-ClusterQuorum.',
      'The past: Get-WinEvent on each node, and Get-ClusterLog for more detail.',
    ],
    async (begin) => {
      const learner = begin();
      const named = LESSONS['the-same-in-powershell'].why.match(/Get-Cluster\w+/g)!;
      await learner.type(named.join('\n'));
      expect(learner.history.actions).toEqual([]);
    },
  ),
  always('A node stays Up as long as one of its cluster networks works.', (begin) =>
    begin(quiet)
      .act(ONE_NETWORK)
      .wait(HOUR)
      .sees({ host: HOST, node: 'Up' }, { fact: 'nodeRemoved', count: 0 }),
  ),
  stated(
    'pointer',
    'Get-Command lists what this prompt knows, and Tab completes a name. The prompt also works in drills.',
  ),
  always(
    [
      'Online means that the machine is powered on. Its application may have stopped.',
      'The state of the node says nothing about the application.',
    ],
    (begin) =>
      begin(quiet)
        .act(inject('appCrash', { vm: 'VM-SQL01' }))
        .wait(SECOND)
        .sees(
          { vm: 'VM-SQL01', available: false },
          { group: 'VM-SQL01', state: 'Online' },
          { host: HOST, node: 'Up' },
        ),
  ),
  always('A machine is already Online while Windows boots in it.', (begin) =>
    begin(quiet)
      .act({ do: 'resetVm', vm: 'VM-SQL01' })
      .wait(15 * SECOND)
      .sees({ vm: 'VM-SQL01', guest: 'booting' }, { group: 'VM-SQL01', state: 'Online' }),
  ),
]);

it('given the lesson at the prompt, when its commands are typed, then they print what its results say', async () => {
  const learner = new Learner('the-same-in-powershell');
  const printed: string[] = [];
  for (const { command } of LESSONS['the-same-in-powershell'].steps)
    printed.push(await learner.type(command!));
  const [nodes, groups, here, there, interfaces] = printed;
  expect(nodes.match(/ Up /g)).toHaveLength(3);
  expect(groups.match(/^VM-\S+ +HVNODE0[13] +Online/gm)).toHaveLength(6);
  expect(groups).toMatch(/Available Storage +\S+ +Offline/);
  expect(here.match(/(?<=M )\d{4}/g)).toEqual(['1127', '1135', '1127']);
  expect(there).toContain('1554');
  expect(interfaces.match(/^HVNODE.*/gm)).toEqual([expect.stringMatching(/HVNODE02 +Cluster +Failed/)]);
});

it('given the story about events, then each event that a sentence names is logged in its beat, or just before', () => {
  const story = played('one-outage-read-from-its-events');
  const scenes = story.beats.flatMap((beat) => [{ scene: beat, scenario: story.scenario }, ...beat.whatIfs]);
  const named = scenes.flatMap(({ scene, scenario }) => {
    const { player, events } = lessonRunOf({ scenario, actions: [] });
    player.runUntil(scene.to);
    const logged = events.filter((event) => event.at >= scene.from).flatMap(windowsEventsOf);
    const ids = `${scene.screen} ${scene.result}`.match(/(?<=Event )\d+/g) ?? [];
    return ids.map((id) => [id, logged.some((event) => event.id === Number(id))]);
  });
  expect(named).toEqual(['1135', '1135', '1673', '1682', '18500', '6008'].map((id) => [id, true]));
});
