/** Begins a site failover: its steps, its job and its record. */
import type { CauseId, GroupId, JobId, SiteId } from '../../../domain/ids.ts';
import { TIERS, type FailoverStep, type SiteFailover } from '../../../domain/sites/failover.ts';
import type { SimMs } from '../../../domain/units.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import { hasSubnetOf } from '../../hardware/network.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { isLeftOff } from './blockers.ts';
import type { FailoverDirection } from './checks.ts';
import { groupsOn } from './scope.ts';
import { tierOf } from './start-order.ts';
import { STEPS } from './steps.ts';

export const scheduleFailoverPoll = (ctx: Ctx, site: SiteId, ms: SimMs, cause: CauseId): void => {
  ctx.edit('sites', site).failover!.lookAt = ctx.world.now + ms;
  ctx.after(ms, 'sites.failoverGoesOn', { site }, { class: PRIORITY.action, cause });
};

const changesSubnet = (world: ReadWorld, groups: readonly GroupId[], to: SiteId): boolean => {
  const hosts = Object.values(world.hosts).filter(({ site }) => site === to);
  return groups
    .flatMap((id) => vmsOf(world, id))
    .some((vm) => hosts.some((host) => !hasSubnetOf(world, host, world.vms[vm])));
};

/** `open` is called to open the job. */
export const beginFailover = (
  ctx: Ctx,
  {
    site,
    to,
    arrays,
    forced,
    updateDns,
    twoTruths = null,
  }: FailoverDirection & { forced: boolean; updateDns: boolean; twoTruths?: SiteFailover['twoTruths'] },
  open: (on: { subject: string; steps: string[] }) => { cause: CauseId; job: JobId },
): JobId => {
  const { world } = ctx;
  const groups = groupsOn(world, arrays);
  const tiers = new Set(groups.map((id) => tierOf(world, id)));
  const steps: FailoverStep[] = [
    ...(twoTruths ? [] : forced ? (['quorum'] as const) : (['stop', 'drain'] as const)),
    'writable',
    ...TIERS.filter((tier) => tiers.has(tier)),
    ...(updateDns && changesSubnet(world, groups, to) ? (['addresses'] as const) : []),
  ];
  // Virtual machines that an earlier failover left off start again on failback.
  const vms = groups.flatMap((id) => vmsOf(world, id)).filter((vm) => isLeftOff(world, world.vms[vm]));
  const subject = `${world.sites[site].name} to ${world.sites[to].name}`;
  const { cause, job } = open({
    subject,
    steps: steps.map((step) => STEPS[step].name),
  });
  ctx.edit('sites', site).failover = {
    job,
    to,
    forced,
    startedAt: world.now,
    endedAt: null,
    failure: null,
    vms,
    leftOff: [],
    unreached: [],
    workLostMs: null,
    downSince: null,
    availableAt: null,
    twoTruths,
    arrays: [...arrays],
    steps,
    waiting: [],
    held: vms.map((vm) => world.vms[vm].resource!),
    isUnannounced: false,
    lookAt: null,
  };
  scheduleFailoverPoll(ctx, site, 0, cause);
  return job;
};
