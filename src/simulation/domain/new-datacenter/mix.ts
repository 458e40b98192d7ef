/** A typical mix of roles for a total of virtual machines. It is our assumption, not the result of a survey. */
import { sum } from '../../../lib/format/numbers.ts';
import { MAX_PER_ROLE, NO_MACHINES, type FormValues, type RoleKey } from './values.ts';

type Mix = FormValues['machines'];

/** The roles of the first machines. Two domain controllers are enough for any total. */
const FIRST: readonly RoleKey[] = [
  'domain-controller',
  'file-server',
  'web-aspnet',
  'sql-server',
  'domain-controller',
  'web-aspnet',
];

/** Shares out of 40 machines, not counting the domain controllers. */
const SHARES: readonly (readonly [RoleKey, number])[] = [
  ['web-aspnet', 10],
  ['line-of-business', 10],
  ['sql-server', 6],
  ['terminal-server', 6],
  ['file-server', 4],
  ['exchange', 2],
];

/** The roles of the mix could hold 596 machines. */
export const MAX_IN_MIX = 500;

/** Returns the role that is furthest behind its share (Sainte-Laguë), so a larger total never takes a machine away. */
const nextRole = (mix: Mix): RoleKey => {
  const open = SHARES.filter(([role]) => mix[role] < MAX_PER_ROLE);
  return open
    .map(([role, share]) => ({ role, claim: share / (2 * mix[role] + 1) }))
    .reduce((best, one) => (one.claim > best.claim ? one : best)).role;
};

export const typicalMix = (total: number): Mix => {
  const mix = { ...NO_MACHINES };
  for (let i = 0; i < Math.min(total, MAX_IN_MIX); i += 1) mix[FIRST.at(i) ?? nextRole(mix)] += 1;
  return mix;
};

export const mixTotalOf = (mix: Mix): number => sum(Object.values(mix));
