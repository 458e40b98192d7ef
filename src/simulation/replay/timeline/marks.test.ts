import { expect, it } from 'vitest';
import { nameIn } from '../../engine/checks/names.ts';
import { openSample } from '../../../testing/picture/film-cases.ts';
import { marksIn, marksWithin } from './marks.ts';

it.each([
  ['its event is known', true, /^The fault ".+" ended on HVNODE02$/],
  ['its event was dropped', false, /^Heal a fault$/],
])('given a healed fault and %s, then its mark shows no id', (_, isKnown, text) => {
  const engine = openSample('reference');
  const [{ now: at }, args] = [engine.world, { fault: 'fault:1' } as const];
  engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } });
  if (isKnown) engine.order('healFault', args);
  const entry = { run: 1, index: 0, key: null, reply: null, entry: { at, name: 'healFault', args } } as const;
  const marks = marksWithin(marksIn(engine.world, [entry], []), { from: at, to: at }, nameIn(engine.world));
  expect(marks.map((it) => it.text)).toEqual([expect.stringMatching(text)]);
});
