/** Gives the virtual machines of a replay their current names, so that a report has one name for each. */
import type { SimEvent } from '../../domain/events.ts';
import type { VmId } from '../../domain/ids.ts';
import type { VmNames } from '../../domain/outages/report.ts';
import { allEvents } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';

const escaped = (name: string): string => name.replaceAll(/[^\p{L}\d\s-]/gu, String.raw`\$&`);

export class CurrentVmNames {
  readonly #world: World;
  readonly #today: VmNames;
  /** The last virtual machine that had each name. */
  readonly #bearers: Map<string, VmId>;

  /** `first`: the start of the history, if `world` is already past it. */
  constructor(world: World, today: VmNames, first = world) {
    this.#world = world;
    this.#today = today;
    this.#bearers = new Map(Object.values(first.vms).map(({ id, name }) => [name, id]));
  }

  /** Call it with the events of each instant. A rename is an event of its virtual machine. */
  follow(events: readonly SimEvent[]): void {
    const { vms } = this.#world;
    for (const { ids } of events)
      if (ids.vm && Object.hasOwn(vms, ids.vm)) this.#bearers.set(vms[ids.vm].name, ids.vm);
  }

  /**
   * Renames the machines in the world, whose run must be over, and in the texts of its events and of `more`. Returns a
   * function that does the same to any text.
   */
  apply(more: readonly SimEvent[]): (text: string) => string {
    const { vms, groups, removed, history } = this.#world;
    for (const vm of Object.values(vms)) {
      const name = this.#today[vm.id] ?? vm.name;
      if (vm.group !== null && groups[vm.group].name === vm.name) groups[vm.group].name = name;
      vm.name = name;
    }
    const nameOf = (id: VmId) => (Object.hasOwn(vms, id) ? vms[id] : removed[id]).name;
    const former = [...this.#bearers].flatMap(([name, id]) => (name === nameOf(id) ? [] : escaped(name)));
    if (former.length === 0) return (text) => text;
    const pattern = new RegExp(String.raw`(?<![\w-])(?:${former.join('|')})(?![\w-])`, 'g');
    const renamed = (text: string) => text.replace(pattern, (name) => nameOf(this.#bearers.get(name)!));
    for (const event of new Set([...allEvents(history), ...more]))
      event.data &&= Object.fromEntries(
        Object.entries(event.data).map(([key, it]) => [key, typeof it === 'string' ? renamed(it) : it]),
      );
    return renamed;
  }
}
