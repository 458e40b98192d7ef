/** Turns the scenario of a played story into frames. Going back runs it again from the start, which gives the same state. */
import { takeIn } from '../conditions/tally.ts';
import type { SimMs } from '../../domain/units.ts';
import { giveOrder } from '../../engine/orders/by-name.ts';
import type { Frame } from '../../protocol/frames.ts';
import type { ReelOf } from '../../protocol/reel.ts';
import { fullContent, replayedInfo } from '../play/frames.ts';
import { measured } from './figures.ts';
import { newTake, type Take } from './take.ts';

const nextOrder = ({ scenario, given }: Take) => scenario.orders.at(given.length);
const nextInstant = (take: Take): SimMs =>
  Math.min(take.engine.nextAt() ?? Infinity, nextOrder(take)?.at ?? Infinity);

/** Returns the instants on the way that had events. */
const runTo = (take: Take, end: SimMs): SimMs[] => {
  const marks: SimMs[] = [];
  for (let at = nextInstant(take); at <= end; at = nextInstant(take)) {
    take.engine.runUntil(at);
    for (let order = nextOrder(take); order?.at === at; order = nextOrder(take)) {
      giveOrder(take.engine, order);
      take.given.push(order);
    }
    if (takeIn(take.tally, take.engine).length > 0) marks.push(at);
  }
  take.engine.runUntil(end);
  return marks;
};

export const reelOf: ReelOf = (scenario, money) => {
  let take = newTake(scenario, money);
  let seq = 0;
  const frameAt = (at: SimMs): Frame => {
    const isBack = at < take.engine.world.now;
    if (isBack) take = newTake(scenario, money);
    const full = seq === 0 || isBack || nextInstant(take) <= at;
    runTo(take, at);
    seq += 1;
    const { world } = take.engine;
    // The engine changes its records in place, so the store gets copies.
    return structuredClone<Frame>({
      branch: 'main',
      seq,
      full,
      at,
      transport: { mode: 'paused', speed: 1, reached: 0 },
      ...(full ? fullContent(world) : { changed: {}, removed: {}, facts: [] }),
      datacenter: full ? replayedInfo(world, seq) : null,
    });
  };
  return { frameAt, measure: (figure) => measured(figure, take), marks: runTo(take, scenario.untilMs) };
};
