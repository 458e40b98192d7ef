import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { afterFreeze, isFreeze, pastStopsOf, stopOf, stopsAmong } from '../../domain/outages/freezes.ts';
import type { Outage, Vm } from '../../domain/records/virtual-machines.ts';
import { HOUR, SECOND } from '../../domain/units.ts';
import { parseScenarioText } from '../../scenario/parse.ts';
import { machineOutages } from '../business/figures/losses.ts';
import { createEngine, reopenEngine, type Engine } from '../engine.ts';
import { stateHash } from '../kernel/hash.ts';
import type { World } from '../kernel/world.ts';
import { accepted, inject } from '../testing/run.ts';
import { storedForm } from './form.ts';

const read = parseScenarioText(
  readFileSync(new URL('../../../../scenarios/guest-disk-lost/case.json', import.meta.url), 'utf8'),
);
if (!read.ok) throw new Error('the case is a datacenter file');
const { scenario } = read;

const withStops = <R extends Pick<Vm, 'outage' | 'pastOutages'>>(record: R): R => ({
  ...record,
  outage: stopOf(record),
  pastOutages: pastStopsOf(record),
});

const frozenPartsOf = <O extends Outage>(outages: readonly O[]) =>
  outages.flatMap((it) => {
    const { frozenUntil, memory: _, ...rest } = it;
    if (frozenUntil === undefined) return [];
    return isFreeze(it) ? rest : { ...rest, to: afterFreeze(it).from, sequel: 'sameCause' };
  });

/** Returns what version 42 stored for the same history. Only the freezes of machines say what followed them. */
const asVersion42 = (world: World): { version: number } => {
  const { records, outages, ...rest } = storedForm(world);
  const { past, others = [], frozenVms: _, ...log } = outages;
  const open = records.guestClusters.flatMap(({ id, outage }) => (outage ? { ...outage, of: id } : []));
  const state = {
    ...rest,
    records: {
      ...records,
      vms: records.vms.map(withStops),
      guestClusters: records.guestClusters.map(withStops),
    },
    outages: {
      ...log,
      past: stopsAmong(past),
      others: stopsAmong(others),
      freezes: frozenPartsOf(machineOutages(world)),
      applicationFreezes: frozenPartsOf([...others, ...open]),
    },
  };
  const isOfToday = (key: string) => key === 'frozenUntil';
  const text = JSON.stringify({ ...state, version: 42 }, (key, value: unknown) =>
    isOfToday(key) ? undefined : value,
  );
  return JSON.parse(text) as { version: number };
};

/** The array is down for 10 s, which only freezes, and later for 3 min, which ends in crashes. */
const playedUntil = (at: number): Engine => {
  const engine = createEngine(scenario);
  for (const [i, seconds] of [10, 20, 60, 240].entries()) {
    if (seconds * SECOND > at) break;
    engine.runUntil(seconds * SECOND);
    if (i % 2 === 0) inject(engine, { kind: 'arrayDown', array: 'array:1' });
    else accepted(engine, 'healEverything', {});
  }
  engine.runUntil(at);
  return engine;
};

it.each([
  ['in a freeze', 15 * SECOND],
  ['after a freeze', 30 * SECOND],
  ['in an outage that began frozen', 200 * SECOND],
  ['after an outage that began frozen', 2 * HOUR],
])(
  'given a datacenter that version 42 stored %s, then it opens and continues with the records of today',
  (_, at) => {
    const engine = playedUntil(at);
    const stored = asVersion42(engine.world);
    expect(stored).toMatchObject({ outages: { freezes: { 0: {} }, applicationFreezes: { 0: {} } } });
    const opened = reopenEngine(stored, scenario);
    for (const until of [at, 3 * HOUR]) {
      for (const one of [engine, opened]) one.runUntil(until);
      expect(stateHash(opened.world)).toBe(stateHash(engine.world));
      expect(opened.world.outages).toEqual({ others: [], ...engine.world.outages });
    }
  },
);
