/** What the loss of one more node would do at the end of a report, and why. */
import { nearThresholdUntil } from '../../domain/clusters/failover-threshold.ts';
import { warningLine } from '../../domain/diagnosis/warning-text.ts';
import type { Warning } from '../../domain/diagnosis/warnings.ts';
import { capitalized, clauses, type Words, sentences, aboutText } from '../../domain/diagnosis/wording.ts';
import type { ClusterId, NodeId, HostId } from '../../domain/ids.ts';
import type { Cluster } from '../../domain/records/failover-cluster.ts';
import { listed } from '../../domain/text/listed.ts';
import { diagnose } from '../../engine/answers/diagnosis/diagnose.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { allFacts } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';
import type { Remark, Report } from '../../domain/outages/report.ts';
import { atOnce } from '../../domain/slices.ts';
import { toleranceOf } from '../../engine/answers/forecast/tolerance.ts';
import { formatQuantity } from '../../format/format.ts';
import { strandedBy } from './report-stranded.ts';
import { reachesWitness } from '../../engine/cluster/quorum/witness-reach.ts';
import { votersOf } from '../../domain/clusters/votes.ts';
import { withSeed } from '../../engine/engine.ts';
import { networkPhrase, linkPhrase } from '../../domain/clusters/network-phrase.ts';
import { staysPaused } from './report-placement.ts';
import { pathsOf } from '../../domain/storage/fabrics.ts';

/** `risk` and `loss` are what the head can say about it. */
export type Line = Remark & { risk?: Report['risk']; loss?: Report['nextLoss'] };

/** These end within minutes and without help. */
export const PASSING: ReadonlySet<Warning['kind']> = new Set(['booting', 'restarting', 'shuttingDown']);

/** A node is also left out if the one that was cut off has kept quorum. */
export const isCutItself = (it: Warning): boolean =>
  'host' in it && it.causes.some((fact) => faultOf(fact) === 'partition' && fact.ids.host === it.host);

export const lacksDirectory = (it: Warning): it is Warning & { host: HostId } =>
  (it.kind === 'serviceRestarting' || it.kind === 'joining') && it.obstacle === 'noDirectory';

export const lineOf = (it: Warning, words: Words) => ({
  ...warningLine(it, words),
  ...(it.kind === 'witnessFailed' && {
    text:
      it.repairs.length === 0
        ? 'is not back online yet'
        : it.causes.some((fact) => faultOf(fact) === 'witnessDiskFail') && !it.isRepaired
          ? 'has failed'
          : sentences(
              'is offline',
              ...it.repairs
                .flatMap(({ fault }) =>
                  fault.kind === 'networkDown' && it.repairs.every((other) => other.fault.kind === fault.kind)
                    ? `without ${networkPhrase(words.nameOf(fault.network))}`
                    : [],
                )
                .slice(0, 1),
            ),
    ...(it.repairs.length === 0 &&
      it.retryAt !== null && {
        gist: 'is not back online yet',
        detail: `bring it online, or the cluster will try again within ${aboutText(it.retryAt - words.now)}`,
      }),
  }),

  ...(it.kind === 'pool' &&
    it.why === 'stale' && {
      gist: `${it.hosts.length > 1 ? 'are' : 'is'} back, but still catching up on data`,
      text: `${it.hosts.length > 1 ? 'are' : 'is'} back, but still catching up on data`,
    }),

  ...(it.kind === 'storagePaths' && it.up === 0 && { ofSeveral: 'have no working storage path' }),
  ...(it.kind === 'noLink' &&
    it.hosts.length === 1 && { gist: `has lost a link to ${networkPhrase(words.nameOf(it.network))}` }),
  ...(it.kind === 'noCopy' && { gist: 'has the only current copy of the data' }),
  ...(it.kind === 'booting' && { text: 'has not finished booting', ofSeveral: 'have not finished booting' }),
  ...(it.kind === 'serviceRestarting' && {
    text: 'is out of the cluster',
    gist: 'is out of the cluster',
    ofSeveral: 'are out of the cluster',
  }),
  ...(it.kind === 'serviceRestarting' &&
    !it.obstacle && {
      gist: 'is out of the cluster until its cluster service has restarted',
      text: 'is out of the cluster until its cluster service has restarted',
      detail: '',
    }),
  ...(it.kind === 'serviceRestarting' &&
    isCutItself(it) &&
    it.repairs.length > 0 && { text: 'is cut off', gist: 'is cut off', ofSeveral: 'are cut off' }),
  ...(lacksDirectory(it) && { gist: 'cannot rejoin the cluster', detail: 'it needs a domain controller' }),
  ...(it.kind === 'cutOff' &&
    !it.isForced && {
      gist: 'has dropped out of the cluster',
      detail: 'the other side of the split has kept quorum',
    }),
  ...(it.kind === 'joining' &&
    it.obstacle === 'cutOff' &&
    (isCutItself(it)
      ? { text: 'is cut off', ofSeveral: 'are cut off' }
      : { text: 'cannot rejoin the cluster', ofSeveral: 'cannot rejoin the cluster' })),
});

