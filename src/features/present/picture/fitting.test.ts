/** A story can be about any datacenter, and its picture must fit a slide. */
import { expect, it } from 'vitest';
import { fileOf } from '../../../domain/new-datacenter/file.ts';
import { typicalMix } from '../../../domain/new-datacenter/mix.ts';
import { INITIAL_ANSWERS, withAnswer } from '../../../domain/new-datacenter/sizing.ts';
import { createSeekableRun } from '../../../learn/story/seekable-run.ts';
import { voters } from '../../../store/selectors/clusters/voters.ts';
import { scenarioIn } from '../../../testing/case-file.ts';
import { consoleOf } from '../../../view-models/testing/datacenter.ts';
import { createEngine } from '../../../engine/engine.ts';
import { drawingOf, WIDE } from './drawing.ts';
import { EVERYTHING } from './framing.ts';
import { PIXEL } from './geometry.ts';

const CASES = [2, 5, 8, 9, 12, 16, 17, 32].flatMap((hosts) => [WIDE.h, 60].map((h) => ({ hosts, h })));

it.each(CASES)(
  'given $hosts hosts and a height of $h, then the picture fits, and counts the hosts that it leaves out',
  ({ hosts, h }) => {
    const { values } = withAnswer(INITIAL_ANSWERS, { hosts, machines: typicalMix(4 * hosts) });
    const scenario = scenarioIn({ orders: [], ...fileOf(values) });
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
