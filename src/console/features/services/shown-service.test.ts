import { expect, it } from 'vitest';
import type { ServiceStatus } from '../../../simulation/domain/services/status.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { randomHistory } from '../../../simulation/engine/testing/random-history.ts';
import { PRODUCT_DATACENTERS } from '../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { asOfFrame } from './shown-service.ts';

const stateOf = ({ name, state, trouble }: ServiceStatus) => [name, state, trouble?.cause];

it.each(Array.from({ length: sampleSize(20, 400) }, (_, i) => `services-${i}`))(
  'given the history %s, then an earlier list shows the states and causes that the next one will have',
  (seed) => {
    const { engine } = randomHistory(seed, PRODUCT_DATACENTERS);
    const earlier = answer(engine, 'services', {}).items;
    engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:1' } });
    engine.runUntil(engine.world.now + 2 * MINUTE);
    const troubles = answer(engine, 'serviceTroubles', {});
    const next = answer(engine, 'services', {}).items;
    const isInBoth = ({ name }: ServiceStatus) =>
      [earlier, next].every((all) => all.some((it) => it.name === name));
    expect(earlier.filter(isInBoth).map((it) => stateOf(asOfFrame(it, troubles)))).toEqual(
      next.filter(isInBoth).map(stateOf),
    );
  },
);
