import { expect, it } from 'vitest';
import { accepted } from '../engine/testing/run.ts';
import { openDatacenter } from './testing/datacenter.ts';

it('given a node that is paused after 65 s, then its problem dates from then', () => {
  const { engine, after, troubles } = openDatacenter('reference');
  after(65_000);
  accepted(engine, 'pauseNode', { host: 'host:2' });
  after(25_000);
  expect(troubles()).toMatchObject([{ on: 'host:2', since: 65_000 }]);
});
