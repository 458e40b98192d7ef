/** The lesson about the votes of Windows Server 2012 R2 and later. */
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { Lesson, LessonStep } from '../lesson.ts';
import { howToKill, kill, killCommand } from './how-to.ts';

const CLUSTER = 'HVCLUSTER01';

/** Returns a step that cuts a host's power. `losses` includes this loss, and `votes` is the cluster's count afterward. */
const lose = (host: string, losses: number, votes: number): Omit<LessonStep, 'task' | 'result'> => ({
  startsAt: { view: 'overview', object: host },
  command: killCommand(host),
  solution: [kill(host)],
  until: [
    { host, power: 'off' },
    { fact: 'quorumKept', count: losses },
    { cluster: CLUSTER, up: true, votes },
  ],
  seenAt: { view: 'overview', object: CLUSTER },
  watch: 'Watch the votes beside the name of the cluster. They change after 20 missed heartbeats.',
});

export const votesThatAdapt: Lesson = {
  think: {
    question:
      'A cluster with Windows Server 2022 has four nodes and a witness disk: five votes, of which three are needed. Its nodes fail one after another. How many can fail before it stops?',
    answers: ['One.', 'Two. Then only three votes are left.', 'Three. The last node keeps running.'],
    right: 2,
  },
  steps: [
    {
      ...lose('HVNODE04', 1, 3),
      task: `Cut the power to HVNODE04.

${howToKill('HVNODE04')}`,
      result:
        'The cluster kept quorum, and then counted again. It has three votes now, and needs two. HVNODE04 no longer counts, and the witness gave up its vote, so that the total is odd.\n\nHVNODE04 went silent without warning, so it is *Isolated* for four minutes before its machine fails over.',
    },
    {
      ...lose('HVNODE03', 2, 3),
      task: 'Now cut the power to HVNODE03.',
      result: 'There are still three votes: two nodes, and the witness, which has its vote back.',
    },
    {
      ...lose('HVNODE02', 3, 2),
      task: 'Cut the power to HVNODE02, too.',
      result:
        'HVNODE01 and the witness have two of three votes, and the cluster is still up. The total does not fall any further, so the last node depends on the witness.',
    },
  ],
  on2008: {
    orders: ['HVNODE04', 'HVNODE03', 'HVNODE02'].map((host, losses) => ({
      at: losses * 5 * MINUTE,
      ...kill(host),
    })),
    until: [
      { fact: 'quorumKept', count: 2 },
      { cluster: CLUSTER, up: false },
    ],
    result:
      'In Windows Server 2008, the total stays five. HVNODE01 and the witness have two votes, so the third loss stops the cluster.',
  },
  why: `Since Windows Server 2012, the nodes that keep quorum agree on a new total that includes only themselves. This is *dynamic quorum*. Since 2012 R2, the witness has a vote only when that makes the total odd.

It is safe because only a majority of the old votes can change them. For the same reason, even Windows Server 2025 stops when most votes are lost at once: no majority is left to count again.

Since 2012 R2, a node that is shut down passes its vote on. After you shut down all nodes in turn, start the last one first.

In *Hosts*, the cluster shows the *Assigned Vote* and the *Current Vote* of each node.`,
  check: {
    question:
      'Three nodes and a witness, with Windows Server 2022. Two nodes lose power at the same moment. What happens?',
    answers: [
      {
        text: 'The cluster stops.',
        feedback:
          'With three nodes, the witness has no vote. The last node has one of three, and cannot count again.',
      },
      {
        text: 'The last node continues with the witness.',
        feedback: 'The witness gets its vote only after the first loss has been survived.',
      },
      {
        text: 'The last node continues alone, because the votes adapt.',
        feedback: 'Only a majority can change the votes, and one of three is not a majority.',
      },
    ],
  },
};
