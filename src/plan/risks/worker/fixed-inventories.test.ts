/** A fix is played on the imported datacenter. Here it is made in the export instead, as its owner would, and imported again. */
import { expect, it } from 'vitest';
import type { Analysis } from '../model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { fixFor, otherWeaknesses } from '../model/risk-text.ts';
import { diceOf, type Dice } from '../../../simulation/engine/testing/dice.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { importOf, wholeExport, type Guest } from './testing/inventories.ts';

type Host = { name: string; size: number; cores: number; cpu: number; isPaused: boolean; uplinks: number };

/** All hosts reach the datastore `gold`, and only those that `stores` lists any other. */
type Estate = {
  hosts: Host[];
  guests: (Guest & { on: string[]; isRestarted: boolean })[];
  stores: Record<string, string[]>;
};

const estateOf = ({ below, pick }: Dice): Estate => {
  const [length, cpu] = [1 + below(4), pick([10, 45, 70, 85])];
  const hosts = Array.from({ length }, (_, i): Host => {
    const isPaused = i > 1 && below(5) === 0;
    return {
      name: `esx${i}`,
      size: pick([96, 128, 128]),
      cores: pick([16, 16, 32]),
      cpu: isPaused ? 0 : cpu + below(12),
      isPaused,
      uplinks: below(10) === 0 ? 1 : 2,
    };
  });
  const guests = hosts.flatMap(({ name: host, isPaused }, place) =>
    Array.from({ length: isPaused ? 0 : 2 + below(3) }, (_, i) => {
      const stores = length === 1 ? [`${host}-a`, `${host}-b`] : [`${host}-a`, place < 2 ? 'pair' : 'gold'];
      const on = length === 1 || below(6) === 0 ? [pick(stores), pick(stores)] : ['gold'];
      return {
        name: `${host}-vm${i}`,
        host,
        size: pick([8, 16, 24, 40]),
        on,
        isRestarted: on[0] !== 'gold' || below(15) > 0,
      };
    }),
  );
  const local = hosts.flatMap(({ name }) =>
    ['a', 'b'].map((it) => [`${name}-${it}`, [name]] as [string, string[]]),
  );
  return {
    hosts,
    guests,
    stores: { ...Object.fromEntries(local), ...(length > 1 && { pair: ['esx0', 'esx1'] }) },
  };
};

const analyzed = async ({ hosts, guests, stores }: Estate): Promise<Analysis> => {
  const files = wholeExport(
    { hosts: hosts.map(({ name }) => name), hostSize: 128, guests, stores },
    (rows) => {
      hosts.forEach((it, i) =>
        Object.assign(rows.vHost[i], {
          '# Memory': Math.ceil(it.size * 1_024),
          '# Cores': it.cores,
          'CPU usage %': it.cpu,
          'in Maintenance Mode': it.isPaused,
        }),
      );
      guests.forEach(
        (it, i) => (rows.vInfo[i]['HA Restart Priority'] = it.isRestarted ? 'medium' : 'disabled'),
      );
      rows.vNIC = rows.vNIC.filter((_, i) => i % 2 < hosts[i >> 1].uplinks);
    },
  );
  return (await importOf(files)).analysis;
};

const MEMORY: Partial<Record<string, number>> = {
  quarterMoreMemory: 1.25,
  halfMoreMemory: 1.5,
  moreMemory: 2,
};

const makeFix = (
  { hosts, guests, stores }: Estate,
  fix: NonNullable<FixCandidate['fixes']>[number],
): void => {
  if (fix.kind === 'memory') for (const it of hosts) it.size = Math.max(it.size, fix.gigabytes);
  if (fix.kind !== 'mend') return;
  const { topic, volume, vms = [], hosts: named = [] } = fix.evidence;
  if (topic === 'local-disk')
    for (const it of guests.filter(({ name }) => vms.includes(name)))
      it.on = it.on.map((store) => (store === volume ? 'gold' : store));
  else if (topic === 'reach') stores[volume!].push(...named);
  else if (topic === 'one-uplink')
    for (const it of hosts.filter(({ name }) => named.includes(name))) it.uplinks = 2;
  else throw new Error(`No edit of the export ends ${topic}.`);
};

const makeChange = (
  { hosts, guests, stores }: Estate,
  { kind, name }: FixCandidate['changes'][number],
): void => {
  if (kind === 'oneMoreNode') {
    const added = { ...hosts.at(-1)!, name: `esx${hosts.length}`, cpu: 0, isPaused: false };
    // A new host gets the datastores that all others share.
    if (new Set(stores.pair).size === hosts.length) stores.pair.push(added.name);
    hosts.push(added);
  } else if (kind === 'autoStart') guests.find((it) => it.name === name)!.isRestarted = true;
  else if (MEMORY[kind]) for (const it of hosts) it.size *= MEMORY[kind];
  else throw new Error(`No edit of the export makes ${kind}.`);
};

const fixedBy = (estate: Estate, { repairs, fixes = [], changes }: FixCandidate): Estate => {
  const fixed = structuredClone(estate);
  for (const it of fixed.hosts) it.isPaused &&= !repairs;
  for (const fix of fixes) makeFix(fixed, fix);
  for (const change of changes) makeChange(fixed, change);
  return fixed;
};

const isOverloaded = ({ hosts }: Estate): boolean => {
  const able = hosts.filter(({ isPaused }) => !isPaused);
  return able.some(
    (lost) => sumOf(hosts, (it) => it.cores * it.cpu) > 100 * (sumOf(able, (it) => it.cores) - lost.cores),
  );
};

it.each(Array.from({ length: sampleSize(4, 300) }, (_, i) => `fix-${i}`))(
  'given the export of %s, when a proposed fix is written into it, then its risk is gone, and no loss of a host overloads the others',
  async (seed) => {
    const estate = estateOf(diceOf(seed));
    const before = await analyzed(estate);
    for (const { remedy, cases, kind } of before.weakPoints.filter(
      (it) => it.origin === 'files' && it.remedy!.found,
    )) {
      const fixed = fixedBy(estate, remedy!.found!);
      const after = await analyzed(fixed);
      const subjects = cases.map((place) => before.cases[place].subject);
      const lost = after.cases.filter(
        ({ subject }, place) => subjects.includes(subject) && after.cells[place]!.verdict === 'down',
      );
      expect(
        { lost, isOverloaded: kind === 'host' && isOverloaded(fixed) },
        `${JSON.stringify(remedy!.found)}`,
      ).toEqual({ lost: [], isOverloaded: false });
    }
    for (const weakness of otherWeaknesses(before)) {
      const fixed = fixedBy(estate, fixFor(weakness));
      expect(otherWeaknesses(await analyzed(fixed))).not.toContainEqual(weakness);
      expect(weakness.topic === 'overloaded' && isOverloaded(fixed)).toBe(false);
    }
  },
);
