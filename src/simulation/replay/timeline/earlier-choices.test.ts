import { expect, it } from 'vitest';
import { createEngine } from '../../engine/engine.ts';
import { datacenter } from '../../engine/testing/datacenters.ts';
import { scenarioWithChoices } from './earlier-choices.ts';

it.each([
  [26, true],
  [27, false],
  [0, false],
])(
  'given Fibre Channel in a history of version %i, then a standby path can be cut: %s',
  (version, isAccepted) => {
    const scenario = datacenter({ nodes: 2, vmsPerNode: 1, os: '2022', fabric: 'fc-32g' });
    const engine = createEngine(scenarioWithChoices(version, scenario));
    const fault = { kind: 'storagePathLoss', host: 'host:1', path: 'standby' } as const;
    expect(engine.order('injectFault', { fault }).ok).toBe(isAccepted);
  },
);
