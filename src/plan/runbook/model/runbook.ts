/** The runbook of one failure: the steps that were played, with the user's own steps, owners and phone numbers. */
import { contactOf } from '../../../simulation/domain/failures/edits.ts';
import {
  EMPTY_RUNBOOK,
  type Contact,
  type OwnRunbook,
  type StepRole,
} from '../../../simulation/domain/failures/runbook.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { nameKey } from '../../../simulation/domain/names.ts';
import { spanText } from '../../../simulation/domain/targets/time-text.ts';
import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { playIn } from '../../risks/model/table/cause.ts';
import { type Headline, isStranded, playHeadlineOf } from '../../risks/model/table/headline.ts';
import { isMiss } from '../../../simulation/domain/failures/judge.ts';
import { attackNoteOf } from '../../risks/model/table/attack.ts';
import { detailOf, foldedSteps } from '../../../simulation/domain/failures/step-text.ts';
import { isSameStrike, strikeTitle, type RunbookStrike } from '../../../simulation/domain/failures/strike.ts';
import type { RiskTable, Purchase } from '../../risks/model/table/table.ts';
import { cellsOfPlay } from '../../../simulation/domain/failures/column.ts';
import type { Cell, Play, PlayedStep } from '../../../simulation/domain/failures/outcome.ts';
import { returnText } from '../../risks/model/table/text.ts';

/** Times count from the failure. */
export type RunbookStep = {
  text: string;
  /** The order, the point and how to take the step, in sentences. It may be empty. */
  detail: string;
  /** It takes no time, and nothing waits for it. */
  isReminder?: true;
  fromMs: SimMs;
  toMs: SimMs;
  isAssumed: boolean;
  /** The index of an own step; null for a simulated one. */
  own: number | null;
  /** Who takes a simulated step. A step without `own` and `role` needs no person. */
  role: StepRole | null;
  owner: string | null;
  phone: string | null;
  /** All that it works on, of which `text` names only the first. */
  machines: string[];
  /** The services that are back with its end. */
  returns: Cell[];
};

export type Runbook = Omit<Headline, 'strike'> & {
  strike: RunbookStrike;
  title: string;
  steps: RunbookStep[];
  endMs: SimMs;
  withoutCopy: string[];
  /** The services that do not come back, and the first purchase that changes that. */
  stranded: Cell[];
  helps: Purchase | null;
  caveat: string | null;
  notes: string | null;
  /** The contacts that take no step of this runbook. */
  otherNumbers: Contact[];
};

type Unowned = Omit<RunbookStep, 'owner' | 'phone'>;

const noticedIn = ({ steps }: Play): SimMs => steps.find(({ kind }) => kind === 'notice')?.toMs ?? 0;

/** Own steps begin when the failure is noticed. Blocking ones follow each other, and so do those after the recovery. */
const ownStepsOf = (play: Play, runbook: OwnRunbook): Unowned[] => {
  const [{ strike, steps }, noticedMs] = [play, noticedIn(play)];
  const next = { blocking: noticedMs, last: Math.max(noticedMs, ...steps.map(({ toMs }) => toMs)) };
  return runbook.steps.flatMap(({ text, failures, minutes, timing }, own) => {
    if (!failures.some((it) => it === strike.failure)) return [];
    // A step that runs alongside begins after the blocking steps that are listed before it.
    const fromMs = next[timing === 'last' ? 'last' : 'blocking'];
    const toMs = fromMs + minutes * MINUTE;
    if (timing !== 'alongside') next[timing] = toMs;
    return { text, detail: '', fromMs, toMs, isAssumed: false, own, role: null, machines: [], returns: [] };
  });
};

const REMINDERS: readonly (readonly [StepRole, string])[] = [
  ['administrator', 'Disconnect the network. Switch off only what cannot be disconnected'],
  ['manager', 'Phone management, the insurer, a response firm and the police. Ask who else must be told'],
  ['administrator', 'Keep logs, disk and memory images. Find the date of the break-in'],
  ['administrator', 'Fetch the passwords for the backups, the domain and its restore mode'],
  ['administrator', 'Close the way in, and change all passwords'],
];

const reminderAt = (ms: SimMs, [role, text]: (typeof REMINDERS)[number]): Unowned => ({
  text,
  detail: '',
  isReminder: true,
  fromMs: ms,
  toMs: ms,
  isAssumed: false,
  own: null,
  role,
  machines: [],
  returns: [],
});

/** What the guides to ransomware ask for besides the recovery: once it is noticed, and after everything else. */
const remindersOf = (play: Play, own: OwnRunbook): Record<'first' | 'last', Unowned[]> => {
  if (play.strike.failure !== 'ransomware') return { first: [], last: [] };
  const endMs = Math.max(0, ...[...play.steps, ...ownStepsOf(play, own)].map(({ toMs }) => toMs));
  return {
    first: REMINDERS.map((it) => reminderAt(noticedIn(play), it)),
    last: [reminderAt(endMs, ['manager', 'Write down the lessons'])],
  };
};

/** A reader who takes the steps one by one must not wait days for a delivery. */
const isOvertaken = (step: PlayedStep, { steps }: Play): boolean =>
  step.role === 'supplier' &&
  steps.slice(steps.indexOf(step) + 1).some(({ role, fromMs }) => role !== null && fromMs < step.toMs);

/** The strike must be one that its column has played. */
export const runbookOf = (
  table: RiskTable,
  strike: RunbookStrike,
  own: OwnRunbook = EMPTY_RUNBOOK,
): Runbook => {
  const play = playIn(table, strike);
  const cells = cellsOfPlay(table.services, play);
  const simulated = foldedSteps(play.steps).map((step): Unowned => {
    const { text, fromMs, toMs, isAssumed, role, machines, services } = step;
    const returns = cells.filter(({ service, unknown }) => !unknown && services.includes(service));
    const detail = sentences(
      detailOf(step),
      // The services that return take the place of its length.
      step.kind === 'directory' && returns.length > 0 && `This takes about ${spanText(toMs - fromMs)}.`,
      isOvertaken(step, play) && 'Continue while you wait.',
    );
    return { text, detail, fromMs, toMs, isAssumed, own: null, role, machines, returns };
  });
  const reminders = remindersOf(play, own);
  const steps = [...reminders.first, ...ownStepsOf(play, own), ...simulated, ...reminders.last]
    .sort((a, b) => a.fromMs - b.fromMs)
    .map((step) => {
      const { name = null, phone = null } = contactOf(own, step) ?? {};
      return { ...step, owner: name, phone };
    });
  const owners = new Set(steps.flatMap(({ owner }) => (owner === null ? [] : nameKey(owner))));
  const stranded = cells.filter(isStranded);
  const isRescue = ({ before, after }: Purchase['changes'][number]) =>
    isSameStrike(before.strike, strike) &&
    isMiss(before) &&
    before.downtimeMs === null &&
    after.downtimeMs !== null;
  const summary = playHeadlineOf(table, strike, returnText);
  return {
    ...summary,
    strike,
    title: strikeTitle(strike),
    steps,
    endMs: Math.max(0, ...steps.map(({ toMs }) => toMs)),
    withoutCopy: play.withoutCopy,
    stranded,
    helps: table.purchases.find(({ changes, fix }) => !fix && changes.some(isRescue)) ?? null,
    caveat: strike.failure === 'ransomware' ? attackNoteOf(table, summary.cause) : null,
    notes: own.notes ?? null,
    otherNumbers: own.contacts.filter(({ name, phone }) => phone && !owners.has(nameKey(name))),
  };
};
