/** The six failures that Plan answers, and one case of such a failure. */
import type { RunbookFailure } from './runbook.ts';
import { capitalizeFirst } from '../text/listed.ts';

export const FAILURE_KINDS = ['host', 'storage', 'patching', 'array', 'site', 'ransomware'] as const;
export type FailureKind = (typeof FAILURE_KINDS)[number];

export const FAILURE_CLASSES = {
  host: 'Everyday',
  storage: 'Everyday',
  patching: 'Everyday',
  array: 'Disaster',
  site: 'Disaster',
  ransomware: 'Attack',
} as const satisfies Record<FailureKind, string>;

export const isEveryday = (failure: FailureKind): boolean => FAILURE_CLASSES[failure] === 'Everyday';

export type FailingPart = 'switch' | 'adapter' | 'equipment' | 'controller' | 'path' | 'drive';

/**
 * `subject` names the host, array or site that fails. null: the attack, the fire in a datacenter without sites, or nothing
 * that could fail. With `part`, it names that part, or the host or array that has it. `which` is the network of an adapter,
 * or the letter of a controller.
 */
export type Strike = { failure: FailureKind; subject: string | null; part?: FailingPart; which?: string };

export type RunbookStrike = { failure: RunbookFailure; subject: string | null };

export const isOfRunbook = (strike: Strike): strike is RunbookStrike =>
  strike.part === undefined && strike.failure !== 'storage' && strike.failure !== 'patching';

export const isSameStrike = (a: Strike, b: Strike): boolean =>
  a.failure === b.failure && a.subject === b.subject && a.part === b.part && a.which === b.which;

export const FAILURE_LABELS: Record<FailureKind, string> = {
  host: 'Host or switch',
  storage: 'Storage outage',
  patching: 'Patching',
  array: 'Storage destroyed',
  site: 'Fire',
  ransomware: 'Ransomware',
};

/** Stored results name their drill by its title. */
export const RUNBOOK_TITLES: Record<RunbookFailure, string> = {
  host: 'A host fails',
  array: 'Storage is destroyed',
  site: 'Fire',
  ransomware: 'Ransomware',
};

/** Returns what fails, for the middle of a sentence: `NODE1`, `the LAN switch`. */
export const subjectText = ({ subject, part, which }: Strike): string =>
  ({
    switch: `the ${subject} switch`,
    adapter: `the adapter of ${subject} on ${which}`,
    controller: `controller ${which} of ${subject}`,
    path: `a storage path of ${subject}`,
    drive: `the drives of ${subject}`,
    equipment: String(subject),
  })[part ?? 'equipment'];

export const strikeTitle = (strike: Strike): string => {
  const { failure, subject, part } = strike;
  if (subject === null) return FAILURE_LABELS[failure];
  if (failure === 'site') return `Fire in ${subject}`;
  const name = part && part !== 'equipment' ? capitalizeFirst(subjectText(strike)) : subject;
  const verb = part === 'drive' ? 'fail' : 'fails';
  return `${name} ${failure === 'patching' ? 'is patched' : failure === 'array' ? 'is destroyed' : verb}`;
};
