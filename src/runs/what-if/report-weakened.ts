/** What had already weakened a cluster when a fault hit it. */
import { jobLabel } from '../../domain/actions/job-labels.ts';
import type { Fact } from '../../domain/facts.ts';
import { faultOf, FAULTS_OF_VOTES } from '../../domain/outages/outage-cause.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { chainOf, factOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { repairBefore } from './report-endings.ts';
import { absencesIn, type Absence } from '../../engine/answers/absences.ts';
import type { HostId } from '../../domain/ids.ts';
import type { VmOutage } from './replay.ts';
import type { FaultKind } from '../../domain/faults.ts';
import { isWitnessBack, rejoinOf, witnessBackAt } from '../../engine/answers/comebacks.ts';
import { networkPhrase, linkPhrase } from '../../domain/clusters/network-phrase.ts';
import { listed } from '../../domain/text/listed.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import { isUpdate } from '../../domain/outages/action-text.ts';
import { bootOf } from '../../engine/answers/chronicle-lanes.ts';

/** A part, and its state. "were" can replace a leading "was". */
export type Weakness = { event: Fact; name: string; state: string };

const UNTIL_REPAIR: Partial<Record<FaultKind, [of: keyof Fact['ids'], state: string]>> = {
  nodePowerLoss: ['host', 'was already without power'],
  partition: ['host', 'was already cut off'],
  hostStorageLoss: ['host', 'had no storage path'],
  storagePathLoss: ['host', 'had a failed storage path'],
  nicFailure: ['host', 'had a failed adapter'],
  driveFailure: ['host', 'had a failed drive'],
  siteLoss: ['site', 'was already down'],
  siteLinkLoss: ['siteLink', 'was cut'],
  networkDown: ['network', 'was down'],
  arrayDown: ['array', 'was down'],
  controllerFailover: ['array', 'had a failed controller'],
  lunLost: ['lun', 'was unreachable'],
  lunFill: ['lun', 'was full'],
  dcDown: ['server', 'was not working as a domain controller'],
};

const hasHosts = ({ hosts }: World, { ids }: Fact): boolean =>
  Boolean(ids.host) || Object.values(hosts).some(({ site }) => site === ids.site);

const ofFault = (world: World, event: Fact, root: Fact, facts: readonly Fact[]): Weakness[] => {
  const [kind, nameOf, repair] = [faultOf(event)!, titleIn(world), repairBefore([], event, facts)];
  const isRepaired = repair !== undefined && repair.id < root.id;
  if (FAULTS_OF_VOTES[kind] === 'witness')
    return isRepaired && (witnessBackAt(world, repair, facts) ?? 0) <= root.at
      ? []
      : [{ event, ...witnessStateAt(root, facts) }];
  if (kind === 'clusterServiceKill')
    return (rejoinOf(world, event, facts)?.id ?? Infinity) < root.id
      ? []
      : [{ event, name: nameOf(event.ids.host!), state: 'had not rejoined the cluster' }];
  if (kind === 'blueScreen' || ((kind === 'nodePowerLoss' || kind === 'siteLoss') && isRepaired)) {
    const hasBooted = (bootOf(world, event, facts)?.id ?? (hasHosts(world, event) ? Infinity : 0)) < root.id;
    return hasBooted
      ? []
      : [
          {
            event,
            name: nameOf(event.ids.host ?? event.ids.site!),
            state:
              kind === 'siteLoss'
                ? 'was still starting up after its own failure'
                : `was still booting after a ${kind === 'blueScreen' ? 'crash' : 'power loss'}`,
          },
        ];
  }
  if (isRepaired || !UNTIL_REPAIR[kind]) return [];
  const [of, state] = UNTIL_REPAIR[kind];
  const name = nameOf(event.ids[of]!);
  return [
    {
      event,
      name: of === 'network' ? networkPhrase(name) : of === 'siteLink' ? linkPhrase(name) : name,
      state,
    },
  ];
};

const ABSENT = {
  off: 'was shut down',
  paused: 'was paused',
  maintenance: 'was in maintenance mode',
  evicted: 'was no longer in the cluster',
};

const absentState = ({ jobs }: World, why: Absence['why'], order: Fact, root: Fact): string => {
  if (isUpdate(order)) return 'was being updated';
  if (order.data!.command === jobLabel('restartHost')) return 'was restarting';
  if (order.data!.command === jobLabel('startMaintenanceMode')) return ABSENT.maintenance;
  if (
    why === 'off' &&
    Object.values(jobs).some(
      ({ because, endedAt }) => because === order.id && root.at < (endedAt ?? Infinity),
    )
  )
    return 'was shutting down';
  return why === 'off' && root.kind === 'ordered' ? 'was already off' : ABSENT[why];
};

/** What earlier faults and actions had left broken or out of service at `root`, whether or not that mattered. */
export const weaknessesAt = (world: World, root: Fact, facts: readonly Fact[]): Weakness[] => [
  ...facts.flatMap((it) => (it.id < root.id && faultOf(it) ? ofFault(world, it, root, facts) : [])),
  ...absencesIn(world, facts).flatMap(({ host, why, begin, end }) => {
    const event = chainOf(world.history, begin.id).at(0);
    const isAway = begin.id < root.id && root.id < (end?.id ?? Infinity) && host !== root.ids.host;
    return isAway && event?.kind === 'ordered'
      ? { event, name: nameIn(world)(host), state: absentState(world, why, event, root) }
      : [];
  }),
];

/** Can follow "while". Parts in the same state share their verb. */
export const weaknessText = (all: readonly Omit<Weakness, 'event'>[]): string =>
  listed(
    Array.from(
      Map.groupBy(all, ({ state }) => state),
      ([state, own]) => {
        const names = [...new Set(own.map(({ name }) => name))].sort();
        return `${listed(names, 3)} ${names.length > 1 ? state.replace(/^was/, 'were') : state}`;
      },
    ),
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

/** A repair does not bring a witness online. */
export const witnessStateAt = (root: Fact, facts: readonly Fact[]): Omit<Weakness, 'event'> => {
  const last = facts.findLast(
    (it) =>
      it.id < root.id && (isWitnessBack(it) || FAULTS_OF_VOTES[it.data?.kind as FaultKind] === 'witness'),
  );
  return last?.kind === 'faultHealed'
    ? { name: 'the repaired witness', state: 'was still offline' }
    : { name: 'the witness', state: 'was offline' };
};
