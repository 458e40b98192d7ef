/** A wait, a downtime and a pause are the same figure wherever they are shown. */
import { expect, it } from 'vitest';
import type { Fault } from '../../simulation/domain/faults.ts';
import { replicaFailoverActions } from '../../simulation/domain/outages/failover-actions.ts';
import { isFreeze } from '../../simulation/domain/outages/freezes.ts';
import { MAX_PAST_OUTAGES } from '../../simulation/domain/records/virtual-machines.ts';
import { switchMs } from '../../simulation/domain/storage/fabrics.ts';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { eventOf } from '../../simulation/engine/kernel/history.ts';
import { accepted } from '../../simulation/engine/testing/run.ts';
import { played } from '../../present/story/testing/files.ts';
import { formatDuration } from '../../lib/format/format.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import { downMs, stripSpans, vmSpans } from '../../console/view-models/dashboard/strips.ts';
import { consoleOf, openDatacenter, type Opened } from '../../console/view-models/testing/datacenter.ts';
import { productDatacenter, smallSamples } from '../datacenters/product-datacenters.ts';

const incidentOf = ({ engine }: Opened) => answer(engine, 'businessImpact', {}).incident!;

it('given any sample, when a host changes its storage path, then the pause is downtime of the machines that wait for it', () => {
  let paused = 0;
  for (const sample of smallSamples()) {
    const lab = consoleOf(createEngine(sample));
    const { world } = lab.engine;
    const host = Object.values(world.hosts).find(({ vms }) => vms.length > 0)!;
    lab.after(MINUTE);
    lab.inject({ kind: 'storagePathLoss', host: host.id, path: 'active' });
    if (world.hosts[host.id].pathStallUntil === null) continue;
    const vms = host.vms.toSorted();
    lab.after(10 * MINUTE);
    const freezes = world.outages.past.filter(isFreeze);
    expect(freezes.map(({ vm }) => vm).toSorted(), `in ${sample.name}`).toEqual(vms);
    for (const { vm, because } of freezes) {
      expect(downMs(vmSpans(vm, lab.state(), new Map()), world.now)).toBe(switchMs(host));
      expect(eventOf(world.history, because)?.kind).toBe('storagePathLost');
    }
    paused += 1;
  }
  expect(paused).toBeGreaterThan(3);
});

it('given more outages than a record keeps, some of them before the strip, then Downtime has them all', () => {
  const lab = openDatacenter('reference');
  const { engine } = lab;
  for (let i = 0; i < 2 * MAX_PAST_OUTAGES; i += 1) {
    accepted(engine, 'resetVm', { vm: 'vm:1' });
    lab.after(HOUR / 2 + MINUTE);
  }
  const listed = answer(engine, 'recentDowntime', { of: 'machines', least: MAX_PAST_OUTAGES, period: 'all' });
  const older = new Map(listed.map(({ of, spans }) => [of, spans]));
  const { outages } = answer(engine, 'outages', { vm: 'vm:1' });
  expect(outages).toHaveLength(2 * MAX_PAST_OUTAGES);
  expect(downMs(vmSpans('vm:1', lab.state(), older), engine.world.now)).toBe(sumOf(outages, ({ ms }) => ms));
  expect(stripSpans(['vm:1'], lab.state(), older).length).toBeLessThan(3);
});

/** A forecast takes typical durations, so these datacenters draw none at random. */
const withoutJitter = (name: string, fault?: Fault): Opened => {
  const sample = productDatacenter(name);
  const lab = consoleOf(createEngine({ ...sample, timing: { ...sample.timing, jitter: false } }));
  if (fault) lab.inject(fault);
  lab.after(5 * MINUTE);
  return lab;
};

/** Plays on, and returns how much longer people have waited. */
const furtherWait = (lab: Opened, act: () => void): number => {
  const before = incidentOf(lab)?.ms ?? 0;
  act();
  lab.after(HOUR);
  expect(incidentOf(lab).to).not.toBeNull();
  return incidentOf(lab).ms - before;
};

const SITE_LOSS: Fault = { kind: 'siteLoss', site: 'site:1' };

it('given a failover to replicas, then its dialog, its button and its ending have the same wait', () => {
  const lab = withoutJitter('replica', SITE_LOSS);
  const { plan, failoverWaits } = answer(lab.engine, 'wayBack', {});
  const way = plan.replicaFailover!;
  const forecast = answer(lab.engine, 'replicaForecast', { vms: way.back, kind: 'unplanned', point: 0 });
  const waitMs = furtherWait(lab, () => {
    for (const { name, args } of replicaFailoverActions(way)) accepted(lab.engine, name, args);
  });
  expect(forecast).toMatchObject({ waitMs });
  expect(failoverWaits.replicas!.ms).toBe(waitMs);
});

it.each([true, false])(
  'given a site failover (forced: %s), then its dialog has the wait of its ending',
  (forced) => {
    const lab = withoutJitter('two-sites', forced ? SITE_LOSS : undefined);
    const args = { site: 'site:1', to: 'site:2', forced, updateDns: true } as const;
    const { waitMs } = answer(lab.engine, 'siteFailoverForecast', args);
    expect(waitMs).toBe(furtherWait(lab, () => accepted(lab.engine, 'failOverSite', args)));
  },
);

it('given the story A dead node, then its slides have the wait that the Overview gives for its faults', () => {
  const { beats, scenario } = played('a-dead-node');
  const lab = consoleOf(createEngine({ ...scenario, orders: [] }));
  const second = beats[3].whatIfs[0].scene;
  for (const [at, host, { figures }] of [
    [4 * SECOND, 'host:2', beats[3]],
    [beats[3].to + MINUTE, 'host:3', second],
  ] as const) {
    lab.engine.runUntil(at);
    lab.inject({ kind: 'nodePowerLoss', host });
    const { ending } = answer(lab.engine, 'film', {})!;
    expect.soft(figures[0]).toMatchObject({ label: 'People waited', value: formatDuration(ending!.ms) });
  }
}, 60_000);
