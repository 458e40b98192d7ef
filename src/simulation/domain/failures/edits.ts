/** The changes that the runbook's page makes. Each returns the whole runbook, for the action `setRunbook`. */
import { merged } from '../../../lib/merge.ts';
import { nameKey } from '../names.ts';
import type { Contact, OwnRunbook, OwnStep, StepRole } from './runbook.ts';

/** An own step by its index, or the simulated steps of a role. */
export type OwnedStep = { own: number | null; role: StepRole | null };

const isSameName = (a: string | undefined, b: string): boolean =>
  a !== undefined && nameKey(a) === nameKey(b);

/** Returns the contacts, then the owners of own steps who are not among them. */
export const contactsOf = ({ contacts, steps }: OwnRunbook): Contact[] => {
  const all = [...contacts, ...steps.flatMap(({ owner }) => (owner === undefined ? [] : { name: owner }))];
  return Array.from(Map.groupBy(all, ({ name }) => nameKey(name)).values(), ([first]) => first);
};

export const contactNamed = (runbook: OwnRunbook, name: string | undefined): Contact | undefined =>
  contactsOf(runbook).find((it) => isSameName(name, it.name));

export const ownStepsOwnedBy = ({ steps }: OwnRunbook, name: string): OwnStep[] =>
  steps.filter(({ owner }) => isSameName(owner, name));

/** Returns who takes a step. */
export const contactOf = (runbook: OwnRunbook, { own, role }: OwnedStep): Contact | undefined =>
  own === null
    ? runbook.contacts.find(({ roles }) => role !== null && roles?.includes(role))
    : contactNamed(runbook, runbook.steps[own].owner);

/** Adds the contact if it is new. */
export const withContact = (
  runbook: OwnRunbook,
  name: string,
  change: (it: Contact) => Contact,
): OwnRunbook => {
  const known = runbook.contacts.find((it) => isSameName(name, it.name));
  const contacts = known
    ? runbook.contacts.map((it) => (it === known ? change(it) : it))
    : [...runbook.contacts, change({ name })];
  return { ...runbook, contacts };
};

/** Finds a step that was read earlier. Its index is of no use, because another window may have removed a step since. */
export const placeOfStep = ({ steps }: OwnRunbook, step: OwnStep): number => {
  const same = steps.findIndex((it) => JSON.stringify(it) === JSON.stringify(step));
  return same < 0 ? steps.findIndex(({ text }) => text === step.text) : same;
};

/** Replaces a step, and keeps what has changed in it since it was read. Without `before` it adds, and with null it removes. */
export const withOwnStep = (
  runbook: OwnRunbook,
  before: OwnStep | undefined,
  step: OwnStep | null,
): OwnRunbook => {
  const [{ steps }, at] = [runbook, before ? placeOfStep(runbook, before) : -1];
  if (!before || at < 0) return { ...runbook, steps: steps.concat(step ?? []) };
  return {
    ...runbook,
    steps: step ? steps.with(at, merged(before, step, steps[at]).value) : steps.toSpliced(at, 1),
  };
};

/** An empty number removes it. */
export const withPhone = (runbook: OwnRunbook, name: string, phone: string): OwnRunbook =>
  withContact(runbook, name, (contact) => {
    const { phone: _, ...rest } = contact;
    return { ...rest, ...(phone && { phone }) };
  });

const ownedBy = (step: OwnStep, owner: string): OwnStep => {
  const { owner: _, ...rest } = step;
  return { ...rest, ...(owner && { owner }) };
};

/** Corrects a name everywhere. A contact that already has the new name takes over the steps, and keeps its own number. */
export const withContactRenamed = (runbook: OwnRunbook, from: string, to: string): OwnRunbook => {
  const steps = runbook.steps.map((it) => (isSameName(it.owner, from) ? ownedBy(it, to) : it));
  const [old, other] = [from, to].map((name) => runbook.contacts.find((it) => isSameName(name, it.name)));
  const roles = [...new Set([old, other].flatMap((it) => it?.roles ?? []))];
  const joined = { ...old, ...other, name: to, ...(roles.length > 0 && { roles }) };
  const contacts = runbook.contacts.flatMap((it) =>
    it === (old ?? other) ? joined : it === other ? [] : it,
  );
  return { ...runbook, steps, contacts };
};

/** The steps of the contact stay, without an owner. */
export const withoutContact = (runbook: OwnRunbook, name: string): OwnRunbook => ({
  ...runbook,
  steps: runbook.steps.map((it) => (isSameName(it.owner, name) ? ownedBy(it, '') : it)),
  contacts: runbook.contacts.filter((it) => !isSameName(name, it.name)),
});

/** An empty name removes the owner. A former owner with a phone number stays a contact. */
export const withOwner = (runbook: OwnRunbook, step: OwnedStep, name: string): OwnRunbook => {
  const { own, role } = step;
  if (own !== null) return { ...runbook, steps: runbook.steps.with(own, ownedBy(runbook.steps[own], name)) };
  if (role === null) return runbook;
  const contacts = runbook.contacts.flatMap((it) => {
    if (!it.roles?.includes(role)) return it;
    const roles = it.roles.filter((one) => one !== role);
    return it.phone || roles.length > 0 ? { ...it, roles } : [];
  });
  const freed = { ...runbook, contacts };
  return name ? withContact(freed, name, (it) => ({ ...it, roles: [...(it.roles ?? []), role] })) : freed;
};
