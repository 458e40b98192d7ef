import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import type { LessonAction } from '../model/lesson.ts';
import { HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { always, checkClaims, on, shown, stated } from './testing/claims.ts';
import type { Change, LessonFile } from './testing/datacenters.ts';
import { timesOf } from './testing/logs.ts';

const ROOM_A = ['HV-A1', 'HV-A2'];
const link = (action: 'injectFault' | 'healFault'): LessonAction => ({
  do: action,
  fault: 'split',
  hosts: ['HV-B1'],
});
const force = (host: string) => ({ do: 'forceQuorum', host }) as const;
const POWER_BACK = ROOM_A.map((host) => ({ do: 'healFault', fault: 'nodePowerLoss', host }) as const);

/** In 2008, a witness beside three nodes would be a fourth vote. */
const threeVotes: Change = ({ clusters }) =>
  Object.assign(clusters![0], { quorumModel: 'NM', witness: undefined });
const roomARuns: Change = (file) => (threeVotes(file), (file.orders = []));

checkClaims('forcing-quorum', [
  shown('Find out whether room A is really off.'),
  stated('advice', 'Only that is proof: a silent controller may just be out of reach.'),
  always('A node cannot tell a dead room from a dead link.', (begin) => {
    const cutOff = begin(roomARuns)
      .act(link('injectFault'))
      .wait(5 * MINUTE);
    for (const { run } of [begin(threeVotes), cutOff])
      expect(run.events.find(({ kind }) => kind === 'quorumLost')?.data).toMatchObject({ votes: 1, need: 2 });
  }),
  always(
    ['A ping without an answer cannot either.', 'It may be off, or only out of reach.'],
    async (begin) => {
      const ping = 'Enter-PSSession HV-B1; Test-Connection HV-A1 -Quiet';
      expect(await begin(roomARuns).type(ping)).toContain('True');
      expect(await begin(roomARuns).act(link('injectFault')).type(ping)).toContain('False');
      expect(await begin(threeVotes).type(ping)).toContain('False');
    },
  ),
  stated('advice', 'Force quorum only when you know that the other nodes are off, and only on one node.'),
  always(
    'If each room has its own copy of the storage, nothing defends it. The same machine can then run twice, and the work of one side is lost.',
    (begin, os) => {
      const text = readFileSync('scenarios/a-site-that-is-only-cut-off-is-forced/case.json', 'utf8');
      const sites = JSON.parse(text) as LessonFile;
      sites.clusters![0].os = os;
      begin((file) => Object.assign(file, sites))
        .wait(2 * HOUR)
        .sees({ fact: 'twoTruthsBegan' }, { fact: 'twoTruthsEnded' });
    },
  ),
  on(
    ['2012R2', '2025'],
    'Since Windows Server 2012 R2, the forced side wins when the two meet. The healthy majority stops its cluster service, logs event 5396, and rejoins.',
    (begin) => {
      const learner = begin(roomARuns)
        .act(link('injectFault'))
        .wait(10 * MINUTE)
        .act(force('HV-B1'))
        .wait(MINUTE);
      learner.act(link('healFault')).wait(10 * MINUTE);
      expect(timesOf(learner, 5396)).toHaveLength(2);
      learner.sees(...ROOM_A.map((host) => ({ host, node: 'Up' })), { fact: 'forcedEnded' });
    },
  ),
  always('Then they find the running cluster, and join it.', (begin) =>
    begin(threeVotes)
      .act(link('injectFault'), force('HV-B1'))
      .wait(10 * MINUTE)
      .act(link('healFault'), ...POWER_BACK)
      .wait(20 * MINUTE)
      .sees({ cluster: 'HVCLUSTER01', votes: 3 }, { vm: 'VM-SQL01', on: 'HV-B1', lostMemory: 1 }),
  ),
  always(
    'They have a majority, so they would form a second cluster, and take the disks. That would be a second cluster as well.',
    (begin) => {
      const learner = begin(threeVotes)
        .act(link('injectFault'), force('HV-B1'))
        .wait(10 * MINUTE)
        .act(...POWER_BACK)
        .wait(20 * MINUTE);
      learner.sees({ vm: 'VM-SQL01', lostMemory: 2 }, { host: 'HV-B1', machines: 0 });
      expect(timesOf(learner, 1061)).toHaveLength(2);
    },
  ),
]);
