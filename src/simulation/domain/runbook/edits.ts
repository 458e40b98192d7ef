/** The changes that the runbook's page makes. Each returns the whole runbook, for the action `setRunbook`. */
import { nameKey } from '../names.ts';
import type { Contact, OwnRunbook, OwnStep, StepRole } from './runbook.ts';

/** An own step by its index, or the simulated steps of a role. */
export type OwnedStep = { own: number | null; role: StepRole | null };

const contactNamed = ({ contacts }: OwnRunbook, name: string | undefined): Contact | undefined =>
  contacts.find((it) => name !== undefined && nameKey(it.name) === nameKey(name));

/** Returns who takes a step. */
export const contactOf = (runbook: OwnRunbook, { own, role }: OwnedStep): Contact | undefined => {
  if (own === null) return runbook.contacts.find(({ roles }) => role !== null && roles?.includes(role));
  const { owner } = runbook.steps[own];
  return owner === undefined ? undefined : (contactNamed(runbook, owner) ?? { name: owner });
};

const withContact = (
  runbook: OwnRunbook,
  name: string,
  change: (contact: Contact) => Contact,
): OwnRunbook => {
  const known = contactNamed(runbook, name);
  const contacts = known
    ? runbook.contacts.map((it) => (it === known ? change(it) : it))
    : [...runbook.contacts, change({ name })];
  return { ...runbook, contacts: contacts.filter(({ phone, roles = [] }) => phone || roles.length > 0) };
};

/** Replaces the step at `index`, or with null adds one. A step of null removes it. */
export const withOwnStep = (runbook: OwnRunbook, index: number | null, step: OwnStep | null): OwnRunbook => ({
  ...runbook,
  steps: runbook.steps.toSpliced(index ?? runbook.steps.length, 1, ...(step ? [step] : [])),
});

/** An empty number removes it. */
export const withPhone = (runbook: OwnRunbook, name: string, typed: string): OwnRunbook =>
  withContact(runbook, name.trim(), ({ name: known, roles }) => ({
    name: known,
    ...(roles && { roles }),
    ...(typed.trim() && { phone: typed.trim() }),
  }));

/** An empty name removes the owner. The former owner keeps their phone number, among the other numbers. */
export const withOwner = (runbook: OwnRunbook, step: OwnedStep, typed: string): OwnRunbook => {
  const name = typed.trim();
  const { own, role } = step;
  if (own !== null) {
    const { owner: _, ...rest } = runbook.steps[own];
    return withOwnStep(runbook, own, { ...rest, ...(name && { owner: name }) });
  }
  if (role === null) return runbook;
  const former = contactOf(runbook, step);
  const freed = former
    ? withContact(runbook, former.name, (it) => ({ ...it, roles: it.roles!.filter((one) => one !== role) }))
    : runbook;
  return name ? withContact(freed, name, (it) => ({ ...it, roles: [...(it.roles ?? []), role] })) : freed;
};
