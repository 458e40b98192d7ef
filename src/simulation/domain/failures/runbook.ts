/** What people add to the simulated recovery: their own steps, who does what, and whom to call. It is private. */
import { MINUTE, type SimMs } from '../units.ts';

/** The failures that have a runbook. */
export const RUNBOOK_FAILURES = ['host', 'array', 'site', 'ransomware'] as const;
export type RunbookFailure = (typeof RUNBOOK_FAILURES)[number];

/** Who takes the simulated steps. */
export const STEP_ROLES = ['manager', 'administrator', 'supplier'] as const;
export type StepRole = (typeof STEP_ROLES)[number];

/** `alongside` and `blocking` begin with the failure, and the recovery waits for the second. `last` follows the recovery. */
export const STEP_TIMINGS = ['alongside', 'blocking', 'last'] as const;

export type OwnStep = {
  text: string;
  owner?: string | undefined;
  failures: RunbookFailure[];
  minutes: number;
  timing: (typeof STEP_TIMINGS)[number];
};

export type Contact = { name: string; phone?: string | undefined; roles?: StepRole[] | undefined };

/** A step's `owner` is the `name` of a contact, so a phone number is entered once. */
export type OwnRunbook = { steps: OwnStep[]; contacts: Contact[]; notes?: string | undefined };

export const EMPTY_RUNBOOK: OwnRunbook = { steps: [], contacts: [] };

export const RUNBOOK_LIMITS = {
  steps: 100,
  contacts: 100,
  text: 200,
  name: 80,
  notes: 2_000,
  minutes: 10_080,
};

type Steps = {
  readonly steps: readonly (Omit<OwnStep, 'failures'> & { failures: readonly RunbookFailure[] })[];
};

/** Returns how long the recovery from a failure waits for blocking steps, which are taken one after another. */
export const blockingMs = (runbook: Steps | undefined, failure: RunbookFailure): SimMs =>
  (runbook?.steps ?? [])
    .filter(({ timing, failures }) => timing === 'blocking' && failures.includes(failure))
    .reduce((sum, { minutes }) => sum + minutes * MINUTE, 0);

/** The `command` in the event of `setRunbook`. */
export const RUNBOOK_COMMAND = 'Change runbook';

/** What a neutral copy has in place of a text. */
const NEUTRAL_TEXT = /^((Step|Contact|Phone|Name)\d+)?$/;

const isNeutral = ({ steps, contacts, notes }: OwnRunbook): boolean =>
  [
    notes,
    ...steps.flatMap(({ text, owner }) => [text, owner]),
    ...contacts.flatMap(({ name, phone }) => [name, phone]),
  ].every((text = '') => NEUTRAL_TEXT.test(text));

/** Files are searched before they are checked, so any value may be here. */
const isPrivateRunbook = (data: object): boolean => {
  const isList = (list: unknown) => Array.isArray(list) && list.every(Boolean);
  if (!('contacts' in data && 'steps' in data)) return false;
  return !isList(data.steps) || !isList(data.contacts) || !isNeutral(data as OwnRunbook);
};

/** Searches plain data of any format for a runbook with its own texts, or for an action that enters one. */
export const hasRunbook = (data: unknown): boolean =>
  typeof data === 'object' &&
  data !== null &&
  (isPrivateRunbook(data) || Object.values(data).some(hasRunbook));
