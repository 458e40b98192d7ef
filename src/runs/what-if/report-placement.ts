/** The risks of where machines run and how often they have moved, for which the diagnosis has no warning. */
import { aboutText } from '../../domain/diagnosis/wording.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Remark } from '../../domain/outages/report.ts';
import { formatQuantity, formatCount } from '../../format/format.ts';
import { nearThresholdUntil } from '../../domain/clusters/failover-threshold.ts';
import { allFacts, chainOf } from '../../engine/kernel/history.ts';
import { absencesIn } from '../../engine/answers/absences.ts';
import type { Host } from '../../domain/records/hardware.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import { listed } from '../../domain/text/listed.ts';
import { MINUTE } from '../../domain/units.ts';
import { withSeed } from '../../engine/engine.ts';
import type { HostId } from '../../domain/ids.ts';
import type { VmOutage } from './replay.ts';

export const withoutSpareEsx = ({ hosts }: World): Remark[] =>
  [...Map.groupBy(Object.values(hosts), ({ esx }) => esx?.cluster)].flatMap(([name, own]) =>
    name && own.length > 1 && own.filter(({ power }) => power.kind === 'on').length === 1
      ? { title: `${name} has no spare host left.`, detail: '' }
      : [],
  );

export const nearThreshold = ({ groups, clusters, now }: World): Remark[] => {
  const short = Object.values(groups).filter((it) => nearThresholdUntil(it, clusters[it.cluster]) > now);
  if (short.length === 0) return [];
  const [who, them] =
    short.length > 1
      ? [`${formatQuantity(short.length, 'clustered role')} have`, 'them']
      : [`${short[0].name} has`, 'it'];
  return [
    {
      title: `${who} few failovers left:`,
      detail: `for the next ${aboutText(Math.max(...short.map((it) => nearThresholdUntil(it, clusters[it.cluster]))) - now)}, the failover threshold might keep ${them} down after another failure.`,
    },
  ];
};

/** The cluster knows nothing of maintenance mode (R-314), and fails over to such a host. */
export const busyInMaintenance = ({ hosts, vms, jobs }: World): Remark[] =>
  Object.values(hosts).flatMap((host) => {
    const { length } = host.vms.filter((vm) => vms[vm].phase.kind === 'running');
    const isEmptying = () => Object.values(jobs).some((it) => it.host === host.id && it.state === 'running');
    return host.maintenance && length > 0 && !isEmptying()
      ? {
          title: `${host.name} is in maintenance mode.`,
          detail: `It runs ${formatQuantity(length, 'machine')} nevertheless, so do not turn it off.`,
        }
      : [];
  });

/** Machines do not move back by themselves, so a host that has returned can stand empty. */
const crowdedHosts = ({ hosts, vms }: World): Host[] =>
  [...Map.groupBy(Object.values(hosts), ({ cluster }) => cluster)].flatMap(([cluster, own]) => {
    const busy = own.filter((it) => it.vms.length > 0);
    const isCrowded =
      cluster &&
      own.length > 1 &&
      busy.length === 1 &&
      busy[0].vms.length > 2 &&
      Object.values(vms).every(
        ({ outage, phase }) =>
          !outage ||
          phase.kind === 'running' ||
          phase.kind === 'paused' ||
          (outage.planned && busy[0].vms.length > 0.8 * Object.keys(vms).length),
      ) &&
      busy[0].vms.some((vm) => !vms[vm].outage);
    return isCrowded && own.some((it) => it !== busy[0] && it.site === busy[0].site) ? busy : [];
  });

const HARMLESS_TO_MOVES: ReadonlySet<string> = new Set([
  'controllerFailover',
  'array',
  'witnessFailed',
  'witnessDiskFail',
  'witnessShareDown',
]);

/** The moves that use a node again which the history has emptied. Nothing may be wrong with it, or with what a move needs. */
export const rebalancing = (world: World): string[] => {
  const troubles = [...warningsIn(world), ...Object.values(world.faults).map(({ fault }) => fault)];
  const hosts = Object.values(world.hosts);
  const left = new Set([
    ...allFacts(world.history).flatMap(({ kind, ids }) => (kind === 'vmDied' ? ids.host : [])),
    ...absencesIn(world, allFacts(world.history)).map(({ host }) => host),
    ...Object.values(world.migrations).map(({ from }) => from),
  ]);
  const full = crowdedHosts(world);
  const empty = hosts.filter(
    ({ id, cluster, site }) =>
      cluster &&
      Object.values(world.vms).every(({ lastHost }) => lastHost !== id) &&
      !world.clusters[cluster].updateRun &&
      troubles.every((it) => ('host' in it ? it.host !== id : HARMLESS_TO_MOVES.has(it.kind))) &&
      (left.has(id) ? hosts : full).some(
        (it) => it.cluster === cluster && it.site === site && it.vms.length > 2,
      ),
  );
  return empty.length > 0
    ? [
        `Move some machines to the empty ${empty.length > 1 ? 'hosts' : 'host'} ${listed(
          empty.map(({ name }) => name),
          3,
        )}`,
      ]
    : [];
};

export const crowded = (world: World): Remark[] =>
  crowdedHosts(world).map(({ id, name, vms, cluster }) => ({
    title: `All ${formatCount(vms.length)} ${Object.values(world.vms).some(({ outage }) => outage?.planned) ? 'running ' : ''}machines ${vms.length < Object.keys(world.vms).length ? `of ${world.clusters[cluster!].name} ` : ''}are now on ${name}.`,
    detail: Object.values(world.nodes).some(
      (it) => it.cluster === cluster && it.host !== id && it.phase.kind === 'active' && !it.paused,
    )
      ? 'Its failure would interrupt all of them.'
      : 'No other node could take them at the moment.',
  }));

export const evicted = (world: World): Remark[] =>
  absencesIn(world, allFacts(world.history)).flatMap(({ why, host, end }) =>
    why === 'evicted' && !end
      ? {
          title: `${world.hosts[host].name} has been evicted.`,
          detail: 'No machine can fail over to it until it is added again.',
        }
      : [],
  );

/** Whether a host in maintenance mode was also paused for another reason. */
export const staysPaused = (world: World, host: HostId): boolean => {
  const { node, maintenance } = world.hosts[host];
  if (!node || !maintenance || !world.nodes[node].paused || world.nodes[node].phase.kind !== 'active')
    return false;
  const copy = withSeed(world, world.seed);
  const { ok } = copy.order('stopMaintenanceMode', { host });
  copy.runUntil(world.now + MINUTE);
  return ok && Boolean(copy.world.nodes[node]?.paused);
};

/** The machines that failed with their host, and will again, because no cluster restarts them. The head says so of those that are still down. */
export const withoutFailover = ({ history, hosts, vms }: World, failures: readonly VmOutage[]): Remark[] => {
  const hit = failures.flatMap(({ vm, because }) =>
    ['nodePowerLoss', 'blueScreen'].includes(String(chainOf(history, because).at(0)?.data?.kind))
      ? (vms[vm] ?? [])
      : [],
  );
  const names = [...new Set(hit)].flatMap(({ name, group, outage, lastHost }) =>
    group || outage || hosts[lastHost].esx?.cluster ? [] : name,
  );
  return names.length > 0
    ? [
        {
          title: `${listed(names, 3)} ${names.length > 1 ? 'are' : 'is'} not highly available.`,
          detail: 'No other host takes over after a failure.',
        },
      ]
    : [];
};
