import { expect, it } from 'vitest';
import type { QuorumModel } from '../../../../simulation/domain/records/failover-cluster.ts';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { datacenter } from '../../../../simulation/engine/testing/datacenters.ts';
import { consoleOf } from '../../../view-models/testing/datacenter.ts';
import { clusterHealthIn } from './cluster-health.ts';
import { voters } from './voters.ts';

const shown = (nodes: number, quorumModel: QuorumModel) => {
  const lab = consoleOf(createEngine(datacenter({ nodes, vmsPerNode: 0, quorumModel, os: '2022' })));
  const [{ sentence }] = clusterHealthIn(lab.state());
  const column = (vote: 'assigned' | 'current') =>
    voters(lab.store)[0]
      .voters.map((voter) => Number(voter[vote]))
      .join('');
  return [column('assigned'), column('current'), sentence];
};

it.each([
  [2, 'NM', '11', '10', 'CLUSTER1 goes down if NODE1 fails'],
  [2, 'NCM', '111', '111', 'CLUSTER1 has 1 vote to spare'],
  [3, 'NDM', '1111', '1110', 'CLUSTER1 has 1 vote to spare'],
  [4, 'NM', '1111', '1110', 'CLUSTER1 has 1 vote to spare'],
] as const)(
  'given %i nodes with %s, then the assigned votes are %s, and the current ones %s',
  (nodes, model, ...said) => {
    expect(shown(nodes, model)).toEqual(said);
  },
);