/** These leave a node its vote, but keep machines away from it. */
const OF_ROOM: ReadonlySet<Warning['kind']> = new Set([
  'paused',
  'drainFailed',
  'maintenance',
  'storagePaths',
  'storageMaintenance',
]);

/** What takes a node, or the witness, from a cluster. */
const isMissing = (world: World, it: Warning, cluster: ClusterId, isOfVotes: boolean): boolean => {
  if (it.kind === 'pool')
    return !isOfVotes && it.why === 'stale' && world.hosts[it.hosts[0]].cluster === cluster;
  if (it.kind === 'witnessFailed') return isOfVotes && it.cluster === cluster;
  if (it.kind === 'noLink')
    return (
      !isOfVotes &&
      world.networks[it.network].purpose === 'guest' &&
      it.hosts.length === 1 &&
      world.hosts[it.hosts[0]].cluster === cluster
    );
  if (!('host' in it) || world.hosts[it.host].cluster !== cluster || (isOfVotes && OF_ROOM.has(it.kind)))
    return false;
  if (it.kind === 'paused' && it.now === 'away') return false;
  if (it.kind === 'updating') return true;
  return it.kind === 'storagePaths' ? it.up === 0 : it.kind !== 'drivesOut';
};

/** A cluster that has not yet removed a lost member will count its votes again within seconds. */
const isSettled = (world: World, id: ClusterId, members: readonly NodeId[]): boolean => {
  const sides = diagnose(world).clusters.find(({ cluster }) => cluster === id)?.split ?? [];
  return (
    members.every((node) => world.hosts[world.nodes[node].host].power.kind === 'on') &&
    sides.filter(({ nodes }) => nodes.some((node) => members.includes(node))).length < 2
  );
};

export const holdsOnlyReplicas = ({ vms, hosts }: World, id: ClusterId): boolean =>
  Object.values(vms).some(({ replica }) => replica && hosts[replica.host]?.cluster === id) &&
  Object.values(vms).every(({ lastHost }) => hosts[lastHost]?.cluster !== id);

/** The steps that need no repair. */
const remedyFor = ({ arrays }: World, it: Warning): string => {
  if (it.kind === 'witnessFailed') return it.repairs.length === 0 ? 'Bring the witness online.' : '';
  if (it.kind !== 'paused' && it.kind !== 'drainFailed') return '';
  const hasDrivesOut = Object.values(arrays).some(({ pool }) =>
    pool?.servers.some(({ host, maintenance }) => host === it.host && maintenance !== null),
  );
  return hasDrivesOut ? 'The drives of a drained node are out of use until it is resumed.' : '';
};

const aboutToStop = (name: string): Line & { told: Warning[] } => ({
  title: `${name} is about to stop.`,
  detail: 'Without quorum, none of its machines can run.',
  risk: { result: `${name} is about to lose quorum and stop`, isGrave: true },
  told: [],
});

