/**
 * Moves signs in step with simulated time. While the clock runs, they are browser animations, which need neither React
 * nor the main thread and are restarted only when they drift. Otherwise each sign is positioned statically.
 */
import type { SimMs } from '../../../simulation/domain/units.ts';
import { sum } from '../../../lib/format/numbers.ts';
import type { FlowSign } from '../../view-models/flow/marks.ts';
import { distance, type Point } from '../../view-models/layout/geometry.ts';

/** 25 frames per second, aligned across all signs, so that the screen repaints no more often than that. */
const STEP_MS = 40;
const DRIFT_MS = 300;

/** Returns the straight segments of a route, each with the fractions of the total length at which it begins and ends. */
const legsOf = ({ points }: FlowSign) => {
  const lengths = points.slice(1).map((to, i) => distance(points[i], to));
  const shareAt = (i: number) => sum(lengths.slice(0, i)) / sum(lengths);
  return lengths.map((_, i) => ({
    from: points[i],
    to: points[i + 1],
    begins: shareAt(i),
    ends: shareAt(i + 1),
  }));
};

/** Returns the CSS transform at the fraction `part` of a segment. Only a dot rotates, so that its tail trails behind it. */
const transformOf = ({ kind }: FlowSign, { from, to }: { from: Point; to: Point }, part: number): string => {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const angle = kind === 'dot' ? Math.atan2(dy, dx) : 0;
  return `translate(${from.x + part * dx}px, ${from.y + part * dy}px) rotate(${angle}rad)`;
};

const transformAt = (sign: FlowSign, at: SimMs): string => {
  const share = (at / sign.periodMs + sign.phase) % 1;
  const leg = legsOf(sign).find(({ ends }) => share <= ends)!;
  return transformOf(sign, leg, (share - leg.begins) / (leg.ends - leg.begins));
};

const keyframesOf = (sign: FlowSign): Keyframe[] =>
  legsOf(sign).flatMap((leg) => [
    { offset: leg.begins, transform: transformOf(sign, leg, 0) },
    { offset: leg.ends, transform: transformOf(sign, leg, 1) },
  ]);

/** Animates one element for each sign. */
export class SignAnimator {
  readonly #elements: readonly HTMLElement[];
  readonly #signs: readonly FlowSign[];
  /** `zero`: the time of the document at which simulated time would have been 0 at this speed. */
  #running: { speed: number; zero: number; animations: Animation[] } | null = null;
  #placedAt: SimMs | null = null;

  constructor(elements: readonly HTMLElement[], signs: readonly FlowSign[]) {
    this.#elements = elements;
    this.#signs = signs;
  }

  place(at: SimMs): void {
    this.stop();
    if (at === this.#placedAt) return;
    this.#placedAt = at;
    for (const [i, element] of this.#elements.entries())
      element.style.transform = transformAt(this.#signs[i], at);
  }

  run(at: SimMs, speed: number): void {
    const screen = this.#elements.at(0)?.ownerDocument.defaultView;
    if (!screen) return;
    const zero = screen.performance.now() - at / speed;
    if (this.#running?.speed === speed && Math.abs(zero - this.#running.zero) < DRIFT_MS) return;
    this.stop();
    const animations = this.#signs.map((sign, i) => {
      const duration = sign.periodMs / speed;
      const easing = `steps(${Math.ceil(duration / STEP_MS)})`;
      const animation = this.#elements[i].animate(keyframesOf(sign), {
        duration,
        easing,
        iterations: Infinity,
      });
      animation.startTime = STEP_MS * Math.floor((zero - sign.phase * duration) / STEP_MS);
      return animation;
    });
    this.#running = { speed, zero, animations };
  }

  stop(): void {
    for (const animation of this.#running?.animations ?? []) {
      // Canceling rejects this promise, for which nothing waits.
      animation.finished.catch(() => {});
      animation.cancel();
    }
    this.#running = null;
  }
}
