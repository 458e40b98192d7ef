/**
 * The rows of the Risks page: one for each cluster, or one for each platform if an imported cluster has two different
 * verdicts.
 */
import type { Analysis, FailureCase } from '../analysis.ts';
import { evidenceOf } from '../origins.ts';
import { marginsOf, type Margin } from '../margin.ts';
import { clusterNameIn, verdictsInParts, type VerdictInParts } from '../verdicts.ts';

/** A cluster at the analyzed moment. `cluster` is null for the hosts outside of clusters. */
export type ClusterMembers = {
  cluster: string | null;
  hosts: ReadonlySet<string>;
  machines: ReadonlySet<string>;
  /** The arrays that have a copy in another one. */
  copied: ReadonlySet<string>;
};

export type RiskRow = ClusterMembers & {
  id: string;
  name: string;
  /** Set only for an import. Cases are always played on Hyper-V, so on `vmware` they do not decide the verdict. */
  platform: 'vmware' | 'hyper-v' | 'both' | null;
  verdict: VerdictInParts | null;
  margin: Margin | null;
  /** The indexes of the row's cases. */
  places: number[];
  /** No virtual machine is available on its hosts, so their loss proves nothing. */
  isEmpty: boolean;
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

/** Whether the hosts have no available machines. Until the loss of a host has been played, the list of members decides. */
const hasNoMachines = (
  { cases, cells, alreadyDown }: Analysis,
  { machines }: ClusterMembers,
  places: readonly number[],
): boolean => {
  const isBare = [...machines].every((name) => alreadyDown.includes(name));
  return places.every((place) => {
    const cell = cells[place];
    return (
      cases[place].kind !== 'host' ||
      (cell && cell.verdict !== 'unknown' ? cell.machines.length === 0 : isBare)
    );
  });
};

const agree = (a: VerdictInParts, b: VerdictInParts): boolean =>
  a.survives === b.survives && a.isOnlyShort === b.isOnlyShort;

export const riskRowsOf = (analysis: Analysis, clusters: readonly ClusterMembers[]): RiskRow[] => {
  const [verdicts, margins] = [verdictsInParts(analysis), marginsOf(analysis)];
  // Stand-alone hosts without machines get no row: they only keep replicas or wait as spares.
  const shown = clusters.filter(({ cluster, machines }) => cluster !== null || machines.size > 0);
  return (shown.length > 0 ? shown : clusters).flatMap((members): RiskRow[] => {
    const { cluster } = members;
    const name =
      cluster === null ? 'Stand-alone hosts' : analysis.imported ? clusterNameIn(analysis, cluster) : cluster;
    const places = caseIndexesOf(analysis, members).filter(
      (place) => analysis.cases[place].kind !== 'witness' || analysis.cases[place].cluster === cluster,
    );
    const margin = margins.find((it) => it.cluster === cluster) ?? null;
    const row = (platform: RiskRow['platform'], verdict: VerdictInParts | null, on = ''): RiskRow => ({
      ...members,
      id: JSON.stringify([cluster, on === 'Hyper-V']),
      name: on ? `${name} on ${on}` : name,
      platform,
      verdict,
      margin,
      places,
      // The files may omit the machines. The verdict then says so, and the row does not count as empty.
      isEmpty: (verdict === null || verdict.survives === true) && hasNoMachines(analysis, members, places),
    });
    const [first = null, second] = verdicts.filter((it) => it.cluster === cluster);
    if (first && second)
      return agree(first, second)
        ? [row('both', first)]
        : [row('vmware', first, 'VMware'), row('hyper-v', second, 'Hyper-V')];
    const isMoved = cluster !== null && evidenceOf(analysis, cluster, 'other-platform').length > 0;
    return [row(analysis.imported ? 'hyper-v' : null, first, isMoved ? 'Hyper-V' : '')];
  });
};
