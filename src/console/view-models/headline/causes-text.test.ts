import { expect, it } from 'vitest';
import type { SimEvent } from '../../../simulation/domain/events.ts';
import type { FaultKind } from '../../../simulation/domain/faults.ts';
import { causeOf } from '../../../simulation/domain/outages/causes.ts';
import { causeForms } from './causes-text.ts';

const nameOf = (id: string) => id.replace(':', '').toUpperCase();

const injected = (kind: FaultKind, n: number): SimEvent => ({
  id: n,
  at: 0,
  cause: 0,
  kind: 'faultInjected',
  ids: { cluster: `cluster:${n}`, host: `host:${n}` },
  data: { kind },
});

it.each<[FaultKind, string]>([
  ['witnessShareDown', 'CLUSTER1 and CLUSTER2 lost their file share witnesses'],
  ['duplicateIP', 'CLUSTER1 and CLUSTER2 lost their IP addresses to other computers'],
  ['virtualNetworkMissing', 'HOST1 and HOST2 lost their virtual networks'],
  ['partition', 'HOST1 and HOST2 were cut off from the rest of the cluster'],
])('given %s twice, then the headline has its plural', (kind, expected) => {
  const events = [injected(kind, 1), injected(kind, 2)];
  expect(causeForms(events.map((event) => causeOf([event], nameOf)!))[0]).toBe(expected);
});
