/** A storage pool that is catching up lacks a spare only for a while, so nobody should buy a host for it. */
import { expect, it } from 'vitest';
import type { TimedAction } from '../../../simulation/domain/scenario.ts';
import { HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import { runCase } from '../../../simulation/replay/conditions/run-case.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { needsRepair } from './setup.ts';
import { historyOf } from '../../../simulation/what-if/testing/histories.ts';
import { savedOf } from './job.ts';
import { analyze } from './testing/analyze.ts';
import { fixLabels } from '../model/fix-text.ts';

const SAMPLE = productDatacenter('hyperconverged');

it.each([HOUR, 48 * HOUR])(
  'given a host that is back after %d ms, then the fix for its pool is to wait',
  (awayMs) => {
    const orders: TimedAction[] = [
      { at: 0, do: 'injectFault', fault: 'nodePowerLoss', host: SAMPLE.hosts[0].name },
      { at: awayMs, do: 'healEverything' },
    ];
    const untilMs = awayMs + 4 * MINUTE;
    const { actions, scenario } = historyOf(SAMPLE, orders, untilMs);
    const { world } = runCase({ ...scenario, orders, untilMs }).engine;
    expect(needsRepair(world, scenario)).toBe(true);

    const analysis = analyze({ saved: savedOf(scenario, world, actions) });
    const found = analysis.weakPoints.flatMap(({ remedy }) => remedy?.found ?? []);
    const fixes = new Set(found.map((it) => fixLabels(it, SAMPLE.hosts.length, analysis.broken).heading));
    expect(fixes).toEqual(
      new Set(['Add a replica site', 'Add a second switch', 'Wait for the storage pool']),
    );
    expect(analysis.notes.at(-1)).toMatch(/^Maintenance is not played .* Volume1 is being repaired/);
  },
);
