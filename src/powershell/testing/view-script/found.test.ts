/** Random cases beyond the thorough sample in which a rolling job and its script once differed. */
import { expect, it } from 'vitest';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import type { CommandName } from '../../../simulation/protocol/commands.ts';
import { bothWays } from './both-ways.ts';
import { randomCases } from './cases.ts';

const caseOf = (name: CommandName, os: ClusterOs, state: number) =>
  [...randomCases(name, os, state + 1, state)].at(0);

it.each([
  ['a machine with the move type Quick', '2012R2', 55],
  ['a paused machine', '2012R2', 56],
  ['two quick migrations and an overloaded node', '2016', 42],
  ['load balancing during Setup', '2022', 17],
  ['a role that fails back to the resumed node', '2022', 32],
  ['two machines in one role', '2022', 60],
] as const)(
  'given %s, then the upgrade and its script leave each machine on the same host',
  async (_, os, state) => {
    expect(await bothWays(caseOf('upgradeCluster', os, state)!)).toBe('');
  },
);

it.each([42, 68])(
  'given a node that no script could restart (%i), then the update is refused too',
  (state) => {
    expect(caseOf('updateCluster', '2008R2', state)).toBeUndefined();
  },
);
