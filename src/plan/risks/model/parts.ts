/** The parts of a datacenter that can fail, as cases, strikes and the picture name them. */
import { type CaseKind, type FailureCase, isSingle } from './analysis.ts';
import type { Strike } from '../../../simulation/domain/failures/strike.ts';

/**
 * A part that can fail in a single failure case, or a virtual machine. `name` is the object's name, except that a path,
 * drive or adapter uses its host's, a controller its array's, and a witness its cluster's. A datacenter's only site has
 * an empty name. `which` is the network of an adapter, or the letter of a controller.
 */
export type PlanPart = {
  kind: Exclude<CaseKind, 'pair' | 'maintenance'> | 'vm' | 'store' | 'equipment';
  name: string;
  which?: string;
};

export const isAbout = (
  mark: Pick<PlanPart, 'kind'> & Partial<PlanPart>,
  { kind, name, which }: PlanPart,
): boolean => mark.kind === kind && (mark.name ?? name) === name && (mark.which ?? which) === which;

/** Returns the parts that fail in a case. */
export const partsOfCase = ({ kind, hosts, faults: [fault] }: FailureCase): PlanPart[] => {
  const named = (name: unknown = '') => String(name);
  switch (kind) {
    case 'host':
    case 'pair':
    case 'maintenance':
      return hosts.map((name) => ({ kind: 'host', name }));
    case 'path':
    case 'drive':
      return [{ kind, name: hosts[0] }];
    case 'adapter':
      return [{ kind, name: hosts[0], which: named(fault.network) }];
    case 'controller':
      return [{ kind, name: named(fault.array), which: named(fault.controller) }];
    default:
      return [{ kind, name: named(fault[NAMED_BY[kind]]) }];
  }
};

const NAMED_BY = {
  array: 'array',
  site: 'site',
  siteLink: 'siteLink',
  switch: 'network',
  witness: 'cluster',
  directory: 'server',
} as const;

/** Returns the index of the single-failure case in which a part fails, or -1 if there is none. */
export const caseIndexOfPart = ({ cases }: { cases: readonly FailureCase[] }, part: PlanPart): number =>
  cases.findIndex((one) => isSingle(one) && partsOfCase(one).some((it) => isAbout(it, part)));

/** Returns null for the attack, and where nothing can fail. */
export const partOfStrike = ({ failure, subject, part, which }: Strike): PlanPart | null => {
  if (failure === 'ransomware' || (subject === null && failure !== 'site')) return null;
  const kinds = { host: 'host', patching: 'host', storage: 'array', array: 'array', site: 'site' } as const;
  return { kind: part ?? kinds[failure], name: subject ?? '', ...(which && { which }) };
};
