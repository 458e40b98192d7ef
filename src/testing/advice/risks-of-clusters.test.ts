/** Risks with several clusters, of which one may be empty or down. The sample has five machines on CLUSTER-A. */
import { expect, it } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { firstRow, riskPageOf, rowLabelOf } from '../../plan/risks/model/page/page.ts';
import { riskRowsOf } from '../../plan/risks/model/page/rows.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import type { History } from '../../simulation/engine/testing/random-history.ts';
import { membersOf } from '../../plan/components/risk-tiles/members.ts';
import { consoleOf } from '../../console/view-models/testing/datacenter.ts';
import { savedOf } from '../../plan/risks/worker/job.ts';
import { analyze } from '../../plan/risks/worker/testing/analyze.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';

const SAMPLE = productDatacenter('replica');

/** Site A loses power, and the first `moved` machines are failed over. */
const risksAfter = (moved: number, isRestored: boolean) => {
  const engine = createEngine(SAMPLE);
  const { world } = engine;
  const journal: History['journal'] = [];
  const order: typeof engine.order = (name, args) => {
    journal.push({ at: world.now, name, args } as History['journal'][number]);
    const reply = engine.order(name, args);
    expect(reply).toMatchObject({ ok: true });
    return reply;
  };
  const site = Object.values(world.sites).find(({ name }) => name === 'Site A')!.id;
  engine.runUntil(20 * MINUTE);
  order('injectFault', { fault: { kind: 'siteLoss', site } });
  engine.runUntil(25 * MINUTE);
  for (const { id } of Object.values(world.vms).slice(0, moved))
    order('failOverVm', { vm: id, point: 0, start: true });
  engine.runUntil(30 * MINUTE);
  if (isRestored) order('healFault', { fault: Object.values(world.faults)[0].id });
  engine.runUntil(45 * MINUTE);
  const analysis = analyze({ saved: savedOf(SAMPLE, world, journal), singlesOnly: true });
  const rows = riskRowsOf(analysis, membersOf(consoleOf(engine).state()));
  return {
    first: firstRow(analysis, rows, false).name,
    pages: rows.map((row) => riskPageOf(analysis, rows, row)),
    labels: rows.map((row) => rowLabelOf(analysis, row, false)!.figure),
  };
};

it('given all machines on their replicas and the first site restored, then Risks opens on them, and the empty cluster has no all-clear', () => {
  const { first, pages, labels } = risksAfter(5, true);
  expect(first).toBe('CLUSTER-B');
  expect(pages[0]).toMatchObject({ sentence: 'No virtual machine is available on CLUSTER-A.' });
  expect(pages[0].detail).not.toContain('No failure');
  expect(new Set(pages[0].tiles.map(({ figure }) => figure))).toEqual(new Set(['No machines']));
  // Its array. If its site is destroyed, the recovery plan goes back to the former primaries in the first site.
  expect(labels).toEqual(['No machines', expect.stringMatching(/^1\sweak point$/)]);
  expect(pages[1].risks.find(({ kind }) => kind === 'site')!.cell!.failover).toMatchObject({ machines: 5 });
});

it.each([
  [0, 'CLUSTER-A'],
  [1, 'CLUSTER-B'],
  [5, 'CLUSTER-B'],
])(
  'given a lost site and %i machines failed over, then Risks opens on %s, and the dead cluster has no tile',
  (moved, name) => {
    const { first, pages, labels } = risksAfter(moved, false);
    expect([first, labels[0], pages[0].tiles]).toEqual([name, 'Not running', []]);
  },
);

it('given machines in both clusters, and replicas only for those of the first, then Risks opens on the second, and the first speaks only for itself', () => {
  const { first, pages } = risksAfter(1, true);
  expect(first).toBe('CLUSTER-B');
  expect(pages[0].detail).toContain('leaves a machine down here, but some do elsewhere.');
});
