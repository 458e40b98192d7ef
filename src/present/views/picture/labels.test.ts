/** What the stage writes where room is short, or where a cluster is not in one piece. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { createEngine, type Engine } from '../../../simulation/engine/engine.ts';
import { accepted, hostNamed, inject } from '../../../simulation/engine/testing/run.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { voters } from '../../../console/store/selectors/clusters/voters.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { drawingOf, WIDE } from './drawing.ts';
import { EVERYTHING } from './framing.ts';
import { ServerBox } from './server-box.tsx';

const panelsOf = (engine: Engine) => {
  const lab = consoleOf(engine);
  const view = { camera: EVERYTHING, selected: null, newsSince: Infinity, isLive: true };
  return drawingOf({ state: lab.state(), outage: null, voters: voters(lab.store) }, view, WIDE).panels;
};

const replicaAfter = (fault: (engine: Engine) => Fault) => {
  const engine = createEngine(productDatacenter('replica'));
  inject(engine, fault(engine));
  engine.runUntil(70 * MINUTE);
  return panelsOf(engine);
};

const firstBoxOf = ({ servers }: ReturnType<typeof panelsOf>[number]) =>
  renderToStaticMarkup(createElement(ServerBox, { server: servers[0] }));

it('given unhealthy replicas, then their host still shows each, with the time of its copy', () => {
  const [, siteB] = replicaAfter(() => ({ kind: 'siteLinkLoss', siteLink: 'siteLink:1' }));
  const start = siteB.state.datacenter!.startsAt.slice(11, 16);
  expect(firstBoxOf(siteB).match(/Copy of [\d:]+/g)).toEqual([`Copy of ${start}`, `Copy of ${start}`]);
});

it('given a narrow host without storage paths, then it says so', () => {
  const [, siteB] = replicaAfter((engine) => ({ kind: 'hostStorageLoss', host: hostNamed(engine, 'B1') }));
  expect(firstBoxOf(siteB)).toContain('No disk path');
});

it.each(['A3', 'B1', 'B3'])(
  'given that %s is cut off, then the link between the sites keeps its name',
  (name) => {
    const panels = replicaAfter((engine) => ({ kind: 'partition', host: hostNamed(engine, name) }));
    expect(panels.flatMap(({ chips }) => chips.map(({ text }) => text))).toContain('WAN');
  },
);

it('given a cluster whose nodes are booting, then it is starting, as in the Overview', () => {
  const engine = createEngine(productDatacenter('two-sites'));
  inject(engine, { kind: 'sitePowerLoss' });
  engine.runUntil(10 * MINUTE);
  accepted(engine, 'healEverything', {});
  engine.runUntil(11 * MINUTE);
  const [panel] = panelsOf(engine);
  expect(panel.chips.map(({ text }) => text).join()).toContain('Starting: 0 of 5');
});

it.each<[string, (engine: Engine) => Fault]>([
  ['power', (engine) => ({ kind: 'nodePowerLoss', host: hostNamed(engine, 'A1') })],
  ['site', () => ({ kind: 'siteLoss', site: 'site:1' })],
  ['slow', (engine) => ({ kind: 'hostSlow', host: hostNamed(engine, 'A1'), percent: 20 })],
])('given the cause %s, then its host has that look', (cause, fault) => {
  expect(firstBoxOf(replicaAfter(fault)[0])).toContain(`data-cause="${cause}"`);
});

it('given hosts that have no room on the stage, then the label counts them', () => {
  const [{ label, hosts }] = panelsOf(createEngine(productDatacenter('vmware-beside-hyper-v')));
  expect(label).toContain(`(not shown: ${5 - hosts.length} other hosts)`);
});

it('given machines that are down only on hosts that have no room on the stage, then those hosts are shown', () => {
  const engine = createEngine(productDatacenter('vmware-beside-hyper-v'));
  const host = hostNamed(engine, 'ESX02');
  accepted(engine, 'restartHost', { host });
  engine.runUntil(20 * MINUTE);
  expect(panelsOf(engine)[0].hosts).toContain(host);
});

it('given a guest cluster without power, then its label says what is down', () => {
  const engine = createEngine(productDatacenter('fuel-company'));
  inject(engine, { kind: 'sitePowerLoss' });
  engine.runUntil(10 * MINUTE);
  expect(
    panelsOf(engine)[0]
      .chips.map(({ text }) => text)
      .join(),
  ).toMatch(/Guest cluster .*down/);
});

it('given a fault without downtime on a host that has no room on the stage, then that host is shown', () => {
  const engine = createEngine(productDatacenter('vmware-beside-hyper-v'));
  const shown = panelsOf(engine)[0].hosts;
  const { id: host } = Object.values(engine.world.hosts).find(({ id }) => !shown.includes(id))!;
  inject(engine, { kind: 'storagePathLoss', host, path: 'active' });
  engine.runUntil(5 * MINUTE);
  expect(panelsOf(engine)[0].hosts).toContain(host);
});
