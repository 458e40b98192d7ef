/** Drive letters for the LUNs of a new datacenter, and mount points for those beyond the 21 letters. */
import { LETTERS } from '../storage/drive-letters.ts';
import type { PlacedMachine } from './machines.ts';

type Path = { letter?: string; mountedUnder?: string };

/**
 * Returns the path of the LUN of each machine. A mount point puts two machines into one group, so they must be on one host.
 * Letters therefore go to the hosts in turn. Machines that
 * are meant to run apart never share a root disk, and keep their GUID paths if no letter is left.
 */
export const lunPathsOf = (
  machines: readonly Pick<PlacedMachine, 'on' | 'apart'>[],
  luns: readonly string[],
  witness: string,
): Path[] => {
  const places = machines.map((_, place) => place);
  const sets = [
    ...Map.groupBy(places, (place) =>
      machines[place].apart ? `apart ${place}` : machines[place].on,
    ).values(),
  ];
  const ranked = sets
    .toSorted((a, b) => b.length - a.length)
    .flatMap((set) => set.map((place, rank) => ({ place, rank })))
    .toSorted((a, b) => a.rank - b.rank);
  const letters = LETTERS.filter((letter) => letter !== witness);
  const lettered = ranked
    .slice(0, letters.length)
    .map(({ place }) => place)
    .toSorted((a, b) => a - b);
  const paths = places.map((place): Path =>
    lettered.includes(place) ? { letter: letters[lettered.indexOf(place)] } : {},
  );
  for (const set of sets) {
    const roots = set.filter((place) => lettered.includes(place));
    if (roots.length === 0) continue;
    set
      .slice(roots.length)
      .forEach((place, i) => (paths[place] = { mountedUnder: luns[roots[i % roots.length]] }));
  }
  return paths;
};
