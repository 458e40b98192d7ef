/** What the cause of an outage says about the witness. */
import { expect, it } from 'vitest';
import { answer } from '../engine/answers/queries.ts';
import { createEngine } from '../engine/engine.ts';
import { hostNamed, inject } from '../engine/testing/run.ts';
import { productDatacenter } from './product-datacenters.ts';

it('given a network failure that takes witness and quorum, then no cause tells of an earlier failure', () => {
  const engine = createEngine(productDatacenter('four-in-two-sites'));
  inject(engine, { kind: 'siteLoss', site: 'site:1' });
  engine.runUntil(420_000);
  inject(engine, { kind: 'nodePowerLoss', host: hostNamed(engine, 'HV-B2') });
  engine.runUntil(520_000);
  inject(engine, { kind: 'networkDown', network: 'network:1' });
  engine.runUntil(620_000);
  const causes = answer(engine, 'outages', {}).outages.map(({ cause }) => cause);
  expect(causes.join(' ')).toContain('Its witness was not online at that time.');
  expect(causes.join(' ')).not.toContain('earlier');
});
