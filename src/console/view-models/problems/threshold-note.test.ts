import { expect, it } from 'vitest';
import { accepted, inject } from '../../../simulation/engine/testing/run.ts';
import { reserveProblems } from './reserve-problems.ts';
import { openDatacenter } from '../testing/datacenter.ts';

it.each([
  ['DO', [expect.stringMatching(/^Cluster Group has few failovers left: until 14:00:0\d, /)]],
  ['NDM', []],
])(
  'given quorum %s, when Cluster Group has had its one failover in six hours, then only Disk Only has a note',
  (quorumModel, notes) => {
    const lab = openDatacenter('two-node', {
      clusters: [
        { name: 'CLUSTER1', os: '2019', quorumModel, witness: 'Witness', nodes: ['NODE1', 'NODE2'] },
      ],
    });
    const { networks } = lab.engine.world;
    const network = Object.values(networks).find(({ role }) => role === 3)!.id;
    inject(lab.engine, { kind: 'networkDown', network });
    lab.after(60_000);
    accepted(lab.engine, 'healEverything', {});
    const notesAfter = (ms: number) => (
      lab.after(ms),
      reserveProblems(lab.state()).map(({ name, text }) => `${name} ${text}`)
    );
    expect(notesAfter(3_600_000)).toEqual(notes);
    expect(
      Object.values(lab.engine.world.groups).find(({ kind }) => kind === 'core')!.failoverTimes,
    ).toHaveLength(1);
    expect(notesAfter(5 * 3_600_000)).toEqual([]);
  },
);
