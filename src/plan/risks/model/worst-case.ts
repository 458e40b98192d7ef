/** Finds the case of a kind that is worst for one cluster. */
import { type Analysis, type FailureCase, type CaseVerdict, type CaseKind, caseLossOf } from './analysis.ts';

/** A cluster at the analyzed moment. `cluster` is null for the hosts outside of clusters. */
export type ClusterMembers = {
  cluster: string | null;
  hosts: ReadonlySet<string>;
  machines: ReadonlySet<string>;
};

/**
 * Returns the indexes of a cluster's cases. A shared part, such as a switch, belongs to each cluster whose machines its
 * loss takes down, or else freezes. If it does neither, it belongs to all clusters with a running host. The loss of two
 * hosts from different clusters belongs to both if it is worse than each loss alone.
 */
const caseIndexesOf = (
  { cases, cells, weakPoints }: Analysis,
  { hosts, machines }: ClusterMembers,
): number[] => {
  const weak = new Set(weakPoints.flatMap((it) => it.cases));
  const isUp = cases.some((one) => one.kind === 'host' && hosts.has(one.hosts[0]));
  const isOwn = (one: FailureCase, place: number): boolean => {
    const own = one.hosts.filter((host) => hosts.has(host)).length;
    if (one.hosts.length > 0) return own === one.hosts.length || (own > 0 && weak.has(place));
    const { machines: down = [], frozen = [] } = cells[place] ?? {};
    const hit = down.length > 0 ? down : frozen;
    return hit.length === 0 ? isUp : hit.some(({ name }) => machines.has(name));
  };
  return [...cases.keys()].filter((place) => isOwn(cases[place], place));
};

const SEVERITY: Record<CaseVerdict, number> = {
  unknown: 0,
  unaffected: 1,
  recovers: 2,
  losesDisks: 3,
  unprotected: 4,
  down: 5,
};

/** Returns the index of the case; null if none of this kind has been played. */
export const worstCaseOf = (analysis: Analysis, members: ClusterMembers, kind: CaseKind): number | null => {
  const { cases, cells, weakPoints } = analysis;
  const measured = new Set(weakPoints.map(({ worst }) => worst));
  const ranked = caseIndexesOf(analysis, members).flatMap((place) => {
    const cell = cases[place].kind === kind && cells[place];
    return cell && cell.verdict !== 'unknown' ? { place, verdict: cell.verdict, ...caseLossOf(cell) } : [];
  });
  ranked.sort(
    (a, b) =>
      SEVERITY[b.verdict] - SEVERITY[a.verdict] ||
      b.down - a.down ||
      Number(b.failover !== undefined) - Number(a.failover !== undefined) ||
      Number(measured.has(b.place)) - Number(measured.has(a.place)) ||
      b.longestMs - a.longestMs,
  );
  return ranked.at(0)?.place ?? null;
};
