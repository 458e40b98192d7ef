/** Two hosts at once, and one host while another is in maintenance. Their number grows with the square of the hosts. */
import { sumOf } from '../../../lib/format/numbers.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { FailureCase } from '../model/analysis.ts';
import { refusalText } from '../../../simulation/domain/refusals.ts';
import { accepts, checkCommand } from '../../../simulation/engine/answers/offers/refusal.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { formatCount } from '../../../lib/format/format.ts';
import { clusterNameOf } from './single-cases.ts';

/** Up to this many hosts, hosts of different clusters are paired too. They can share a guest cluster or the directory. */
const MAX_HOSTS_MIXED = 24;
/** The pairs of the largest cluster that Windows Server supports, which has 64 nodes. */
const MAX_PAIRS = 2_016;

type Pair = [Host, Host];

const pairsAmong = (hosts: readonly Host[]): Pair[] =>
  hosts.flatMap((first, i) => hosts.slice(i + 1).map((second): Pair => [first, second]));

const caseOf = (world: World, kind: 'pair' | 'maintenance', pair: Pair): FailureCase => {
  const [first, second] = pair.map(({ name }) => name);
  const [cluster, other] = pair.map((host) => clusterNameOf(world, host));
  return {
    kind,
    subject: kind === 'pair' ? `${first} and ${second}` : `${second} while ${first} is in maintenance`,
    hosts: [first, second],
    cluster: cluster === other ? cluster : null,
    faults: (kind === 'pair' ? [first, second] : [second]).map((host) => ({ fault: 'nodePowerLoss', host })),
  };
};

/**
 * Returns the pairs whose hosts run the most memory, in their original order. These are the likeliest to lack capacity
 * elsewhere.
 */
const fullest = (world: World, pairs: Pair[]): Pair[] => {
  if (pairs.length <= MAX_PAIRS) return pairs;
  const used = new Map(
    Object.values(world.hosts).map((host) => [host, sumOf(host.vms, (vm) => world.vms[vm].ramMB)]),
  );
  const usedBy = ([first, second]: Pair) => used.get(first)! + used.get(second)!;
  const kept = new Set(pairs.toSorted((a, b) => usedBy(b) - usedBy(a)).slice(0, MAX_PAIRS));
  return pairs.filter((pair) => kept.has(pair));
};

/** Says why these hosts cannot be evacuated. Of nodes with the same refusal, that of the first is quoted. */
const undrainableNotes = (world: World, hosts: readonly Host[]): string[] => {
  const checkFailure = ({ id, node }: Host) => node && checkCommand(world, 'evacuateNode', { host: id });
  return [...Map.groupBy(hosts, (host) => checkFailure(host)?.because).values()].map((alike) => {
    const [lead, refusal] = [
      `Maintenance is not played for ${listed(alike.map(({ name }) => name))}`,
      checkFailure(alike[0]),
    ];
    return refusal
      ? `${lead}. ${refusalText(refusal).reason}`
      : `${lead}, because only a node of a failover cluster can be evacuated.`;
  });
};

export const doubleCases = (world: World): { cases: FailureCase[]; notes: string[] } => {
  const hosts = Object.values(world.hosts).filter(({ power }) => power.kind !== 'off');
  const clusters = [...Map.groupBy(hosts, (host) => clusterNameOf(world, host) ?? host).values()];
  const isMixed = hosts.length <= MAX_HOSTS_MIXED;
  const all = isMixed ? pairsAmong(hosts) : clusters.flatMap(pairsAmong);
  const pairs = fullest(world, all);
  const drainable = new Set(hosts.filter(({ id }) => accepts(world, 'evacuateNode', { host: id })));
  const others = hosts.filter((host) => !drainable.has(host));
  const inTurn = pairs
    .filter(([first, second]) => first.cluster === second.cluster)
    .flatMap(([first, second]): Pair[] => [
      [first, second],
      [second, first],
    ])
    .filter(([first]) => drainable.has(first));
  const byMaintained = [...Map.groupBy(inTurn, ([first]) => first).values()].flat();
  const notes = [
    !isMixed &&
      clusters.length > 1 &&
      `With more than ${MAX_HOSTS_MIXED} hosts, only hosts of the same cluster are paired.`,
    pairs.length < all.length &&
      `Of ${formatCount(all.length)} pairs of hosts, only the ${formatCount(pairs.length)} whose virtual machines have the most memory are played.`,
    clusters.length > 1 &&
      byMaintained.length > 0 &&
      'During maintenance, only the other nodes of the same cluster fail.',
    ...(hosts.length > 1 ? undrainableNotes(world, others) : []),
  ];
  return {
    cases: [
      ...pairs.map((pair) => caseOf(world, 'pair', pair)),
      ...byMaintained.map((pair) => caseOf(world, 'maintenance', pair)),
    ],
    notes: notes.filter((note) => note !== false),
  };
};
