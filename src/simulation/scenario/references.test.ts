import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { eachNth } from '../../testing/sample-size.ts';
import type { Scenario } from '../domain/scenario.ts';
import { parseScenario, parseScenarioText } from './parse.ts';
import { followNames, type NamedKind } from './references.ts';
import { toFile } from './to-file.ts';

const objectsIn = (it: Scenario): [NamedKind, { name: string }[] | undefined][] => [
  ['vm', it.vms],
  ['host', it.hosts],
  ['cluster', it.clusters],
  ['site', it.sites],
  ['siteLink', it.siteLinks],
  ['array', it.arrays],
  ['lun', it.arrays.flatMap(({ luns }) => luns)],
  ['network', it.networks],
  ['server', it.servers],
  ['guestCluster', it.guestClusters],
  ['service', it.services],
  ['hostGroup', it.hostGroups],
];

it('given the cases of the rules, when all their objects are renamed, then each is valid, and keeps its timed entries', () => {
  const files = eachNth(8, globSync('scenarios/*/case.json').toSorted());
  const counts = ({ orders, expect: expected, randomFaults }: Scenario) => [
    orders.length,
    expected.length,
    randomFaults.length,
  ];
  const broken = files.flatMap((file) => {
    const read = parseScenarioText(readFileSync(file, 'utf8'));
    if (!read.ok) return [];
    const copy = JSON.parse(JSON.stringify(read.scenario)) as Scenario;
    for (const [kind, objects = []] of objectsIn(copy)) {
      followNames(copy, kind, new Map(objects.map(({ name }) => [name, `N${name}`])));
      for (const object of objects) object.name = `N${object.name}`;
    }
    expect(counts(copy)).toEqual(counts(read.scenario));
    const again = parseScenario(toFile(copy));
    return again.ok ? [] : `${file}: ${again.problems[0].field} ${again.problems[0].reason}`;
  });
  expect(files.length).toBeGreaterThan(20);
  expect(broken).toEqual([]);
});
