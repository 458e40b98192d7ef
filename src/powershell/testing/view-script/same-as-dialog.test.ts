/**
 * The script of View Script leads to the same state as its dialog. `compared.ts` lists what may differ. For one action:
 * `vitest run same-as-dialog -t "script of moveGroup,"`, with `--mode thorough` for all versions and scenarios.
 */
import { expect, it } from 'vitest';
import type { ActionName } from '../../../simulation/domain/actions.ts';
import { OS_KEYS } from '../../../simulation/domain/versions/cluster-os.ts';
import { scriptOf } from '../../view-script/script-of.ts';
import { tablesOf } from '../../view-script/testing/tables-of.ts';
import { toPrompt } from '../../view-script/script-text.ts';
import {
  preparationOf,
  sourceEndsOf,
  targetEndsOf,
} from '../../../console/features/virtual-machines/replica/preparation.ts';
import { openShell } from '../shell-lab.ts';
import { scenarioIn } from '../../../testing/random-runs/case-file.ts';
import { IS_THOROUGH, sampleSize } from '../../../testing/sample-size.ts';
import { bothWays } from './both-ways.ts';
import {
  BY_HAND,
  SCRIPTED,
  fixedCases,
  randomCases,
  REPLICA_FILES,
  WITHOUT_REPLICAS,
  type Case,
} from './cases.ts';

/** Compares cases until so many had a script. */
const compare = async (cases: Iterable<Case>, max: number): Promise<string[]> => {
  const results: string[] = [];
  for (const one of cases) {
    const result = await bothWays(one);
    if (result !== null && results.push(result) >= max) break;
  }
  return results;
};

/** In the small sample, only each fourth action and those without a fixed case get a random one. They take the versions in turns. */
const versionsFor = (turn: number, hasFixedCase: boolean) => {
  if (IS_THOROUGH) return OS_KEYS;
  return hasFixedCase && turn % 4 !== 0 ? [] : [OS_KEYS[turn % OS_KEYS.length]];
};

it.each(SCRIPTED)(
  'given the script of %s, when it is run, then the state is that after its dialog',
  async (name) => {
    const results = await compare(fixedCases(name), sampleSize(1, 20));
    for (const os of versionsFor(SCRIPTED.indexOf(name), results.length > 0))
      results.push(...(await compare(randomCases(name, os, sampleSize(2, 12)), sampleSize(1, 6))));
    expect(results.length, 'cases with a script').toBeGreaterThan(0);
    expect([...new Set(results)].filter(Boolean).slice(0, 3).join('\n\n')).toBe('');
  },
);

it.each([
  ['configureVmReplication', 3],
  ['enableReplication', 2],
  ['suspendVmReplication', 1],
  ['resumeVmReplication', 1],
  ['removeVmReplication', 3],
  ['deleteOtherCopy', 1],
  ['resetReplicaStatistics', 1],
  ['startReplica', 2],
  ['configureReplicaServer', 1],
  ['startTestFailover', 1],
  ['failOverVm', 2],
  ['startInitialReplication', 1],
] as const)(
  'given %s with a network, a volume, a disk, an end or an hourly point, then it has the same script',
  async (name, count) => {
    expect(await compare(fixedCases(name, REPLICA_FILES), count)).toEqual(
      Array.from({ length: count }, () => ''),
    );
  },
);

it('given two clusters without brokers, when the script of Enable replication is run, then the replica is connected and is being copied', async () => {
  const { engine, result } = openShell(scenarioIn({ ...WITHOUT_REPLICAS, orders: [] }));
  const tables = tablesOf(engine.world);
  const sources = sourceEndsOf(tables, ['vm:1']);
  const [target] = targetEndsOf(tables, sources);
  const script = scriptOf({ tables, destinations: null }, [
    ...preparationOf([target, ...sources]).map(({ order }) => order),
    {
      name: 'enableReplication',
      args: { vm: 'vm:1', to: target.host, lun: null, excludedDisks: [], start: true, connected: true },
    },
  ]);
  if ('none' in script) throw new Error(script.none);
  expect(await result(`$ErrorActionPreference = 'Stop'\n${toPrompt(script)}`)).toMatchObject({
    outcome: 'succeeded',
  });
  expect(engine.world.vms['vm:1'].replica).toMatchObject({
    connected: true,
    state: 'InitialReplicationInProgress',
  });
});

const firstCase = (name: ActionName, isBare: boolean): Case => {
  for (const one of fixedCases(name))
    if (Object.values(one.engine.world.arrays).some(({ bare }) => bare) === isBare) return one;
  throw new Error(`No scenario has ${name}.`);
};

it('given a formatted LUN of a bare array, then presenting it has a script with the same result', async () => {
  expect(await bothWays(firstCase('presentLun', true))).toBe('');
});

it.each(BY_HAND)('given %s, then there is nothing to run', async (name) => {
  const first = firstCase(name, false);
  expect(await bothWays(first)).toBeNull();
});
