/** The owner of a witness looks at it every five seconds, so a fault at such an instant loses it at once. */
import { expect, it } from 'vitest';
import { SECOND } from '../../simulation/domain/units.ts';
import { copy } from '../../simulation/engine/kernel/copy.ts';
import { wrongVotes } from '../../simulation/engine/testing/watch-votes.ts';
import { watched } from '../../simulation/engine/testing/watched.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';

const AT = 4_990 * SECOND;
const cluster = 'cluster:1';

const keyChanged = () => {
  const sample = productDatacenter('cloud-witness');
  const run = watched({ ...sample, timing: { ...sample.timing, profile: 'reference', jitter: false } });
  run.reach(AT);
  run.order('injectFault', (engine) =>
    engine.order('injectFault', { fault: { kind: 'cloudKeyChanged', cluster } }),
  );
  return run;
};

it('given a witness that is lost in the instant of its fault, then it loses its vote a millisecond later (R-1322)', () => {
  const run = keyChanged();
  const { world } = run.engine;
  expect(world.clusters[cluster]).toMatchObject({
    witnessFailure: { since: AT },
    votes: { witnessVotes: true },
  });
  run.reach(AT + 1);
  expect([world.clusters[cluster].votes!.witnessVotes, run.wrong]).toEqual([false, []]);
});

it('given that fault is healed in the same instant, then the votes hold as well', () => {
  const run = keyChanged();
  run.order('healEverything', (engine) => engine.order('healEverything', {}));
  run.reach(AT + 60 * SECOND);
  expect([run.engine.world.clusters[cluster].votes!.witnessVotes, run.wrong]).toEqual([true, []]);
});

it('given a lost witness that still has its vote a millisecond later, then I-11 is broken', () => {
  const late = { ...copy(keyChanged().engine.world), now: AT + 1 };
  expect(wrongVotes(late, cluster, AT)).toEqual([expect.stringMatching(/^I-11 .* has 3 votes for 2 nodes/)]);
});
