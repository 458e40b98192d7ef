import { expect, it } from 'vitest';
import { OS_KEYS, OS_NAMES, type ClusterOs } from '../../../domain/versions/cluster-os.ts';
import type { ClusterProposal } from '../../../domain/clusters/cluster-proposal.ts';
import type { HostId } from '../../../domain/ids.ts';
import { answer } from '../../answers/queries.ts';
import { createEngine } from '../../engine.ts';
import { datacenter } from '../../testing/datacenters.ts';

/** Validates NODE1, NODE2 and so on, which run these versions and are in no cluster. */
const validated = (...versions: ClusterOs[]) => {
  const scenario = datacenter({ nodes: versions.length, vmsPerNode: 0 });
  const hosts = scenario.hosts.map((host, i) => ({ ...host, os: versions[i] }));
  const engine = createEngine({ ...scenario, hosts, clusters: [] });
  const nodes = Object.keys(engine.world.hosts) as HostId[];
  const { tests } = (answer(engine, 'clusterProposal', { nodes }) as ClusterProposal).validation;
  return (name: string) => tests.find((test) => test.name === name)!;
};

it('given hosts of any two versions, in any order, then each is named with its own, and the older one has to change', () => {
  for (const [i, older] of OS_KEYS.entries())
    for (const newer of OS_KEYS.slice(i + 1))
      for (const versions of [
        [older, newer],
        [newer, older],
      ]) {
        const [old, recent] = [older, newer].map((os) => `NODE${versions.indexOf(os) + 1}`);
        const test = validated(...versions);
        expect(test('Validate Operating System Versions').findings).toMatchObject([
          {
            level: 'Failed',
            text: `${old} runs ${OS_NAMES[older]}, but ${recent} runs ${OS_NAMES[newer]}. All nodes of a new cluster need the same version.`,
            next: `Leave out ${old}, or install ${OS_NAMES[newer]} on it.`,
          },
        ]);
        for (const [n, os] of versions.entries())
          expect(test('List Operating System Information').says).toMatch(
            new RegExp(`NODE${n + 1}: ${OS_NAMES[os]} (Enterprise|Datacenter)`),
          );
      }
});

it('given three versions, then both older hosts are reported', () => {
  const { findings } = validated('2019', '2025', '2022')('Validate Operating System Versions');
  expect(findings.map(({ about }) => about)).toEqual([['host:1'], ['host:3']]);
});
