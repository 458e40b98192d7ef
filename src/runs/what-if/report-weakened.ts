/** What had already weakened a cluster when a fault hit it. */
import type { Fact } from '../../domain/facts.ts';
import { faultOf, FAULTS_OF_VOTES } from '../../domain/outages/outage-cause.ts';
import { MINUTE } from '../../domain/units.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { chainOf, factOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { repairBefore } from './report-endings.ts';
import { absencesIn } from '../../engine/answers/absences.ts';
import type { HostId } from '../../domain/ids.ts';
import type { VmOutage } from './replay.ts';
import type { FaultKind } from '../../domain/faults.ts';
import { isWitnessBack } from '../../engine/answers/comebacks.ts';

/** The restarts and shutdowns that had taken other nodes away when a host or a witness failed, each with its action. */
export const hostsAwayAt = (world: World, root: Fact | null | undefined, facts: readonly Fact[]) => {
  const { hosts, history } = world;
  const cluster =
    root &&
    (faultOf(root) ?? root.ids.host) &&
    (root.ids.cluster ??
      hosts[root.ids.host!]?.cluster ??
      (root.ids.network &&
        facts.find(({ id, kind }) => kind === 'clusterDown' && chainOf(history, id).at(0)?.id === root.id)
          ?.ids.cluster));
  if (!cluster) return [];
  return absencesIn(world, facts)
    .filter(({ why, begin, end }) => why === 'off' && begin.id < root.id && root.id < (end?.id ?? Infinity))
    .filter(({ host }) => host !== root.ids.host && hosts[host].cluster === cluster)
    .map(({ host, begin }) => ({ host, order: chainOf(history, begin.id).at(0) }));
};

/** The other nodes that had their power back, but had not booted, when `root` stopped their cluster. */
export const bootingAt = ({ hosts }: World, root: Fact, stop: Fact, facts: readonly Fact[]): HostId[] => {
  const last = new Map(
    facts
      .filter(
        ({ id, kind }) => id < root.id && ['hostPoweredOn', 'hostPowerLost', 'hostBooted'].includes(kind),
      )
      .map(({ ids, kind }) => [ids.host!, kind]),
  );
  return [...last].flatMap(([host, kind]) =>
    kind === 'hostPoweredOn' && host !== root.ids.host && hosts[host]?.cluster === stop.ids.cluster
      ? host
      : [],
  );
};

/** A much older fault is told as the state in which `root` found things. Two events in a row would read as one incident. */
export const standingAt = (world: World, fault: Fact, root: Fact, facts: readonly Fact[]): string => {
  if (root.at - fault.at < 1.5 * MINUTE) return '';
  const [kind, nameOf, { host, site }] = [faultOf(fault), nameIn(world), fault.ids];
  const isRepaired = (repairBefore([], fault, facts)?.id ?? Infinity) < root.id;
  if (kind && FAULTS_OF_VOTES[kind] === 'witness') return witnessStateAt(root, facts);
  if (host && host === root.ids.host) return '';
  if (kind === 'nodePowerLoss')
    return `${nameOf(host!)} was ${isRepaired ? 'recovering from a power loss' : 'already off'}`;
  if (isRepaired) return '';
  if (kind === 'partition') return `${nameOf(host!)} was already cut off`;
  return kind === 'siteLoss' ? `${nameOf(site!)} was already down` : '';
};

/** The faults that had taken all storage paths from other nodes of the cluster. */
export const pathlessAt = ({ hosts }: World, root: Fact, facts: readonly Fact[]): Fact[] =>
  facts.filter(
    (it) =>
      faultOf(it) === 'hostStorageLoss' &&
      it.id < root.id &&
      it.ids.host !== root.ids.host &&
      hosts[it.ids.host!]?.cluster === hosts[root.ids.host!]?.cluster &&
      root.id < (repairBefore([], it, facts)?.id ?? Infinity),
  );

/** The cuts of the hosts of these outages that came while the cluster was deciding about `root`, and so share its events. */
export const cutsAfter = (
  { history }: World,
  root: Fact,
  outages: readonly VmOutage[],
  facts: readonly Fact[],
): Fact[] =>
  facts.filter(
    (it) =>
      faultOf(it) === 'partition' &&
      it.id > root.id &&
      it.ids.host !== root.ids.host &&
      outages.some(
        ({ because, from }) => it.at <= from && factOf(history, because)?.ids.host === it.ids.host,
      ),
  );

/** The other nodes that could take no machine when a host failed. */
export const pausedAt = (world: World, { id, ids }: Fact, facts: readonly Fact[]): HostId[] =>
  absencesIn(world, facts).flatMap(({ why, host, begin, end }) =>
    why === 'paused' &&
    begin.id < id &&
    id < (end?.id ?? Infinity) &&
    host !== ids.host &&
    world.hosts[host].cluster === world.hosts[ids.host!]?.cluster
      ? host
      : [],
  );

export const lacksStorage = ({ arrays, hosts, luns }: World, host: HostId): boolean => {
  const volumes = Object.values(luns).filter(
    ({ cluster, witness }) => cluster && cluster === hosts[host]?.cluster && !witness,
  );
  if (volumes.length > 0 && volumes.every(({ lost }) => lost)) return true;
  const own = Object.values(arrays).filter(({ site }) => site && site === hosts[host]?.site);
  return own.length > 0 && own.every(({ down }) => down);
};

/** The hosts whose votes a site lacked when it lost quorum through the cut of its link. */
export const outOfSiteAt = (world: World, chain: readonly Fact[], facts: readonly Fact[]): HostId[] => {
  const site = world.hosts[chain.findLast(({ ids }) => ids.host)?.ids.host ?? 'host:0']?.site;
  if (!site || faultOf(chain[0]) !== 'siteLinkLoss' || chain.every(({ kind }) => kind !== 'quorumLost'))
    return [];
  const isDown = new Map<HostId, boolean>();
  for (const it of facts.filter(({ id }) => id < chain[0].id))
    if (it.kind === 'hostBooted' || it.kind === 'hostStarted') isDown.set(it.ids.host!, false);
    else if (
      it.kind === 'hostShuttingDown' ||
      faultOf(it) === 'nodePowerLoss' ||
      faultOf(it) === 'blueScreen'
    )
      isDown.set(it.ids.host!, true);
  return [...isDown].flatMap(([host, is]) => (is && world.hosts[host]?.site === site ? host : []));
};

/** A repair does not bring a witness online. */
export const witnessStateAt = (root: Fact, facts: readonly Fact[]): string => {
  const last = facts.findLast(
    (it) =>
      it.id < root.id && (isWitnessBack(it) || FAULTS_OF_VOTES[it.data?.kind as FaultKind] === 'witness'),
  );
  return last?.kind === 'faultHealed' ? 'the repaired witness was still offline' : 'the witness was offline';
};
