import { expect, it } from 'vitest';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { datacenter } from '../../../../simulation/engine/testing/datacenters.ts';
import { inject } from '../../../../simulation/engine/testing/run.ts';
import { votesText } from './guest-cluster-text.ts';

it.each([
  ['NDM', '2 of 3, 2 needed'],
  ['NFSM', '3 of 3, 2 needed'],
] as const)(
  'given a guest cluster with %s, when its disk has failed, then its votes are %s',
  (quorumModel, text) => {
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1, guests: { quorumModel } }));
    const cluster = () => Object.values(engine.world.guestClusters)[0];
    inject(engine, { kind: 'lunLost', lun: cluster().lun! });
    engine.runUntil(10 * MINUTE);
    expect([cluster().diskTrouble?.state, votesText(cluster())]).toEqual(['failed', text]);
  },
);
