import { expect, it } from 'vitest';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { accepted } from '../../../simulation/engine/testing/run.ts';
import { consoleOf } from '../testing/datacenter.ts';
import { sidePartsOf } from './quorum-parts.ts';

it('given two nodes that are cut off from each other, when quorum is forced on one, then its side is not drawn as stopped', () => {
  const lab = consoleOf(createEngine(datacenter({ nodes: 2, vmsPerNode: 1, quorumModel: 'NM' })));
  const states = (state = lab.state()) =>
    sidePartsOf(state.tables.clusters.get('cluster:1')!, state)
      .map(({ hosts, state: look }) => `${hosts.join()} ${look}`)
      .toSorted();
  lab.inject({ kind: 'partition', host: 'host:2' });
  lab.after(120_000);
  expect(states()).toEqual(['host:1 halted', 'host:2 halted']);
  accepted(lab.engine, 'forceQuorum', { host: 'host:1' });
  lab.after(60_000);
  expect(states()).toEqual(['host:1 atRisk', 'host:2 halted']);
});
