/** Undo on random histories of gestures. */
import { expect, it } from 'vitest';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { datacenterOf, DATACENTERS, MOVES, Play } from './gestures.ts';
import { sampleSize } from '../sample-size.ts';

const SEEDS = Array.from({ length: sampleSize(4, 2_000) }, (_, n) => [
  `undo-${n}`,
  DATACENTERS[n % DATACENTERS.length],
]);

it.each(SEEDS)(
  'given the gestures of the seed %s in %s, then each Undo gives the state without the last one, which starts nothing more',
  async (seed, datacenter) => {
    const [play, dice] = [new Play(seed, datacenterOf(datacenter, seed)), diceOf(`${seed}/moves`)];
    await play.reload();
    for (let left = 16; left > 0; left -= 1) await play[dice.pick(MOVES)]();
    await play.undo();
    await play.continueScripts();
    while (await play.undo());
    expect(play.actionsOfUser()).toBe(0);
  },
);
