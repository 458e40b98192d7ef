import { expect, it } from 'vitest';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { isPrivate } from '../../domain/import/real-names.ts';
import { contactOf, withOwner, withOwnStep, withPhone } from '../../domain/failures/edits.ts';
import { EMPTY_RUNBOOK, type OwnRunbook } from '../../domain/failures/runbook.ts';
import { renamedDesign } from '../../replay/files/neutral/renamed-design.ts';
import { setupOf } from '../../replay/setup/setup-of.ts';
import { parseScenario } from '../../scenario/parse.ts';
import { toFile } from '../../scenario/to-file.ts';
import { createEngine, reopenEngine } from '../engine.ts';
import { storedForm } from '../stored/form.ts';
import { accepted } from '../testing/run.ts';

const FILE = productDatacenter('two-node');
const RUNBOOK: OwnRunbook = {
  steps: [
    { text: 'Evacuate hall 7', owner: 'Ms Okafor', failures: ['site'], minutes: 15, timing: 'blocking' },
  ],
  contacts: [{ name: 'Ms Okafor', phone: '555-0110', roles: ['manager'] }],
  notes: 'Meet at the dock.\nThe key is in the safe.',
};

it('given a runbook, when the datacenter is stored or started over, then it is kept, until it is emptied', () => {
  const engine = createEngine(FILE);
  accepted(engine, 'setRunbook', RUNBOOK);
  const setup = setupOf(reopenEngine(storedForm(engine.world), null).world, FILE);
  expect(parseScenario(toFile(setup))).toMatchObject({ scenario: { runbook: RUNBOOK } });

  const again = createEngine(setup);
  accepted(again, 'setRunbook', { steps: RUNBOOK.steps, contacts: [] });
  expect(setupOf(again.world, setup).runbook).toEqual({ steps: RUNBOOK.steps, contacts: [] });
  accepted(again, 'setRunbook', EMPTY_RUNBOOK);
  expect(setupOf(again.world, setup).runbook).toBeUndefined();
});

it('given a runbook in a file or an action, then it is private, and neutral names leave only its times', () => {
  const action = { at: 0, name: 'setRunbook', args: RUNBOOK };
  const file = { ...FILE, runbook: RUNBOOK };
  expect([isPrivate(FILE), isPrivate(file), isPrivate(FILE, [action])]).toEqual([false, true, true]);
  const { scenario, renamedAction } = renamedDesign(file);
  expect(JSON.stringify([scenario, renamedAction(action)])).not.toMatch(/hall 7|Okafor|555-|dock|safe/);
  const [step] = scenario.runbook!.steps;
  expect(step).toMatchObject({ minutes: 15, timing: 'blocking', owner: scenario.runbook!.contacts[0].name });
});

it('given one owner for a role and an own step, when a phone is typed once, then both have it', () => {
  const [simulated, own] = [
    { own: null, role: 'administrator' as const },
    { own: 0, role: null },
  ];
  const step = withOwnStep(EMPTY_RUNBOOK, undefined, RUNBOOK.steps[0]);
  const both = withPhone(withOwner(withOwner(step, own, 'Kim'), simulated, 'kim'), 'Kim', '555-0120');
  expect([own, simulated].map((it) => contactOf(both, it)?.phone)).toEqual(['555-0120', '555-0120']);
  const changed = withOwner(both, simulated, 'Lee');
  expect(contactOf(changed, own)?.phone).toBe('555-0120');
  expect(contactOf(changed, simulated)).toEqual({ name: 'Lee', roles: ['administrator'] });
});
