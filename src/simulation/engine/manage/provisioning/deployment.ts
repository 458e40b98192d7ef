/** The stages of creating a virtual machine after its files are copied, and the cleanup after a failure. */
import type { CauseId, HostId, VmId } from '../../../domain/ids.ts';
import type { Deployment } from '../../../domain/records/library.ts';
import { retryNow } from '../../cluster/resources/failure.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import { setWanted } from '../../cluster/resources/wanted.ts';
import { processorLink } from '../../hardware/links.ts';
import { isStalled, reachesLun } from '../../hardware/lun-access.ts';
import { joinCluster } from '../../hyperv/availability.ts';
import { powerUp } from '../../hyperv/boot.ts';
import { removeVm } from '../../hyperv/removal.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { erase } from '../../kernel/erase.ts';
import { startFlow } from '../../kernel/flows.ts';
import { completeStep, endJob } from '../../vmm/job.ts';
import { applyPath, whyNotMounted } from './paths.ts';
import { endCopy } from './routes.ts';

/** Removes the virtual machine, and the LUN that was created for it. */
export const notCreated = (ctx: Ctx, id: VmId, why: string, cause: CauseId): void => {
  const { job, luns, fileWork } = ctx.world.vms[id];
  endCopy(ctx, id);
  const eventId = ctx.emit('vmNotCreated', { vm: id }, { data: { why }, cause });
  if (job !== null) endJob(ctx, ctx.edit('jobs', job), 'failed', eventId);
  removeVm(ctx, id, eventId, (fileWork as Deployment).isLunNew ? luns.slice(0, 1) : []);
};

/** The setup of a guest keeps one processor of the host busy. */
const occupyProcessor = (ctx: Ctx, id: VmId, host: HostId, ms: number, cause: CauseId): void => {
  const vm = ctx.edit('vms', id);
  const [lun] = vm.luns;
  const flow = startFlow(ctx, {
    kind: 'setup',
    vm: id,
    host,
    lun,
    links: [processorLink(host)],
    total: ms,
    cap: 1,
    stalled: isStalled(ctx.world, host, ctx.world.luns[lun]),
    next: 'vmm.deploymentGoesOn',
    cause,
  });
  Object.assign(vm.fileWork!, { kind: 'setup', flow, since: ctx.world.now, waitsSince: null });
  vm.timer = null;
};

/**
 * Why a new virtual machine cannot join its host's cluster; `wait` while membership is undecided or the LUN is
 * unreachable.
 */
const whyNotClustered = (
  world: ReadWorld,
  { luns: [lun], lastHost }: ReadWorld['vms'][string],
): string | null => {
  const { name, node, cluster } = world.hosts[lastHost];
  const membership = cluster && world.clusters[cluster].component;
  if (!membership || !isActiveNode(world, node)) return `${name} is not running in a cluster`;
  const { phase, members, silences } = world.components[membership];
  if (phase.kind !== 'stable' || silences.length > 0 || !members.includes(node)) return 'wait';
  const { kind, vms, incoming, name: disk } = world.luns[lun];
  if (kind === 'plain' && vms.length + incoming.length > 1)
    return `another virtual machine has files on ${disk}`;
  return kind !== 'plain' || reachesLun(world, lastHost, world.luns[lun]) ? null : 'wait';
};

const start = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { group, resource, lastHost, name } = ctx.world.vms[id];
  const { maintenance, goingDown } = ctx.world.hosts[lastHost];
  if (maintenance !== null || goingDown !== null) {
    const data = { state: maintenance ? 'in maintenance mode' : 'shutting down' };
    ctx.edit('vms', id).lastFact = ctx.emit('newVmLeftOff', { vm: id, host: lastHost }, { data, cause });
    return;
  }
  if (group === null) return powerUp(ctx, id, lastHost, cause);
  setWanted(ctx, [resource!], true, name, cause);
  retryNow(ctx, group, cause, 'admin');
};

const finish = (ctx: Ctx, id: VmId, work: Deployment): void => {
  endCopy(ctx, id);
  const vm = ctx.edit('vms', id);
  const cause = ctx.emit('vmCreated', { vm: id, host: vm.lastHost });
  vm.lastFact = cause;
  if (work.path) applyPath(ctx, id, work.path, work.highlyAvailable);
  if (work.highlyAvailable) joinCluster(ctx, id, cause);
  const stored = work.from === null ? undefined : ctx.world.library[work.from];
  if (stored?.kind === 'storedVm') erase(ctx, 'library', stored.id, { cause });
  while (vm.job !== null) completeStep(ctx, vm.job, cause);
  if (work.start) start(ctx, id, cause);
};

const RETRY_MS = 1_000;

/** Rule: the files have been copied, or the guest's setup has finished. */
export const continueDeployment: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  const { id, fileWork: work } = vm;
  if (work?.kind !== 'deploy' && work?.kind !== 'setup') return;
  if (work.kind === 'deploy' && work.setupMs > 0) {
    completeStep(ctx, vm.job!, ctx.cause);
    return occupyProcessor(ctx, id, work.on, work.setupMs, ctx.emit('vmSettingUp', { vm: id }));
  }
  const root = work.path?.mountedUnder;
  const why = work.highlyAvailable
    ? (whyNotClustered(ctx.world, vm) ?? (root ? whyNotMounted(ctx.world, id, root) : null))
    : null;
  if (why === 'wait') occupyProcessor(ctx, id, work.on, RETRY_MS, ctx.cause);
  else if (why === null) finish(ctx, id, work);
  else notCreated(ctx, id, why, ctx.cause);
};
