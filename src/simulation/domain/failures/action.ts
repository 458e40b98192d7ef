/** The action that changes the runbook. A datacenter file has the same fields. */
import { choice, group, list, text, whole, type Actions } from '../actions/field.ts';
import { RUNBOOK_FAILURES, RUNBOOK_LIMITS as MAX, STEP_ROLES, STEP_TIMINGS } from './runbook.ts';

const STEP = group({
  text: text('prose', { max: MAX.text }),
  owner: text('prose', { max: MAX.name, optional: true, description: 'Who takes the step' }),
  failures: list(choice(RUNBOOK_FAILURES), [1, RUNBOOK_FAILURES.length], {
    description: 'The failures after which the step is taken',
  }),
  minutes: whole([0, MAX.minutes], { unit: 'minutes', defaultValue: 0 }),
  timing: choice(STEP_TIMINGS, {
    defaultValue: 'alongside',
    description: 'alongside the recovery; blocking: the recovery waits for it; last: after the recovery',
  }),
});

const CONTACT = group({
  name: text('prose', { max: MAX.name }),
  phone: text('prose', { max: MAX.name, optional: true }),
  roles: list(choice(STEP_ROLES), [0, STEP_ROLES.length], {
    optional: true,
    description: 'The simulated steps that this contact takes',
  }),
});

export const RUNBOOK_FIELDS = {
  steps: list(STEP, [0, MAX.steps], { inForm: false, defaultValue: [], description: 'Your own steps' }),
  contacts: list(CONTACT, [0, MAX.contacts], { inForm: false, defaultValue: [] }),
  notes: text('prose', { max: MAX.notes, optional: true, description: 'Printed with each runbook' }),
};

export const RUNBOOK_ACTIONS = {
  setRunbook: {
    on: null,
    path: 'continuity/runbook',
    summary: 'Runbook: replaces your own steps, contacts and notes in the continuity plan',
    tag: 'Services',
    fields: RUNBOOK_FIELDS,
  },
} as const satisfies Actions;
