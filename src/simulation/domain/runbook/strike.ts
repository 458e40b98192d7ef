/** One failure that a continuity plan answers, and its title. */
import type { FailureKind } from './runbook.ts';

/** A failure of one host, array or site, by its name. null: the attack, or the fire in a datacenter without sites. */
export type Strike = { failure: FailureKind; subject: string | null };

export const isSameStrike = (a: Strike, b: Strike): boolean =>
  a.failure === b.failure && a.subject === b.subject;

export const FAILURE_TITLES: Record<FailureKind, string> = {
  host: 'A host fails',
  array: 'Storage is destroyed',
  site: 'Fire',
  ransomware: 'Ransomware',
};

export const strikeTitle = ({ failure, subject }: Strike): string => {
  if (subject === null) return FAILURE_TITLES[failure];
  return failure === 'site'
    ? `Fire in ${subject}`
    : `${subject} ${failure === 'host' ? 'fails' : 'is destroyed'}`;
};
