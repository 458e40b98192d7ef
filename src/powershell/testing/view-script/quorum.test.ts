/** The script of Configure quorum needs several commands for what its dialog does in one instant. */
import { expect, it } from 'vitest';
import { HOUR } from '../../../simulation/domain/units.ts';
import { createEngine, type Engine } from '../../../simulation/engine/engine.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { accepted, kill } from '../../../simulation/engine/testing/run.ts';
import { bothWays } from './both-ways.ts';

const cluster = 'cluster:1';
const TO_CLOUD = { cluster, model: 'NCM', lun: null, share: null } as const;

const diskOnly = (): Engine =>
  createEngine(datacenter({ os: '2019', nodes: 3, vmsPerNode: 1, quorumModel: 'DO' }));

const compared = (engine: Engine, args: object) => {
  engine.runUntil(HOUR);
  return bothWays({ title: 'quorum', engine, name: 'changeQuorum', args });
};

it('given a node that is down and loses its vote, then the cluster keeps quorum while its witness changes', async () => {
  const engine = diskOnly();
  accepted(engine, 'changeQuorum', { cluster, model: 'DO', lun: 'lun:1', share: null, dynamicQuorum: false });
  kill(engine, 'NODE3');
  expect(await compared(engine, { ...TO_CLOUD, nodesWithoutVote: ['host:3'] })).toBe('');
});

it('given a former witness disk that is coming online on another node, then the votes change after it', async () => {
  const engine = diskOnly();
  accepted(engine, 'pauseNode', { host: 'host:1' });
  expect(await compared(engine, { ...TO_CLOUD, lowerPriorityNode: 'host:2' })).toBe('');
});
