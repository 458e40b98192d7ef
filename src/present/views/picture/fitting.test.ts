/** A story can be about any datacenter, and its picture must fit a slide. */
import { expect, it } from 'vitest';
import { newDatacenterFileOf } from '../../../simulation/domain/new-datacenter/file.ts';
import { typicalMix } from '../../../simulation/domain/new-datacenter/mix.ts';
import { INITIAL_ANSWERS, withAnswer } from '../../../simulation/domain/new-datacenter/sizing.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { hostNamed, inject } from '../../../simulation/engine/testing/run.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { createSeekableRun } from '../../story/seekable-run.ts';
import { voters } from '../../../console/store/selectors/clusters/voters.ts';
import { scenarioIn } from '../../../testing/random-runs/case-file.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { drawingOf, WIDE } from './drawing.ts';
import { EVERYTHING } from './framing.ts';
import { PIXEL } from './geometry.ts';

const CASES = [2, 5, 8, 9, 12, 16, 17, 32].flatMap((hosts) => [WIDE.h, 60].map((h) => ({ hosts, h })));

it.each(CASES)(
  'given $hosts hosts and a height of $h, then the picture fits, and counts the hosts that it leaves out',
  ({ hosts, h }) => {
    const { values } = withAnswer(INITIAL_ANSWERS, { hosts, machines: typicalMix(4 * hosts) });
    const scenario = scenarioIn({ orders: [], ...newDatacenterFileOf(values) });
    const lab = consoleOf(createEngine(scenario));
    const { services } = createSeekableRun(scenario, null).work();
    const view = { camera: EVERYTHING, selected: null, newsSince: Infinity, isLive: false, services };
    const instant = { state: lab.state(), outage: null, voters: voters(lab.store) };
    const { size, panels, rows } = drawingOf(instant, view, { ...WIDE, h });
    const leftOut = Number(/not shown: (\d+)/.exec(panels[0].label)?.[1] ?? 0);
    expect(size.h).toBeLessThanOrEqual(h + PIXEL);
    expect([panels[0].hosts.length + leftOut, rows[0].tiles.length > 0]).toEqual([hosts, true]);
  },
);

it('given a host failure among 200 machines, then the one that stays down is named, and the hosts count the others', () => {
  const { values } = withAnswer(INITIAL_ANSWERS, { hosts: 6, machines: typicalMix(200) });
  const scenario = scenarioIn({ orders: [], ...newDatacenterFileOf(values) });
  const [stuck, ...others] = scenario.vms.filter(({ on }) => on === scenario.hosts[0].name);
  stuck.possibleOwners = [stuck.on];
  const engine = createEngine(scenario);
  inject(engine, { kind: 'nodePowerLoss', host: hostNamed(engine, stuck.on) });
  engine.runUntil(30 * MINUTE);
  const lab = consoleOf(engine);
  const view = { camera: EVERYTHING, selected: null, newsSince: 0, isLive: false };
  const [{ servers }] = drawingOf(
    { state: lab.state(), outage: null, voters: voters(lab.store) },
    view,
    WIDE,
  ).panels;
  const [icons, rows] = [true, false].map((is) =>
    servers.flatMap(({ tiles }) => tiles.filter(({ isIcon }) => isIcon === is)),
  );
  expect(rows.map(({ machine }) => machine.vm.name)).toEqual([stuck.name]);
  expect(new Set(icons.map(({ rect }) => rect.w.toFixed(2))).size).toBe(1);
  expect(sumOf(servers.slice(1), ({ words }) => parseInt(words.at(0) ?? '0', 10))).toBe(others.length);
});
