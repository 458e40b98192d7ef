/** The rules of geometry hold for every bundled datacenter with every fault, and for seeded ones. `unit:thorough` takes all. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { FAULT_KINDS, type FaultKind } from '../../../simulation/domain/faults.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { createEngine, fork, type Engine } from '../../../simulation/engine/engine.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { randomScenario } from '../../../simulation/engine/testing/random-scenario.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { checkedCounter } from '../../../testing/checked-cases.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { flowOf } from '../../view-models/flow/flow.ts';
import { serviceTilesOf } from '../../view-models/flow/service-tiles.ts';
import { consoleOf } from '../../view-models/testing/datacenter.ts';
import { mapOf } from './testing/geometry.ts';
import { COMPANIES, withFault } from './testing/companies.ts';
import { same } from '../../../lib/same.ts';

/** The smallest layout, and the panes of windows from 390 to 2560 px wide, in the pixels of the layout. */
const SIZES = [
  { w: 260, h: 0 },
  { w: 390, h: 440 },
  { w: 480, h: 260 },
  { w: 622, h: 440 },
  { w: 768, h: 700 },
  { w: 840, h: 490 },
  { w: 1_110, h: 620 },
  { w: 1_590, h: 890 },
  { w: 2_560, h: 1_300 },
];
const SECONDS = [3, 25, 100, 280];

/** Returns every nth of the cases, from another one for each datacenter, and all in a thorough run. */
const shareOf = <T>(cases: readonly T[], nth: number, index: number): T[] =>
  cases.filter((_, i) => (i + index) % sampleSize(nth, 1) === 0);

/** Returns the datacenters in a file: the file itself, or those that a lesson or story contains. */
const scenariosIn = (value: unknown): Scenario[] => {
  if (typeof value !== 'object' || value === null) return [];
  const read = 'hosts' in value && parseScenario(value);
  return read && read.ok ? [read.scenario] : Object.values(value).flatMap(scenariosIn);
};

