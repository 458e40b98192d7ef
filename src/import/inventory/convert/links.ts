/** The storage paths and the uplinks of a host, as far as its virtual machines depend on them. */
import { nameKey } from '../../../domain/names.ts';
import type { InventoryMachine } from '../inventory.ts';
import { isLocal } from './bars.ts';
import type { Context } from './machines.ts';
import type { Part } from './parts.ts';
import type { Host, Placed } from './placement.ts';

/** Each is null if the files do not tell it. */
export type Links = {
  /** To the volume that has the fewest. A server of a pool has none: it uses the networks of its cluster. */
  paths: { working: number; dead: number } | 'none' | null;
  /** Of the virtual switch that has the fewest. */
  uplinks: { name: string; count: number } | null;
};

type Needs = { has: (name: string) => boolean; isKnown: boolean };

const needsOf = (some: readonly Placed[], namesOf: (given: InventoryMachine) => string[]): Needs => {
  const each = some.map(({ machine }) => namesOf(machine.given));
  const keys = new Set(each.flat().map(nameKey));
  return { has: (name) => keys.has(nameKey(name)), isKnown: some.length === 0 || keys.size > 0 };
};

/**
 * A volume or switch without any working link keeps the machines that need it off that host, see `bars.ts`. It counts here
 * only where that is not enough: machines of the host itself need it, or the files do not say which ones do.
 */
export const linksOf = ({ hosts, placed }: Part, context: Context, hasPool: boolean): Map<Host, Links> => {
  const running = placed.filter(({ machine }) => machine.state === 'running');
  const shared = (given: InventoryMachine) => given.volumes.filter((name) => !isLocal(name, context));
  const [volumes, used] = [needsOf(running, shared), needsOf(running, (it) => it.switches)];
  const byHost = Map.groupBy(running, ({ on }) => on);
  return new Map(
    hosts.map((host) => {
      const own = byHost.get(host) ?? [];
      const [ownVolumes, ownSwitches] = [needsOf(own, shared), needsOf(own, (it) => it.switches)];
      const all = (host.given?.paths ?? []).filter(({ volume, working, dead }) =>
        working === 0 && dead > 0
          ? ownVolumes.has(volume) || !volumes.isKnown
          : dead > 0 || volumes.has(volume),
      );
      const isWeak = ({ working, dead }: (typeof all)[number]) => dead > 0 || working < 2;
      const paths = all.toSorted((a, b) => +isWeak(b) - +isWeak(a) || a.working - b.working).at(0) ?? null;
      const switches = (host.given?.switches ?? []).flatMap(({ name, uplinks: count }) =>
        count !== null && (count === 0 ? ownSwitches.has(name) || !used.isKnown : used.has(name))
          ? { name, count }
          : [],
      );
      return [
        host,
        {
          paths: hasPool ? 'none' : paths,
          uplinks: switches.toSorted((a, b) => a.count - b.count).at(0) ?? null,
        },
      ];
    }),
  );
};
