import { expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { inject } from '../../../simulation/engine/testing/run.ts';
import { referenceAt } from '../../../testing/datacenters/reference.ts';
import { SERVICE_ANSWERS } from './services.ts';

it('given a stopped domain controller, then a learner sees the Degraded directory, but not which server it is', () => {
  const engine = referenceAt();
  inject(engine, { kind: 'dcDown', server: 'server:1' });
  engine.runUntil(MINUTE);
  const { items } = SERVICE_ANSWERS.services(answer(engine, 'services', {}));
  const shown = [
    items.filter(({ trouble }) => trouble).map(({ state, trouble, down }) => ({ state, trouble, down })),
    SERVICE_ANSWERS.serviceTroubles(answer(engine, 'serviceTroubles', {})),
    SERVICE_ANSWERS.serviceOutages(answer(engine, 'serviceOutages', {})),
  ].map((it) => JSON.stringify(it));
  for (const text of shown) expect(text).toContain('Degraded');
  expect(shown.join()).not.toMatch(/DC1|server:1/);
});
