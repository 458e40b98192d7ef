/** Follows a replay for the times in which a pool had only one copy of some data, which no outage shows. */
import type { World } from '../../engine/kernel/world.ts';
import { type SimMs, MINUTE } from '../../domain/units.ts';
import { formatDuration } from '../../format/format.ts';
import { isLastCopy } from '../../domain/pools/copies.ts';
import type { Fact } from '../../domain/facts.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';

export class LastCopies {
  readonly #world: World;
  readonly #times: { event: Fact; from: SimMs; to: SimMs | null; isRepaired?: boolean }[] = [];
  /** The latest event that can have taken copies away. */
  #event: Fact | undefined;

  constructor(world: World) {
    this.#world = world;
  }

  /** Call it after each instant, with its events. A repair ends without one. */
  follow(facts: readonly Fact[]): void {
    const { arrays, luns, now } = this.#world;
    this.#event =
      facts.findLast((it) => (faultOf(it) ?? it.kind === 'ordered') && it.ids.host && !it.ids.vm) ??
      this.#event;
    const isAtLast = Object.values(arrays).some(({ pool }) =>
      [...Map.groupBy(pool?.gaps ?? [], ({ lun }) => luns[lun].inPool!)].some(
        ([{ state, resiliency }, gaps]) => state === 'degraded' && isLastCopy(gaps, resiliency),
      ),
    );
    const last = this.#times.at(-1);
    if (isAtLast && this.#event && last?.to !== null)
      this.#times.push({ event: this.#event, from: now, to: null });
    if (!isAtLast && last?.to === null)
      Object.assign(last, {
        to: now,
        isRepaired: Object.values(luns).every(({ inPool }) => inPool?.state !== 'detached'),
      });
  }

  noteOn(event: Fact): string {
    const time = this.#times.find(
      (it) =>
        it.event === event &&
        (it.to ?? this.#world.now) - it.from >= MINUTE &&
        it.from - event.at < 2 * MINUTE,
    );
    if (!time) return '';
    return time.isRepaired
      ? `Some data had only one copy for ${formatDuration(time.to! - time.from)}.`
      : 'Some data was then down to its last copy.';
  }
}
