/** Arranges the failures of two hosts in square matrices, and handles keyboard navigation in them. */
import type { FailureCase } from '../model/analysis.ts';

/** `places[row][column]` is an index into the cases, or null where there is no case, as on the diagonal. */
export type HostPairMatrix = { cluster: string | null; hosts: string[]; places: (number | null)[][] };

/**
 * Returns a matrix for each cluster, or one for all hosts if hosts of different clusters are paired. A pair has no
 * order, so it appears in the rows of both hosts.
 */
export const squaresOf = (cases: readonly FailureCase[], kind: 'pair' | 'maintenance'): HostPairMatrix[] => {
  const order = new Map(cases.flatMap((one, place) => (one.kind === 'host' ? [[one.hosts[0], place]] : [])));
  const own = [...cases.keys()].filter((place) => cases[place].kind === kind);
  const isMixed = own.some((place) => cases[place].cluster === null);
  return Array.from(
    Map.groupBy(own, (place) => (isMixed ? null : cases[place].cluster)),
    ([cluster, some]) => {
      const hosts = [...new Set(some.flatMap((place) => cases[place].hosts))];
      hosts.sort((a, b) => (order.get(a) ?? 0) - (order.get(b) ?? 0));
      const places = hosts.map(() => hosts.map((): number | null => null));
      for (const place of some) {
        const [row, column] = cases[place].hosts.map((host) => hosts.indexOf(host));
        places[row][column] = place;
        if (kind === 'pair') places[column][row] = place;
      }
      return { cluster, hosts, places };
    },
  );
};

export type MatrixPosition = { row: number; column: number };

const PAGE = 8;

/** Returns the position after a key press, or undefined for a key that does not navigate. */
export const spotAfter = (
  { key, ctrlKey }: { key: string; ctrlKey: boolean },
  { row, column }: MatrixPosition,
  size: number,
): MatrixPosition | undefined => {
  const moves: Partial<Record<string, [row: number, column: number]>> = {
    ArrowUp: [row - 1, column],
    ArrowDown: [row + 1, column],
    ArrowLeft: [row, column - 1],
    ArrowRight: [row, column + 1],
    PageUp: [row - PAGE, column],
    PageDown: [row + PAGE, column],
    Home: [ctrlKey ? 0 : row, 0],
    End: [ctrlKey ? size : row, size],
  };
  const to = moves[key]?.map((place) => Math.max(0, Math.min(size - 1, place)));
  return to && { row: to[0], column: to[1] };
};
