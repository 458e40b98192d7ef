/** The actions on sites. */
import type { CauseId, GroupId, JobId, SiteId } from '../../../domain/ids.ts';
import { TIERS, type FailoverStep } from '../../../domain/sites/failover.ts';
import type { Reply } from '../../../protocol/commands.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import { isLeftOff } from './blockers.ts';
import { hasSubnetOf } from '../../hardware/network.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { accept, refuse, type CommandRule } from '../../checks/order.ts';
import { addSite } from './add-site.ts';
import { CACHED_NAME_MS, misaddressedIn } from './addresses.ts';
import { checkWay, isAtRest, knownSite } from './checks.ts';
import { lookAfter } from './failover.ts';
import { copySiteOf, groupsOn, sourcesOf } from './scope.ts';
import { tierOf } from './start-order.ts';
import { STEPS } from './steps.ts';

const changesSubnet = (world: ReadWorld, groups: readonly GroupId[], to: SiteId): boolean => {
  const hosts = Object.values(world.hosts).filter(({ site }) => site === to);
  return groups
    .flatMap((id) => vmsOf(world, id))
    .some((vm) => hosts.some((host) => !hasSubnetOf(world, host, world.vms[vm])));
};

const failOverSite: CommandRule<'failOverSite'> = (ctx, { site, to: asked, forced, updateDns }) => {
  const { world } = ctx;
  const unknown =
    knownSite(world, site, 'site') ?? (asked && knownSite(world, asked, 'to')) ?? isAtRest(world);
  if (unknown) return unknown as Reply<'failOverSite'>;
  const { name } = world.sites[site];
  const first = sourcesOf(world, site, asked).at(0);
  if (first === undefined) {
    const facts = { site: name, to: asked === null ? 'another site' : world.sites[asked].name };
    return refuse('site-not-replicated', 'site', facts) as Reply<'failOverSite'>;
  }
  const to = copySiteOf(world, first);
  const arrays = sourcesOf(world, site, to);
  const refusal = checkWay(world, { site, to, arrays }, forced);
  if (refusal) return refusal as Reply<'failOverSite'>;
  const groups = groupsOn(world, arrays);
  const tiers = new Set(groups.map((id) => tierOf(world, id)));
  const steps: FailoverStep[] = [
    ...(forced ? (['quorum', 'writable'] as const) : (['stop', 'drain', 'writable'] as const)),
    ...TIERS.filter((tier) => tiers.has(tier)),
    ...(updateDns && changesSubnet(world, groups, to) ? (['addresses'] as const) : []),
  ];
  // What the way here left off starts again on the way back.
  const vms = groups.flatMap((id) => vmsOf(world, id)).filter((vm) => isLeftOff(world, world.vms[vm]));
  const subject = `${name} to ${world.sites[to].name}`;
  const { cause, job } = accept(ctx, 'failOverSite', {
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
    twoTruths: null,
    arrays,
    steps,
    waiting: [],
    held: vms.map((vm) => world.vms[vm].resource!),
    isUnannounced: false,
    lookAt: null,
  };
  lookAfter(ctx, site, 0, cause);
  return { ok: true, value: { job } };
};

const updateSiteAddresses: CommandRule<'updateSiteAddresses'> = (ctx, { site }) => {
  const { world } = ctx;
  const refusal =
    knownSite(world, site, 'site') ??
    (misaddressedIn(world, site).length > 0
      ? null
      : refuse('site-addresses-fit', 'site', { site: world.sites[site].name }));
  if (refusal) return refusal as Reply<'updateSiteAddresses'>;
  const on = { subject: world.sites[site].name, steps: [STEPS.addresses.name] };
  const { cause, job } = accept(ctx, 'updateSiteAddresses', on);
  ctx.after(CACHED_NAME_MS, 'sites.namesExpire', { site, job }, { class: 8, cause });
  return { ok: true, value: { job } };
};

export const siteOrders = { addSite, failOverSite, updateSiteAddresses };

const siteOfJob = (world: ReadWorld, job: JobId) =>
  Object.values(world.sites).find(({ failover }) => failover?.job === job);

/** Until the copies are writable, the virtual machines can go on where they were. An automatic failover cannot be canceled. */
export const canCancelFailover = (world: ReadWorld, job: JobId): boolean =>
  siteOfJob(world, job)?.failover!.workLostMs === null;

export const cancelFailover = (ctx: Ctx, job: JobId, cause: CauseId): void =>
  lookAfter(ctx, siteOfJob(ctx.world, job)!.id, 0, cause);
