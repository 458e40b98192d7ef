import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { CaseFile } from '../random-runs/case-file.ts';
import { smallSamples } from '../datacenters/product-datacenters.ts';
import { IS_THOROUGH, sampleSize } from '../sample-size.ts';
import { CHECKS, type Check } from './checks.ts';
import { disasterHistory } from './disaster-histories.ts';
import { replicaHistory } from './replica-histories.ts';
import { sweptDatacenter, sweptHistory } from './histories.ts';
import { historyOf, shrinkHistory } from './shrunk.ts';
import { sweep } from './sweep.ts';
import { upgradeHistory } from './upgrade-histories.ts';

const seeds = (count: number) => Array.from({ length: count }, (_, i) => `sample-sweep-${i}`);

const FOUND = new URL('./found/', import.meta.url);

/** The check that the description of a case names. An error can come from any of them. */
const finderOf = ({ description }: CaseFile): Record<string, Check> => {
  const name = String(description).split(': ')[1];
  return name in CHECKS ? { [name]: CHECKS[name] } : CHECKS;
};

describe('the sweep', () => {
  it.each(readdirSync(FOUND))(
    'given %s, which it once found, then all that the console claims is true',
    (name) => {
      const file = JSON.parse(readFileSync(new URL(name, FOUND), 'utf8')) as CaseFile;
      expect(sweep(historyOf(file)!, IS_THOROUGH ? CHECKS : finderOf(file))).toEqual([]);
    },
  );

  it.each(seeds(sampleSize(3, 500)))(
    'given the history %s, then all that the console claims is true',
    (seed) => {
      expect(sweep(sweptHistory(seed))).toEqual([]);
    },
  );

  it.each(Array.from({ length: sampleSize(1, 60) }, (_, i) => `sample-replica-${i}`))(
    'given the history %s with replicas, then all that the console claims is true',
    (seed) => {
      expect(sweep(replicaHistory(seed))).toEqual([]);
    },
  );

  it.each(Array.from({ length: sampleSize(1, 60) }, (_, i) => `sample-upgrade-${i}`))(
    'given the history %s with an upgrade, then all that the console claims is true',
    (seed) => {
      expect(sweep(upgradeHistory(seed))).toEqual([]);
    },
  );

  it.each(Array.from({ length: sampleSize(1, 60) }, (_, i) => `sample-disaster-${i}`))(
    'given the history %s with a disaster, then all that the console claims is true',
    (seed) => {
      expect(sweep(disasterHistory(seed))).toEqual([]);
    },
  );

  it('given slowness during the recovery from a disaster, then the first scene begins with the film', () => {
    expect(sweep(disasterHistory('sample-disaster-25'), { film: CHECKS.film })).toEqual([]);
  });

  it('given its datacenters, then most have a cluster of 2016 or later, and each small sample is among them', () => {
    const all = seeds(200).map(sweptDatacenter);
    const recent = all.filter(({ clusters }) => Number(clusters.at(0)?.os) >= 2016);
    expect(recent.length).toBeGreaterThan(all.length / 2);
    expect(all.map(({ name }) => name)).toEqual(
      expect.arrayContaining(smallSamples().map(({ name }) => name)),
    );
  });
});

describe('given the false claim that no virtual machine is ever starting', () => {
  const claim = (when: Check['when']): Record<string, Check> => ({
    claim: {
      when,
      untrue: ({ world }) =>
        Object.values(world.vms).flatMap(({ name, phase }) =>
          phase.kind === 'starting' ? `it starts: ${name}` : [],
        ),
    },
  });
  const history = seeds(40)
    .map(sweptHistory)
    .find((it) => it.journal.length > 2 && sweep(it, claim('event')).length > 0)!;

  it('when it is checked only at the end, then it is missed', () => {
    expect(sweep(history, claim('end'))).toEqual([]);
  });

  it('when it is checked after every event, then it is found and shrunk to a file with fewer actions', () => {
    const [untrue] = sweep(history, claim('event'));
    const { file, commands } = shrinkHistory(history, untrue, claim('event'));
    expect(commands).toBeLessThan(history.journal.length);
    expect(sweep(historyOf(file)!, claim('event'))[0]).toMatch(/^\d+ ms: claim: it starts: /);
  });
});