/** One clause for each host, or for all hosts in the same state. */
const statesOf = (world: World, warnings: readonly Warning[]): string[] => {
  const alike = Map.groupBy(
    warnings.map((it) =>
      lineOf(
        it.kind === 'drainFailed' || (it.kind === 'maintenance' && staysPaused(world, it.host))
          ? { ...it, kind: 'paused' }
          : it,
        wordsIn(world),
      ),
    ),
    (it) => it.ofSeveral ?? it,
  );
  return Array.from(
    Map.groupBy(alike.values(), (own) => listed(own.map((it) => it.name))),
    ([who, states]) =>
      `${who} ${listed(states.map((own) => (own.length > 1 ? own[0].ofSeveral! : (own[0].gist ?? own[0].text))))}`,
  );
};

/** `told`: the warnings that it gives as its reason. While machines are down, the nodes that they need depend on where they start. */
const lossIn = (
  world: World,
  { id, name, component, nodes }: Cluster,
  isCalm: boolean,
): (Line & { told: Warning[] })[] => {
  if (Object.values(world.sites).some(({ failover }) => failover?.endedAt === null)) return [];
  const members = component && world.components[component].members;
  const tolerance = members && isSettled(world, id, members) ? atOnce(toleranceOf(world, id)) : null;
  if (tolerance?.awaits)
    return [
      {
        title: `${name} has no node to spare at the moment.`,
        detail: `${capitalized(
          clauses(
            statesOf(
              world,
              warningsIn(world)
                .filter((it) => isMissing(world, it, id, false))
                .slice(0, 3),
            ),
          ),
        )}.`,
        told: warningsIn(world).filter((it) => PASSING.has(it.kind)),
      },
    ];
  if (tolerance?.limit?.hosts.length === 0 && !tolerance.limit.keepsQuorum) return [aboutToStop(name)];
  if (tolerance?.limit?.hosts.length !== 1) return [];
  const { limit, needed, neededByVms } = tolerance;
  // The node would leave before the witness has a new owner. That risk ends with it, so no host is named for it.
  const leaving =
    needed && needed.length < members!.length - 2 && members!.find((node) => world.nodes[node].leaving);
  if (leaving)
    return [
      {
        title: `${name} has no node to spare while ${nameIn(world)(leaving)} is handing over its roles.`,
        detail: '',
        told: warningsIn(world).filter((it) => PASSING.has(it.kind)),
      },
    ];
  const isOfVotes = needed !== undefined || !limit.keepsQuorum;
  const missing = warningsIn(world)
    .filter((it) => it.kind !== 'noLink' && isMissing(world, it, id, false))
    .slice(0, 3);
  if (!isCalm && !isOfVotes)
    return Object.values(world.vms).every(({ outage }) => outage) ||
      (missing.length === 0 &&
        !allFacts(world.history).some(({ kind, ids }) => kind === 'nodeEvicted' && ids.cluster === id))
      ? []
      : [
          {
            title: `${name} has no node to spare${new Set(members!.map((node) => world.hosts[world.nodes[node].host].site)).size > 1 ? ` in ${nameIn(world)(world.hosts[limit.hosts[0]].site!)}` : ''}.`,
            detail: missing.length > 0 ? `${clauses(statesOf(world, missing))}.` : '',
            told: missing,
          },
        ];
  // A host that has booted stays out for as long as the nodes cannot reach each other.
  const isSplit = Object.values(world.faults).some(({ fault }) =>
    ['partition', 'split', 'siteLinkLoss'].includes(fault.kind),
  );
  // Room in another site is of no use until the storage has failed over.
  const sites = (neededByVms ?? limit.hosts).map((host) => world.hosts[host].site);
  const { vms, ending, isMisplaced } = strandedBy(world, id, isOfVotes ? [] : (neededByVms ?? limit.hosts));
  // The pause of the only host that is needed does not cause that need.
  const isOwnPause = (it: Warning) =>
    !neededByVms && (it.kind === 'paused' || it.kind === 'drainFailed') && it.host === limit.hosts[0];
  const told = warningsIn(world)
    .filter((it) => !isOwnPause(it))
    .filter((it) => isOfVotes || !('host' in it) || sites.includes(world.hosts[it.host].site))
    .filter(
      (it) =>
        isMissing(world, it, id, isOfVotes) &&
        !(
          isSplit &&
          PASSING.has(it.kind) &&
          (it.causes.some(faultOf) ||
            Object.values(world.faults).some(
              ({ fault }) => fault.kind === 'partition' && 'host' in it && fault.host === it.host,
            ))
        ),
    )
    .slice(0, 3);
  const evicted = allFacts(world.history).flatMap(({ kind, ids }) =>
    kind === 'nodeEvicted' &&
    ids.cluster === id &&
    world.hosts[ids.host!]?.cluster !== id &&
    (isOfVotes || sites.includes(world.hosts[ids.host!]?.site))
      ? ids.host!
      : [],
  );
  // The cluster notices a lost witness only at its next check.
  const apart =
    isOfVotes &&
    world.clusters[id].witness &&
    members!.length > 1 &&
    told.every(({ kind }) => kind !== 'witnessFailed')
      ? members!.filter((node) => !reachesWitness(world, id, node))
      : [];
  const reasons = [
    ...Object.values(world.faults).flatMap(({ fault }) =>
      fault.kind === 'siteLinkLoss' &&
      isOfVotes &&
      members!.length < nodes.length &&
      new Set(nodes.map((node) => world.hosts[world.nodes[node].host].site)).size > 1 &&
      told.some(({ kind }) => kind === 'noPower' || PASSING.has(kind))
        ? `${linkPhrase(nameIn(world)(fault.siteLink))} is cut`
        : [],
    ),
    ...(apart.length > 0
      ? [
          `${apart.length === members!.length ? 'no node can' : `${listed(apart.map(nameIn(world)), 3)} cannot`} reach the witness`,
        ]
      : []),
    ...Array.from(new Set(evicted), (host) => `${nameIn(world)(host)} has been evicted`),
    ...statesOf(world, told),
    // A host has no warning of its paths until it runs.
    ...Object.values(world.faults).flatMap(({ fault }) =>
      !isOfVotes &&
      fault.kind === 'hostStorageLoss' &&
      told.some((it) => PASSING.has(it.kind) && 'host' in it && it.host === fault.host) &&
      world.hosts[fault.host].power.kind !== 'on'
        ? `${told.length > 1 ? nameIn(world)(fault.host) : 'it'} has no storage path`
        : [],
    ),
  ];
  const why = clauses(reasons);
  const hosts = (needed ?? neededByVms ?? limit.hosts).map(nameIn(world)).sort();
  const voteless = members!.filter((node) => !votersOf(world.clusters[id]).includes(node));
  // The only other node can be needed for its machines, although not for its vote.
  const others = members!
    .map((node) => world.nodes[node].host)
    .filter((host) => needed && !needed.includes(host));
  const carrier =
    isCalm && others.length === 1 && strandedBy(world, id, others).vms.length > 0 && nameIn(world)(others[0]);
  const isAny = hosts.length > 1 && hosts.length === members!.length;
  const which = isAny
    ? `${members!.length < nodes.length ? 'one more' : 'a'} node of ${name}`
    : hosts.length > 3
      ? `one of ${listed(hosts)}`
      : [hosts.slice(0, -1).join(', '), hosts.at(-1)].filter(Boolean).join(' or ');
  const isNamed = vms.length === limit.down && vms.length <= 2;
  const counted = formatQuantity(
    limit.down,
    limit.down < Object.keys(world.vms).length &&
      Object.values(world.vms).some(({ outage }) => outage) &&
      vms.every((vm) => !world.vms[vm].outage)
      ? 'running machine'
      : 'machine',
  );
  const isMoving = Object.values(world.hosts).some(({ evacuation }) => evacuation);
  const machines =
    vms.length > 2 &&
    vms.length === hosts.length * Object.values(world.vms).filter(({ outage }) => !outage).length
      ? `all ${counted}`
      : hosts.length > 1 || isMoving
        ? 'some machines'
        : isNamed
          ? listed(vms.map(nameIn(world)))
          : counted;
  const result = isOfVotes
    ? `${isAny ? 'the cluster' : name} will stop`
    : sentences(`${machines} will stay down`, ending);
  const isAtThreshold =
    isMisplaced &&
    vms.every((vm) => nearThresholdUntil(world.groups[world.vms[vm].group!], world.clusters[id]) > world.now);
  const loss = `${which} fails, ${result}`;
  const title = `If ${loss}.`;
  return [
    {
      title,
      loss: {
        result: `the next host failure can ${isOfVotes ? `stop ${name}${holdsOnlyReplicas(world, id) ? ' (the cluster of the replicas)' : ''}` : `leave ${machines} down`}`,
        why,
      },
      detail: sentences(
        why && `${capitalized(why)}.`,
        ...new Set(members!.length > 1 ? told.map((it) => remedyFor(world, it)) : []),
        isOfVotes &&
          voteless.length === 1 &&
          members!.length === 2 &&
          `With two nodes left, ${nameIn(world)(voteless[0])} has no vote (dynamic quorum).`,
        !isOfVotes &&
          !ending &&
          members!.some(
            (node) =>
              !world.nodes[node].paused &&
              pathsOf(world.hosts[world.nodes[node].host]).up > 0 &&
              !sites.includes(world.hosts[world.nodes[node].host].site),
          ) &&
          `The other site would not take over automatically${members!.filter((node) => sites.includes(world.hosts[world.nodes[node].host].site)).length > 1 ? ' while this one has a running node' : ''}.`,
        carrier && `If ${carrier} fails, machines will stay down.`,
        // A node that is starting has no room yet.
        isMisplaced &&
          told.length === 0 &&
          `There is room, but the cluster would give up before it finds it${isAtThreshold ? ', because recent failovers count against its limit' : ''}.`,
      ),
      told,
    },
  ];
};

