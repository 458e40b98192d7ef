/** Follows which virtual machines are frozen. The engine has no record of that, because a freeze is no outage. */
import { FACTS, type Fact } from '../../domain/facts.ts';
import type { VmId } from '../../domain/ids.ts';
import type { Report } from '../../domain/outages/report.ts';
import type { SimMs } from '../../domain/units.ts';
import { frozenIn } from '../../engine/answers/diagnosis/diagnose.ts';
import { isHeld } from '../../engine/answers/diagnosis/machines.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { allOf, readAll } from '../../engine/kernel/small-tables.ts';
import type { World } from '../../engine/kernel/world.ts';

export class Freezes {
  readonly #world: World;
  readonly #since = new Map<VmId, SimMs>();
  readonly #ended: { vm: VmId; from: SimMs; to: SimMs }[] = [];
  /** Whether a LUN was held at the last look. True before the first. */
  #isAnyHeld = true;

  constructor(world: World) {
    this.#world = world;
  }

  /** Call it with the events of each instant. I/O is held from an event of a disk, a fault or the takeover of a controller. From then on, any event may freeze a machine. */
  follow(facts: readonly Fact[]): void {
    const mayChange =
      this.#isAnyHeld ||
      this.#since.size > 0 ||
      allOf(this.#world.arrays).some(({ stallUntil }) => stallUntil !== null);
    if (!facts.some(({ kind }) => mayChange || ['disk', 'order'].includes(FACTS[kind].area))) return;
    const { now } = this.#world;
    this.#isAnyHeld = readAll(this.#world.luns).some(isHeld);
    const frozen = frozenIn(this.#world);
    for (const [vm, from] of this.#since) {
      if (frozen.has(vm)) continue;
      this.#since.delete(vm);
      this.#ended.push({ vm, from, to: now });
    }
    for (const vm of frozen) if (!this.#since.has(vm)) this.#since.set(vm, now);
  }

  /** The freezes that lasted beyond an instant, and those that they overlap, each with its whole length. */
  after(start: SimMs): Report['frozen'] {
    const open = Array.from(this.#since, ([vm, from]) => ({ vm, from, to: this.#world.now }));
    const all = [...this.#ended, ...open].filter(({ from, to }) => to > Math.max(from, start));
    if (all.length === 0) return undefined;
    const namesOf = (some: typeof all) => [...new Set(some.map(({ vm }) => vm))].map(nameIn(this.#world));
    const at = all.reduce((first, { from }) => Math.min(first, from), Infinity);
    if (at < start) return this.after(at);
    return {
      names: namesOf(all),
      first: { at, names: namesOf(all.filter(({ from }) => from === at)) },
      longestMs: all.reduce((most, { from, to }) => Math.max(most, to - from), 0),
      still: open.length,
    };
  }
}
