import { expect, it } from 'vitest';
import { MINUTE } from '../../domain/units.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { createEngine } from '../engine.ts';
import { datacenter } from '../testing/datacenters.ts';
import { diceOf } from '../testing/dice.ts';
import { accepted } from '../testing/run.ts';

/** Stops the nodes in a random order. Returns, for each, whether `keepQuorum` refused it and whether the cluster stopped. */
const stopsOf = (seed: string) => {
  const dice = diceOf(seed);
  const os = dice.pick(['2008R2', '2012R2', '2025'] as const);
  const quorumModel = dice.pick(['NM', 'NDM', 'NFSM'] as const);
  const engine = createEngine(
    datacenter({ nodes: dice.pick([2, 3, 4, 5]), vmsPerNode: 1, os, seed, quorumModel }),
  );
  const wait = () => engine.runUntil(engine.world.now + 10 * MINUTE);
  const cluster = () => engine.world.clusters['cluster:1'];
  if (os !== '2008R2' && dice.roll() < 0.5) {
    const { witness, share } = cluster();
    const lun = (witness && engine.world.resources[witness].lun) ?? null;
    accepted(engine, 'changeQuorum', {
      cluster: 'cluster:1',
      model: quorumModel,
      lun,
      share: share?.name ?? null,
      dynamicQuorum: false,
    });
    wait();
  }
  const left = Object.values(engine.world.hosts).map(({ id }) => id);
  if (left.length > 2 && dice.roll() < 0.4) {
    engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: left.shift()! } });
    wait();
  }
  const stops = [];
  while (cluster().component !== null) {
    const [host] = left.splice(left.indexOf(dice.pick(left)), 1);
    const isRefused = !engine.order('stopClusterService', { host, keepQuorum: true }).ok;
    if (isRefused) engine.order('stopClusterService', { host });
    wait();
    stops.push({ seed, host, isRefused, isDown: cluster().component === null });
  }
  return stops;
};

it('given random clusters, when their nodes are stopped in turn, then keepQuorum refuses exactly the stop that ends quorum', () => {
  const stops = Array.from({ length: sampleSize(60, 1000) }, (_, i) => stopsOf(`keeps-quorum-${i}`)).flat();
  expect(stops.filter(({ isRefused, isDown }) => isRefused !== isDown)).toEqual([]);
  expect(new Set(stops.map(({ isDown }) => isDown))).toEqual(new Set([true, false]));
});
