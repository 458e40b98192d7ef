/**
 * Runs the script of each action in each sample that offers it, and compares it with the action (`both-ways.ts`). The
 * whole table needs `--mode thorough`.
 */
import { expect, it } from 'vitest';
import type { CommandName } from '../../../simulation/protocol/commands.ts';
import { eachNth, IS_THOROUGH } from '../../../testing/sample-size.ts';
import { bothWays } from './both-ways.ts';
import { SCRIPTED } from './cases.ts';
import { sampleCases, SAMPLES } from './sample-cases.ts';

/** These need a fault or a setting that no sample has. `same-as-dialog.test.ts` runs them in scenarios. */
const IN_NO_SAMPLE: readonly CommandName[] = [
  'ejectDvd',
  'reconnectVm',
  'bringWitnessOnline',
  'startInitialReplication',
  'importInitialReplica',
  'resyncVmReplication',
  'expandReplica',
];

/** Returns the differences, or null if the sample has no case with a script. */
const compareIn = async (name: CommandName, sample: string): Promise<string | null> => {
  for (const one of sampleCases(name, sample)) {
    const result = await bothWays(one);
    if (result !== null) return result;
  }
  return null;
};

it.each([
  ['upgradeCluster', 'windows-server-2016'],
  ['updateCluster', 'two-node'],
  ['plannedFailover', 'replica'],
] as const)('given the stages of %s in %s, then its script does what its job does', async (name, sample) => {
  expect(await compareIn(name, sample)).toBe('');
});

it.each(eachNth(9, SCRIPTED))(
  'given the script of %s, then it ends in the state of its dialog, and never has less reserve',
  async (name) => {
    const results: string[] = [];
    const first = SCRIPTED.indexOf(name) % SAMPLES.length;
    for (const sample of [...SAMPLES.slice(first), ...SAMPLES.slice(0, first)]) {
      const result = await compareIn(name, sample);
      if (result !== null && results.push(result) && !IS_THOROUGH) break;
    }
    expect(results.length > 0, 'whether a sample offers it').toBe(!IN_NO_SAMPLE.includes(name));
    expect(results.filter(Boolean).slice(0, 2).join('\n\n')).toBe('');
  },
  600_000,
);
