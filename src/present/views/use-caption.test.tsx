import { QueryClientProvider } from '@tanstack/react-query';
import { renderHook } from '@testing-library/react';
import { expect, it } from 'vitest';
import { ClientProvider, createQueryClient } from '../../console/api-hooks/client.tsx';
import type { BusinessImpact } from '../../simulation/domain/services/business-impact.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { accepted, hostNamed, inject, kill, vmNamed } from '../../simulation/engine/testing/run.ts';
import { formatDuration } from '../../lib/format/format.ts';
import { consoleOf } from '../../console/view-models/testing/datacenter.ts';
import { LIVE } from '../../simulation/protocol/frames.ts';
import { DatacenterProvider } from '../../console/store/hooks.tsx';
import { productDatacenter } from '../../testing/datacenters/product-datacenters.ts';
import { useCaption } from './use-caption.ts';

const client = { apiFetch: () => Promise.reject(new Error('not part of this test')), view: LIVE, run: 1 };

const captionOf = (engine: Engine, impact?: BusinessImpact) => {
  const { store, state } = consoleOf(engine);
  state();
  return renderHook(() => useCaption(false, impact), {
    wrapper: ({ children }) => (
      <DatacenterProvider store={store}>
        <QueryClientProvider client={createQueryClient()}>
          <ClientProvider client={client}>{children}</ClientProvider>
        </QueryClientProvider>
      </DatacenterProvider>
    ),
  }).result.current;
};

it('given an outage that has ended, then its length is shown beside its cause, but not beside a later problem', () => {
  const engine = createEngine(productDatacenter('reference'));
  const labels = () => captionOf(engine).figures.map(({ label }) => label);
  kill(engine, 'HVNODE02');
  engine.runUntil(10 * MINUTE);
  expect(labels()).toEqual(['downtime', 'of 16 available']);
  accepted(engine, 'pauseNode', { host: hostNamed(engine, 'HVNODE01') });
  engine.runUntil(11 * MINUTE);
  expect(labels()).toEqual(['of 16 available']);
});

const FAILURE_AND_MIGRATION = [
  (engine: Engine) => kill(engine, 'HVNODE02'),
  (engine: Engine) =>
    accepted(engine, 'quickMigrate', { vm: vmNamed(engine, 'VM-SQL01'), to: hostNamed(engine, 'HVNODE03') }),
];

it('given a migration after a failure, then the downtime is that of the incident whose wait is shown', () => {
  const engine = createEngine(productDatacenter('reference'));
  const labels = FAILURE_AND_MIGRATION.map((act) => {
    act(engine);
    const impactNow = () => answer(engine, 'businessImpact', {});
    do engine.runUntil(engine.world.now + 10 * SECOND);
    while (!impactNow().incident?.ending);
    const [{ label, value }] = captionOf(engine, impactNow()).figures;
    expect(value).toBe(formatDuration(impactNow().incident!.ending!.machine!.ms));
    engine.runUntil(engine.world.now + 10 * MINUTE);
    return label;
  });
  expect(labels).toEqual(['downtime', 'planned downtime']);
});

it('given a live migration after a failure, then the figures of the failure do not stand beside its result', () => {
  const engine = createEngine(productDatacenter('three-nodes'));
  const failure = kill(engine, 'HVNODE02');
  engine.runUntil(15 * MINUTE);
  accepted(engine, 'healFault', failure);
  engine.runUntil(50 * MINUTE);
  const vm = vmNamed(engine, 'VM-DC01');
  accepted(engine, 'liveMigrate', { vm, to: hostNamed(engine, 'HVNODE03') });
  while (engine.world.vms[vm].migration !== null) engine.runUntil(engine.world.now + SECOND);
  expect(captionOf(engine, answer(engine, 'businessImpact', {}))).toMatchObject({
    sentence: 'VM-DC01 moved to HVNODE03.',
    figures: [{ label: expect.stringMatching(/available$/) }],
    showsIncident: false,
  });
});

it('given an application that crashed before a node fails, then the cluster is not said to learn of both', () => {
  const engine = createEngine(productDatacenter('reference'));
  inject(engine, { kind: 'appCrash', vm: 'vm:1' });
  engine.runUntil(10 * MINUTE);
  kill(engine, 'HVNODE02');
  engine.runUntil(10 * MINUTE + SECOND);
  expect(captionOf(engine).sentence).not.toContain('does not know yet');
});

it('given a countdown among the figures, then the sentence is the cause', () => {
  const engine = createEngine(productDatacenter('reference'));
  kill(engine, 'HVNODE02');
  engine.runUntil(30 * SECOND);
  expect(captionOf(engine, answer(engine, 'businessImpact', {})).sentence).toBe(
    'HVNODE02 lost power, and 4 machines are restarting on other hosts.',
  );
});

it('given a warning, then its detail begins with its subject', () => {
  const engine = createEngine(productDatacenter('three-nodes'));
  const network = Object.values(engine.world.networks).find(({ name }) => name === 'LAN')!.id;
  inject(engine, { kind: 'networkDown', network });
  engine.runUntil(10 * MINUTE);
  expect(captionOf(engine).detail).toMatch(/^The LAN network is down\. No host has a link to it\./);
});
