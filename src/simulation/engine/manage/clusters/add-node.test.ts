import { expect, it } from 'vitest';
import { refusalText } from '../../../domain/refusals.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { createEngine } from '../../engine.ts';
import { inject } from '../../testing/run.ts';
import { checkAuthenticated } from './add-node.ts';

it('given that only a domain controller serves which the hosts do not use, then the refusal names theirs', () => {
  const engine = createEngine(productDatacenter('reference'));
  inject(engine, { kind: 'dcDown', server: 'server:1' });
  expect(refusalText(checkAuthenticated(engine.world, 'host:1')!)).toMatchObject({
    reason: expect.stringMatching(/^No domain controller that the hosts use \(DC1\) responds/),
    next: 'Start the directory service on DC1, then try again.',
  });
});
