/** The storage paths and the uplinks of a host, as far as its virtual machines depend on them. */
import { nameKey } from '../../../../simulation/domain/names.ts';
import type { InventoryHost, InventoryMachine } from '../inventory.ts';
import { isLocalVolume } from './blockers.ts';
import type { ConversionContext } from './machines.ts';
import type { DatacenterPart } from './parts.ts';
import type { ConvertedHost, PlacedMachine } from './placement.ts';

type Paths = { working: number; dead: number; ofAdapters?: true };

export type HostLinks = {
  /**
   * The paths to the volume with the fewest; null if unknown. `none` for a pool server, which uses its networks
   * instead.
   */
  paths: Paths | 'none' | null;
  /** The virtual switches with at most one working adapter. `vms` lists the machines on the switch; null means all. */
  thin: { name: string; count: number; vms: string[] | null }[];
  /** A simulated host has one virtual switch, so it gets a single adapter only if all its machines depend on one. */
  hasOneUplink: boolean;
};

/** Indexes machines by the volumes or switches that they use. `isKnown` is false if the files name none for them. */
const needsOf = (some: readonly PlacedMachine[], namesOf: (source: InventoryMachine) => string[]) => {
  const uses = some.flatMap(({ machine }) => namesOf(machine.source).map((used) => ({ used, machine })));
  const byKey = Map.groupBy(uses, ({ used }) => nameKey(used));
  const usersOf = (name: string) => byKey.get(nameKey(name)) ?? [];
  return {
    has: (name: string) => byKey.has(nameKey(name)),
    usersOf: (name: string) => usersOf(name).map(({ machine }) => machine.name),
    isOfAll: (name: string) => usersOf(name).length >= some.length,
    isKnown: some.length === 0 || byKey.size > 0,
  };
};

/** Counts adapters instead of paths where that reveals more, because paths that share an adapter fail together. */
const countedPaths = ({ working, dead, adapters }: InventoryHost['paths'][number]): Paths =>
  adapters &&
  adapters.working > 0 &&
  adapters.working < working &&
  (adapters.dead > 0 || (dead === 0 && adapters.working === 1))
    ? { ...adapters, ofAdapters: true }
    : { working, dead };

const isWeak = ({ working, dead }: Paths): boolean => dead > 0 || working < 2;

/**
 * Returns each host's links. A volume or switch without a working link keeps the machines that need it off that host
 * (`blockers.ts`). It counts here only if the host's own machines need it, or the files do not say which do.
 */
export const convertLinks = (
  { hosts, placed }: DatacenterPart,
  context: ConversionContext,
  hasPool: boolean,
): Map<ConvertedHost, HostLinks> => {
  const running = placed.filter(({ machine }) => machine.state === 'running');
  const shared = (source: InventoryMachine) => source.volumes.filter((name) => !isLocalVolume(name, context));
  const [volumes, used] = [needsOf(running, shared), needsOf(running, (it) => it.switches)];
  const byHost = Map.groupBy(running, ({ on }) => on);
  return new Map(
    hosts.map((host) => {
      const own = byHost.get(host) ?? [];
      const [ownVolumes, ownSwitches] = [needsOf(own, shared), needsOf(own, (it) => it.switches)];
      const all = (host.source?.paths ?? [])
        .filter(({ volume, working, dead }) =>
          working === 0 && dead > 0
            ? ownVolumes.has(volume) || !volumes.isKnown
            : dead > 0 || volumes.has(volume),
        )
        .map(countedPaths);
      const paths = all.toSorted((a, b) => +isWeak(b) - +isWeak(a) || a.working - b.working).at(0) ?? null;
      const thin = (host.source?.switches ?? []).flatMap(({ name, uplinks: count }) =>
        (count === 0 && (ownSwitches.has(name) || !used.isKnown)) || (count === 1 && used.has(name))
          ? { name, count, vms: used.isKnown && !used.isOfAll(name) ? used.usersOf(name) : null }
          : [],
      );
      const hasOneUplink = thin.some(
        ({ name, vms }) => vms === null || (own.length > 0 && ownSwitches.isOfAll(name)),
      );
      return [host, { paths: hasPool ? 'none' : paths, thin, hasOneUplink }];
    }),
  );
};