const BUNDLED = ['datacenters', 'lessons', 'stories'].flatMap((folder) =>
  readdirSync(`public/${folder}`, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.json'))
    .toSorted()
    .flatMap((file) =>
      scenariosIn(JSON.parse(readFileSync(`public/${folder}/${file}`, 'utf8'))).map(
        (scenario) => [`${folder}/${file}`, scenario] as const,
      ),
    ),
);

const SEEDED = [
  ...COMPANIES,
  ...Array.from(
    { length: 15 },
    (_, i) => [`${i + 1} hosts`, datacenter({ nodes: i + 1, vmsPerNode: 1 + ((5 * i) % 9) })] as const,
  ),
  ...Array.from(
    { length: sampleSize(10, 100) },
    (_, i) => [`seed layout ${i}`, randomScenario(`layout ${i}`)] as const,
  ),
];

const pictureOf = (engine: Engine) => mapOf(consoleOf(engine).state(), answer(engine, 'work', {}).services);

/** Each datacenter gets the largest failures, and its own share of the other kinds. */
const kindsFor = (index: number): FaultKind[] => {
  const largest: FaultKind[] = ['nodePowerLoss', 'siteLoss', 'ransomwareAttack'];
  return [...new Set([...largest, ...shareOf(FAULT_KINDS, 40, index)])];
};

const countFaults = checkedCounter('faults that were drawn', {
  tests: BUNDLED.length + SEEDED.length,
  min: 190,
});

it.each([...BUNDLED, ...SEEDED].map((one, i) => [...one, i] as const))(
  'given %s with any fault, then its layout stays, nothing overlaps, and wires and piles are at their cause',
  (_, scenario, index) => {
    const healthy = createEngine(scenario);
    const calm = pictureOf(healthy);
    if (!calm) return countFaults(0);
    const sizes = shareOf(SIZES, 3, index);
    const faultsIn = (picture: typeof calm, when: string) =>
      sizes.flatMap((size) => picture.faultsAt(size).map((fault) => `${when}, ${size.w} px: ${fault}`));
    const found = faultsIn(calm, 'calm');
    let drawn = 0;
    for (const kind of kindsFor(index)) {
      const engine = withFault(healthy, kind);
      if (!engine) continue;
      drawn += 1;
      for (const seconds of shareOf(SECONDS, 4, index + drawn)) {
        engine.runUntil(healthy.world.now + seconds * SECOND);
        const picture = pictureOf(engine)!;
        // A disaster brings the assumed stores into view.
        if (Object.keys(engine.world.disasters).length === 0 && !same(picture.structure, calm.structure))
          found.push(`${kind} after ${seconds} s: the layout has changed`);
        found.push(...faultsIn(picture, `${kind} after ${seconds} s`));
      }
    }
    countFaults(drawn);
    expect(found.slice(0, 5)).toEqual([]);
  },
);

const SAMPLES = BUNDLED.filter(([file]) => file.startsWith('datacenters'));

/** Starts as many migrations as are accepted, up to `count`, to the hosts that are farthest from theirs in the picture. */
const migrate = (engine: Engine, way: 'quickMigrate' | 'liveMigrate', count: number): number => {
  const hosts = Object.values(engine.world.hosts).toReversed();
  let started = 0;
  for (const { id: vm } of Object.values(engine.world.vms))
    if (started < count && hosts.some(({ id: to }) => engine.order(way, { vm, to }).ok)) started += 1;
  return started;
};

const countPhases = checkedCounter('migration phases that were drawn', { tests: SAMPLES.length, min: 150 });

it.each(SAMPLES.map((one, i) => [...one, i] as const))(
  'given %s with one or several migrations, then memory flows from its machine to its labeled array, past all others',
  (_, scenario, index) => {
    const healthy = createEngine(scenario);
    const sizes = shareOf(SIZES, 9, index);
    const found: string[] = [];
    let drawn = 0;
    for (const [way, count] of [
      ['quickMigrate', 1],
      ['quickMigrate', 5],
      ['liveMigrate', 2],
    ] as const) {
      const engine = fork(healthy);
      const seen = new Set<string>();
      const running = () => Object.values(engine.world.migrations).filter(({ endedAt }) => endedAt === null);
      if (migrate(engine, way, count) === 0) continue;
      for (
        ;
        running().length > 0 && seen.size < sampleSize(5, 50);
        engine.runUntil(engine.world.now + SECOND)
      ) {
        const phases = running()
          .map(({ phase }) => phase.kind)
          .join();
        if (seen.has(phases)) continue;
        seen.add(phases);
        drawn += 1;
        const picture = pictureOf(engine)!;
        for (const size of sizes)
          found.push(...picture.faultsAt(size).map((fault) => `${phases}, ${size.w} px: ${fault}`));
      }
    }
    countPhases(drawn);
    expect(found.slice(0, 5)).toEqual([]);
  },
);

const waysOf = (engine: Engine) => {
  const state = consoleOf(engine).state();
  const { services } = answer(engine, 'work', {});
  return flowOf(state, serviceTilesOf(services, state, { count: services.length, isPlain: false }), []).ways;
};

const countWires = checkedCounter('wires that turned green', { tests: SAMPLES.length, min: 34 });

it.each(SAMPLES.map((one, i) => [...one, i] as const))(
  'given %s with any fault that is repaired, then each green wire ends at the machine where its red one did',
  (_, scenario, index) => {
    const healthy = createEngine(scenario);
    const strays: string[] = [];
    let turned = 0;
    for (const kind of kindsFor(index)) {
      const engine = withFault(healthy, kind);
      if (!engine) continue;
      engine.runUntil(engine.world.now + 30 * SECOND);
      engine.order('healEverything', {});
      const later = fork(engine);
      later.runUntil(engine.world.now + 900 * SECOND);
      const ends = answer(later, 'work', {}).services.flatMap(({ wait }) => wait?.to ?? []);
      for (const end of [...new Set(ends)].toSorted((a, b) => a - b).slice(0, sampleSize(2, 20))) {
        if (end <= engine.world.now) continue;
        engine.runUntil(end - 1);
        const red = waysOf(engine).filter(({ tone }) => tone === 'error');
        engine.runUntil(end);
        for (const { tile, vm, tone } of waysOf(engine)) {
          const before = red.find((way) => way.tile === tile);
          if (!before || tone !== 'good' || vm === null) continue;
          turned += 1;
          if (vm !== before.vm) strays.push(`${kind}: ${tile} ends at ${vm}, not ${before.vm}`);
        }
      }
    }
    countWires(turned);
    expect(strays).toEqual([]);
  },
);
