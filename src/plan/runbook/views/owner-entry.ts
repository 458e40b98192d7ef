/** Decides what a name does that is typed over an owner or a contact. It never changes other steps without asking. */
import {
  contactNamed,
  contactOf,
  ownStepsOwnedBy,
  placeOfStep,
  withContactRenamed,
  withOwner,
  withoutContact,
  withPhone,
  type OwnedStep,
} from '../../../simulation/domain/failures/edits.ts';
import type { Contact, OwnRunbook, StepRole } from '../../../simulation/domain/failures/runbook.ts';
import { counted, listed } from '../../../simulation/domain/text/listed.ts';
import type { FieldEntry, RunbookChange } from './in-place-field.tsx';

const ROLE_NAMES: Record<StepRole, string> = {
  manager: 'Manager',
  administrator: 'Administrator',
  supplier: 'Supplier',
};

/** Returns "the steps of the manager and 2 own steps", or nothing for a contact who takes no step. */
export const dutiesOf = (runbook: OwnRunbook, { name, roles = [] }: Contact): string => {
  const own = ownStepsOwnedBy(runbook, name).length;
  return listed(
    [...roles.map((role) => `the ${role}'s steps`), ...(own > 0 ? [counted(own, 'own step')] : [])],
    4,
  );
};

/** Finds a step of the page in any state of the runbook. Returns null if another window has removed it. */
export type FindStep = (runbook: OwnRunbook) => OwnedStep | null;

export const stepFinder =
  (shown: OwnRunbook, { own, role }: OwnedStep): FindStep =>
  (now) => {
    const place = own === null ? null : placeOfStep(now, shown.steps[own]);
    return place === -1 ? null : { own: place, role };
  };

export const ownerIn = (runbook: OwnRunbook, find: FindStep): Contact | undefined => {
  const step = find(runbook);
  return step ? contactOf(runbook, step) : undefined;
};

const onStep =
  (find: FindStep, change: (now: OwnRunbook, step: OwnedStep) => OwnRunbook): RunbookChange =>
  (now) => {
    const step = find(now);
    return step ? change(now, step) : now;
  };

export const ownerEntry = (runbook: OwnRunbook, find: FindStep, name: string): FieldEntry => {
  const give = onStep(find, (now, it) => withOwner(now, it, name));
  const [step, former] = [find(runbook), ownerIn(runbook, find)];
  if (!step || !former) return give;
  const known = contactNamed(runbook, name);
  const correct: RunbookChange = (now) => withContactRenamed(now, former.name, name);
  if (known?.name === former.name) return correct;
  const mayBeCorrected = name !== '' && !known;
  const isOnlyHere =
    !former.phone && !former.roles?.length && ownStepsOwnedBy(runbook, former.name).length === 1;
  if (step.own !== null && (!mayBeCorrected || isOnlyHere)) return give;
  const steps = step.own === null ? `all the ${step.role}'s steps` : 'this step';
  const duties = `${former.name} takes ${dutiesOf(runbook, former)}.`;
  return {
    title: name ? `Replace ${former.name} with ${name}?` : `Remove ${former.name} as owner?`,
    text: mayBeCorrected ? `${duties} A corrected name keeps all steps and the phone number.` : duties,
    answers: [
      ...(mayBeCorrected ? [{ label: 'Correct the name', change: correct }] : []),
      { label: name ? `Give ${steps} to ${name}` : `Remove from ${steps}`, change: give },
    ],
  };
};

/** A number belongs to a person. A step without an owner gets its role as one. */
export const phoneEntry = (find: FindStep, phone: string): RunbookChange =>
  onStep(find, (now, it) => {
    const owner = contactOf(now, it)?.name;
    if (owner) return withPhone(now, owner, phone);
    const name = it.role ? ROLE_NAMES[it.role] : `Owner of own step ${it.own! + 1}`;
    return withPhone(withOwner(now, it, name), name, phone);
  });

export const removalOf = (runbook: OwnRunbook, contact: Contact): Exclude<FieldEntry, RunbookChange> => {
  const duties = dutiesOf(runbook, contact);
  return {
    title: `Remove ${contact.name}?`,
    text: duties ? `No owner remains for ${duties}.` : `${contact.name} takes no step.`,
    answers: [{ label: 'Remove contact', change: (now) => withoutContact(now, contact.name) }],
  };
};

export const contactNameEntry = (runbook: OwnRunbook, contact: Contact, name: string): FieldEntry => {
  if (name === '') return removalOf(runbook, contact);
  const change: RunbookChange = (now) => withContactRenamed(now, contact.name, name);
  const other = contactNamed(runbook, name);
  if (!other || other.name === contact.name) return change;
  const phone = other.phone ?? contact.phone;
  return {
    title: `Join ${contact.name} with ${other.name}?`,
    text: `${other.name} is already a contact, and takes the steps of both${phone ? `, with the number ${phone}` : ''}.`,
    answers: [{ label: 'Join contacts', change }],
  };
};