/** By then a cluster has removed a lost member. */
const SETTLES_MS = 30_000;

/** A cluster that is still deciding is played until it has. */
export const nextLoss = (world: World, cluster: Cluster, isCalm: boolean): ReturnType<typeof lossIn> => {
  const { id, component } = cluster;
  if (!component || isSettled(world, id, world.components[component].members))
    return lossIn(world, cluster, isCalm);
  const copy = withSeed(world, world.seed);
  copy.runUntil(world.now + SETTLES_MS);
  const later = copy.world.clusters[id];
  // The outcome of a split would read as the present state.
  const { members } = world.components[component];
  if (later.component && members.every((node) => world.hosts[world.nodes[node].host].power.kind === 'on')) {
    const isHarmful = Object.values(copy.world.vms).some(
      (vm) => vm.outage?.planned === false && !world.vms[vm.id]?.outage,
    );
    const result = `${later.name} is split, and ${isHarmful ? 'running machines are about to go down' : 'has not yet decided which nodes stay'}`;
    return [
      {
        title: `${result}.`,
        detail: '',
        risk: { result, ...(isHarmful && { isGrave: true as const }) },
        told: [],
      },
    ];
  }
  if (!later.component) return [aboutToStop(later.name)];
  const lines = lossIn(
    copy.world,
    later,
    isCalm && Object.values(copy.world.vms).every(({ outage }) => outage?.planned !== false),
  );
  // Until dynamic quorum has taken away a vote, the cluster needs that node too.
  const losesVote = copy.world.components[later.component].members.some(
    (node) => !votersOf(later).includes(node),
  );
  return lines.map((it) =>
    losesVote && it.loss?.why
      ? { ...it, title: `${later.name} has no node to spare.`, detail: `${capitalized(it.loss.why)}.` }
      : it,
  );
};
