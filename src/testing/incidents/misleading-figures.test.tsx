/** Figures and problems that would be true by their own definition, and still mislead. */
import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { servicesIn } from '../../simulation/engine/business/services/defined.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { consoleOf } from '../../console/view-models/testing/datacenter.ts';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import { CostValue } from '../../console/features/overview/cost-value.tsx';
import { LastFailover } from '../../console/features/sites/last-failover.tsx';
import { productDatacenter } from '../datacenters/product-datacenters.ts';

afterEach(cleanup);

it('given an outage of a service without a price, then its cost is not $0', async () => {
  const { engine, runUntil, render } = openConsole(productDatacenter('replica'));
  Object.assign(engine.world, {
    services: servicesIn(engine.world).map((it) => ({ ...it, workLostPercent: 0 })),
  });
  const vm = Object.values(engine.world.vms).find(({ name }) => name === 'SQL01')!.id;
  engine.order('plannedFailover', { vm, shutDown: true, reverse: true, start: true });
  runUntil(20 * MINUTE);
  engine.order('injectFault', { fault: { kind: 'siteLoss', site: 'site:2' } });
  runUntil(27 * MINUTE);
  render(<CostValue impact={answer(engine, 'businessImpact', {})} onOpen={() => {}} />);
  expect(await screen.findByText('No price')).toBeTruthy();
});

it('given a site failover that leaves machines off, then its recovery time is not reached', () => {
  const { engine, runUntil, render } = openConsole(productDatacenter('two-sites'));
  const host = Object.values(engine.world.hosts).find(({ name }) => name === 'HV-B1')!.id;
  engine.order('failOverSite', { site: 'site:1', to: null, forced: false, updateDns: true });
  runUntil(4 * MINUTE);
  engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host } });
  runUntil(34 * MINUTE);
  const site = engine.world.sites['site:1'];
  expect(site.failover!.availableAt).not.toBeNull();
  render(<LastFailover site={site} failover={site.failover!} />);
  expect(screen.getByText(/RTO/).textContent).toMatch(/^Not reached/);
});

it('given an outdated key, when a disk becomes the witness, then the key is no problem', () => {
  const lab = consoleOf(createEngine(productDatacenter('cloud-witness')));
  const lun = Object.values(lab.engine.world.luns).find(({ name }) => name === 'Spare')!.id;
  lab.inject({ kind: 'cloudKeyChanged', cluster: 'cluster:1' });
  lab.after(MINUTE);
  lab.engine.order('changeQuorum', { cluster: 'cluster:1', model: 'NDM', lun, share: null });
  lab.after(5 * MINUTE);
  expect(lab.troubles()).toEqual([]);
});

it('given an outage of machines that belong to no service, then its cost is not $0', async () => {
  const { engine, runUntil, render } = openConsole(productDatacenter('cloud-witness'));
  Object.assign(engine.world, { services: [] });
  engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } });
  runUntil(10 * MINUTE);
  render(<CostValue impact={answer(engine, 'businessImpact', {})} onOpen={() => {}} />);
  expect((await screen.findByText('No price')).parentElement!.textContent.trim()).toBe('No price');
});
