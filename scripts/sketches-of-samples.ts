/** The sketch of each sample, by its file. */
import { readdirSync, readFileSync } from 'node:fs';
import { createEngine } from '../src/simulation/engine/engine.ts';
import { sketchOf, type SketchData } from '../src/console/features/map/sketch-of.ts';
import { LIVE } from '../src/simulation/protocol/frames.ts';
import { fullContent } from '../src/simulation/replay/play/frames.ts';
import { parseScenarioText } from '../src/simulation/scenario/parse.ts';
import { applyFrame, createDatacenterStore } from '../src/console/store/datacenter-store.ts';

const FOLDER = new URL('../public/datacenters/', import.meta.url);

const sketchIn = (file: string): SketchData => {
  const read = parseScenarioText(readFileSync(new URL(file, FOLDER), 'utf8'));
  if (!read.ok) throw new Error(`${file}: ${read.problems[0].field} ${read.problems[0].reason}`);
  const store = createDatacenterStore();
  applyFrame(store, {
    ...LIVE,
    ...fullContent(createEngine(read.scenario).world),
    seq: 1,
    full: true,
    at: 0,
    transport: { mode: 'paused', speed: 1, reached: 0 },
    events: [],
    datacenter: null,
  });
  return sketchOf(store.getState());
};

export const sketchesOfSamples = (): Record<string, SketchData> =>
  Object.fromEntries(readdirSync(FOLDER).map((file) => [file, sketchIn(file)]));
