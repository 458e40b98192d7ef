/** Groups the cases in which something stays down into risks. */
import { isSingle, staysDown, type FailureCase, type CaseCell, type Risk } from '../model/analysis.ts';
import type { DownReason } from '../../../simulation/domain/failures/outcome.ts';

/** The part of one cell that belongs to one risk. */
type Share = {
  key: string;
  place: number;
  cell: CaseCell;
  reasons: DownReason[];
  applications: string[];
  isUnprotected: boolean;
};

/** Returns what the failures of one risk share. Hosts of one cluster are equivalent, and so are an array's controllers. */
const partOf = ({ kind, cluster, hosts, subject, faults: [{ network, array }] }: FailureCase): unknown[] =>
  hosts.length > 0 ? [kind, cluster, network] : [kind, array ?? subject];

const sharesOf = (one: FailureCase, cell: CaseCell, place: number): Share[] => {
  const { fault } = one.faults[0];
  const isWithHost = ({ kind }: DownReason) =>
    fault === 'nodePowerLoss' || (fault === 'siteDestroyed' && kind === 'notClustered');
  const apart = cell.reasons.filter((reason) => !reason.isHighlyAvailable && isWithHost(reason));
  const reasons = cell.reasons.filter((reason) => !apart.includes(reason));
  const applications = cell.applications.filter(staysDown).map(({ name }) => name);
  const key = JSON.stringify([
    partOf(one),
    [...new Set(reasons.flatMap(({ kind, causes = [] }) => [kind, ...causes]))].sort(),
  ]);
  const shares: Share[] = [{ key, place, cell, reasons, applications, isUnprotected: false }];
  // A double failure would only repeat the same unprotected machines.
  if (isSingle(one))
    shares.push({
      key: JSON.stringify(partOf(one)),
      place,
      cell,
      reasons: apart,
      applications: [],
      isUnprotected: true,
    });
  return shares.filter((it) => it.reasons.length + it.applications.length > 0);
};

const machinesOf = ({ reasons }: Share): string[] => reasons.flatMap(({ vms }) => vms);

const pointOf = (shares: Share[], cases: readonly FailureCase[]): Risk => {
  const worst = shares.reduce((largest, it) =>
    machinesOf(it).length > machinesOf(largest).length ? it : largest,
  );
  return {
    kind: cases[worst.place].kind,
    cases: shares.map(({ place }) => place),
    isUnprotected: worst.isUnprotected,
    machines: [...new Set(shares.flatMap(machinesOf))],
    applications: [...new Set(shares.flatMap(({ applications }) => applications))],
    worst: worst.place,
    reasons: worst.reasons,
    caveats: [...new Set(shares.flatMap(({ cell }) => cell.caveats))],
    remedy: null,
  };
};

const downIn = (cell: CaseCell | null): string[] =>
  cell ? [...cell.machines, ...cell.applications].filter(staysDown).map(({ name }) => name) : [];

/** Hosts of different clusters that take down no more together than separately are no additional risk. */
const repeatsSingles = (cases: readonly FailureCase[], cells: readonly (CaseCell | null)[]) => {
  const alone = new Map(
    cases.flatMap(({ kind, hosts }, place) => (kind === 'host' ? [[hosts[0], cells[place]] as const] : [])),
  );
  return (place: number): boolean => {
    const { kind, cluster, hosts } = cases[place];
    if (kind !== 'pair' || cluster !== null) return false;
    const known = new Set(hosts.flatMap((host) => downIn(alone.get(host) ?? null)));
    return downIn(cells[place]).every((name) => known.has(name));
  };
};

/** Returns the risks of the played cases at `indexes`, in their order. */
export const risksOf = (
  indexes: readonly number[],
  cases: readonly FailureCase[],
  cells: readonly (CaseCell | null)[],
): Risk[] => {
  const isRepeated = repeatsSingles(cases, cells);
  const shares = indexes.flatMap((place) =>
    cells[place] && !isRepeated(place) ? sharesOf(cases[place], cells[place], place) : [],
  );
  return [...Map.groupBy(shares, ({ key }) => key).values()].map((alike) => pointOf(alike, cases));
};
