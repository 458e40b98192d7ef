/**
 * Divides a link's bandwidth among the replicas that cross it in one direction (R-1803). Each has a fixed share for its
 * logs, so that they can be calculated independently. Full copies get what the logs leave on average.
 */
import { sumOf } from '../../../../lib/format/numbers.ts';
import { managementPorts } from '../../../domain/hosts/adapters.ts';
import type { VmId } from '../../../domain/ids.ts';
import { peakMBs } from '../../../domain/replica/log.ts';
import { payloadMBs, writesMBs } from '../../../domain/array-replication/backlog.ts';
import { linkOf } from '../../../domain/sites/reach.ts';
import { replicationOf, sendsMBs, sourcesIn } from '../../hardware/array-pair.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { ReadReplica, Replicated } from './ends.ts';
import { replicatedLoadOf } from './record.ts';

/** The minimum share of a link for full copies, even if the logs leave less. */
const MIN_SPARE = 0.1;

/** Our estimate for an external hard disk. Each virtual machine has its own. */
const MEDIA_MBS = 100;

/** The kind of data that a replica is sending. The remaining writes of a planned failover go as fast as a full copy. */
export const sentDataOf = ({
  stage,
  paused,
  obstacle,
  firstCopy,
}: ReadReplica): 'nothing' | 'logs' | 'copy' | 'media' => {
  if (paused !== null || obstacle !== null) return 'nothing';
  if (stage === 'copying' && firstCopy) return firstCopy.step === 'exported' ? 'nothing' : 'media';
  if (stage === 'copying' || stage === 'preparing') return 'copy';
  return stage === 'replicating' || stage === 'prepared' ? 'logs' : 'nothing';
};

/**
 * The bandwidth for replicas. Without a site link, the management network is the limit. On a link, all replicas
 * together get the share of one array.
 */
const capacityMBs = (world: ReadWorld, { lastHost, replica }: Replicated): number => {
  const [from, to] = [world.hosts[lastHost], world.hosts[replica.host]];
  const link = linkOf(allOf(world.siteLinks), from.site, to.site);
  const network = managementPorts(to.nics).at(0)?.network;
  if (link === null) return payloadMBs(1_000 * ((network && world.networks[network].gbits) ?? 1));
  const arrays = sourcesIn(world).filter(
    (id) =>
      world.arrays[id].site === from.site &&
      world.arrays[replicationOf(world, id).to].site === to.site &&
      sendsMBs(world, id) > 0,
  );
  return payloadMBs(link.mbits) / (1 + arrays.length);
};

/**
 * Each replica gets its peak rate plus an equal part of the rest or, on a narrower link, a share proportional to its
 * peak.
 */
const share = (world: ReadWorld, vms: readonly Replicated[], rates: Map<VmId, number>): void => {
  if (vms.every(({ replica }) => sentDataOf(replica) === 'nothing')) return;
  const capacity = capacityMBs(world, vms[0]);
  const all = vms.map((vm) => {
    const load = replicatedLoadOf(world, vm);
    // A guest that writes only while booting needs a share, too.
    return {
      vm,
      flow: sentDataOf(vm.replica),
      average: writesMBs(load.iops),
      peak: Math.max(writesMBs(1), peakMBs(load)),
    };
  });
  const peaks = sumOf(all, ({ peak }) => peak);
  const logs = sumOf(all, ({ flow, average }) => (flow === 'logs' ? average : 0));
  const copies = sumOf(all, ({ flow }) => Number(flow === 'copy'));
  const ofCopy = Math.max(capacity - logs, MIN_SPARE * capacity) / copies;
  for (const { vm, flow, peak } of all) {
    const ofLogs = peaks > capacity ? (capacity * peak) / peaks : peak + (capacity - peaks) / all.length;
    rates.set(vm.id, { nothing: 0, copy: ofCopy, logs: ofLogs, media: MEDIA_MBS }[flow]);
  }
};

/** Returns the current send rate of each replica, MB/s. Replicas on a way where none sends are left out. */
export const sendRatesOf = (world: ReadWorld, all: readonly Replicated[]): Map<VmId, number> => {
  const rates = new Map<VmId, number>();
  if (all.every(({ replica }) => sentDataOf(replica) === 'nothing')) return rates;
  const wayOf = ({ lastHost, replica }: Replicated) =>
    replica.former === null && `${world.hosts[lastHost].site} ${world.hosts[replica.host].site}`;
  for (const vms of Map.groupBy(all, wayOf).values()) share(world, vms, rates);
  return rates;
};
