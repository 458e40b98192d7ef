/** The action that removes a host. */
import { jobLabel } from '../../../domain/actions/job-labels.ts';
import type { Fault } from '../../../domain/faults.ts';
import type { CauseId, HostId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import { heal } from '../../faults/inject-and-heal.ts';
import { unmountAndRelease } from '../../hardware/lun.ts';
import { activityKey, capacityKey } from '../../kernel/activity-log.ts';
import type { Ctx, DeepReadonly, ReadWorld } from '../../kernel/context.ts';
import { erase } from '../../kernel/erase.ts';
import type { World } from '../../kernel/world.ts';
import { completeStep } from '../../vmm/job.ts';
import { releaseDatastores } from '../vmware/hosts.ts';
import {
  accept,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';

/** Checks that nothing depends on the host. It may be off or faulty, since dead servers are removed too. */
const checkDispensable = (world: ReadWorld, id: HostId): CheckResult => {
  const { name: host, cluster, vms, shells, newCluster } = world.hosts[id];
  if (cluster !== null)
    return refuse('host-is-node', 'host', { host, cluster: world.clusters[cluster].name });
  // A canceled move releases its target only when its virtual machine has been saved.
  if (Object.values(world.vms).some(({ move }) => move?.to === id && move.from !== id))
    return refuse('host-is-busy', 'host', { host, what: jobLabel('moveVm') });
  const own = Object.values(world.vms).filter(
    (vm) => (vm.group === null && vm.lastHost === id) || vms.includes(vm.id) || shells.includes(vm.id),
  );
  if (own.length > 0)
    return refuse('host-has-machines', 'host', { host, vms: listed(own.map(({ name }) => name)) });
  // A clone notices only after some seconds that its source has left the host.
  const copy = Object.values(world.flows).find(({ links }) => links.some((it) => it.startsWith(`${id}|`)));
  const job = Object.values(world.jobs).find(
    (it) =>
      it.state === 'running' &&
      (it.host === id || it.vm === copy?.vm || it.target === id || it.id === newCluster?.job),
  );
  // A rolling update keeps a node in its plan even after the node was evicted.
  const isInUpdate = Object.values(world.clusters).some(({ updateRun }) =>
    updateRun?.nodes.some((it) => it.host === id),
  );
  if (job || isInUpdate)
    return refuse('host-is-busy', 'host', { host, what: jobLabel(job?.kind ?? 'updateCluster') });
  return Object.keys(world.hosts).length === 1 ? refuse('only-host', 'host', { host }) : null;
};

/** Whether a fault is between this host and others. Only healing such a fault removes its effects on the others. */
const isBetweenHosts = (fault: DeepReadonly<Fault>, host: HostId): boolean =>
  'hosts' in fault
    ? fault.hosts.includes(host)
    : 'other' in fault && [fault.host, fault.other].includes(host);

const forgetInNetworks = (ctx: Ctx, id: HostId, cause: CauseId): void => {
  for (const { id: active, fault } of Object.values(ctx.world.faults))
    if (isBetweenHosts(fault, id)) heal(ctx, active, cause);
  for (const { id: host, cuts } of Object.values(ctx.world.hosts))
    if (cuts.some(({ other }) => other === id))
      ctx.edit('hosts', host).cuts = cuts.filter(({ other }) => other !== id);
};

/** Removes the host from all LUNs. Its own LUNs stay on their arrays, presented to no host. */
const forgetInStorage = (ctx: Ctx, id: HostId): void => {
  for (const { id: lun, reservedBy, mountedOn, unreachableFrom, access } of Object.values(ctx.world.luns)) {
    if (reservedBy === id || mountedOn === id) unmountAndRelease(ctx, lun);
    if (unreachableFrom.includes(id))
      ctx.edit('luns', lun).unreachableFrom = unreachableFrom.filter((host) => host !== id);
    if (access.some(({ host }) => host === id))
      ctx.edit('luns', lun).access = access.filter(({ host }) => host !== id);
  }
};

/** A clustered virtual machine that has not run since the host was evicted counts as last seen on its owner. */
const forgetInClusters = (ctx: Ctx, id: HostId): void => {
  const { vms, groups, clusters, nodes } = ctx.world;
  for (const { id: vm, lastHost, group } of Object.values(vms)) {
    if (lastHost !== id) continue;
    const { owner, cluster } = groups[group!];
    ctx.edit('vms', vm).lastHost = nodes[owner ?? clusters[cluster].nodes[0]].host;
  }
  for (const { id: cluster, share } of Object.values(clusters))
    if (share?.lockedBy === id) ctx.edit('clusters', cluster).share!.lockedBy = null;
};

const dropMeasurements = ({ links, series }: World, id: HostId): void => {
  for (const key of Object.keys(links)) if (key.startsWith(`${id}|`)) delete links[key];
  delete series[`memory|${id}`];
  delete series[activityKey(id)];
  delete series[capacityKey(id)];
};

export const removeHost: CommandRule<'removeHost'> = (ctx, { host }) => {
  const refusal = checkKnownHost(ctx.world, host, 'host') ?? checkDispensable(ctx.world, host);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'removeHost', { host });
  forgetInNetworks(ctx, host, cause);
  forgetInStorage(ctx, host);
  releaseDatastores(ctx, host);
  forgetInClusters(ctx, host);
  dropMeasurements(ctx.world as World, host);
  const eventId = ctx.emit('hostRemoved', { host }, { cause });
  completeStep(ctx, job, eventId);
  erase(ctx, 'hosts', host, { cause: eventId });
  return { ok: true, value: { job } };
};
