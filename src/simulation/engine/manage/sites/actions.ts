/** The actions on sites. */
import type { CauseId, JobId } from '../../../domain/ids.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { accept, refuse, type CommandRule } from '../../checks/command-rule.ts';
import { addSite } from './add-site.ts';
import { CACHED_NAME_MS, misaddressedIn } from './addresses.ts';
import { checkFailoverDirection, checkSitesAtRest, checkKnownSite } from './checks.ts';
import { beginFailover, scheduleFailoverPoll } from './begin.ts';
import { copySiteOf, sourceArraysOf } from './scope.ts';
import { STEPS } from './steps.ts';
import { isHandOver } from '../../../domain/sites/failover.ts';

const failOverSite: CommandRule<'failOverSite'> = (ctx, { site, to: asked, forced, updateDns }) => {
  const { world } = ctx;
  const unknown =
    checkKnownSite(world, site, 'site') ??
    (asked && checkKnownSite(world, asked, 'to')) ??
    checkSitesAtRest(world);
  if (unknown) return unknown;
  const { name } = world.sites[site];
  const first = sourceArraysOf(world, site, asked).at(0);
  if (first === undefined) {
    const details = { site: name, to: asked === null ? 'another site' : world.sites[asked].name };
    return refuse('site-not-replicated', 'site', details);
  }
  const to = copySiteOf(world, first);
  const arrays = sourceArraysOf(world, site, to);
  const refusal = checkFailoverDirection(world, { site, to, arrays }, forced);
  if (refusal) return refusal;
  const job = beginFailover(ctx, { site, to, arrays, forced, updateDns }, (on) =>
    accept(ctx, 'failOverSite', on),
  );
  return { ok: true, value: { job } };
};

const updateSiteAddresses: CommandRule<'updateSiteAddresses'> = (ctx, { site }) => {
  const { world } = ctx;
  const refusal =
    checkKnownSite(world, site, 'site') ??
    (misaddressedIn(world, site).length > 0
      ? null
      : refuse('site-addresses-fit', 'site', { site: world.sites[site].name }));
  if (refusal) return refusal;
  const on = { subject: world.sites[site].name, steps: [STEPS.addresses.name] };
  const { cause, job } = accept(ctx, 'updateSiteAddresses', on);
  ctx.after(CACHED_NAME_MS, 'sites.namesExpire', { site, job }, { class: PRIORITY.action, cause });
  return { ok: true, value: { job } };
};

export const siteActions = { addSite, failOverSite, updateSiteAddresses };

const siteOfJob = (world: ReadWorld, job: JobId) =>
  Object.values(world.sites).find(({ failover }) => failover?.job === job);

/**
 * A failover can be canceled until the copies are writable, since the virtual machines can still continue where they
 * were. An automatic failover cannot be canceled.
 */
export const canCancelFailover = (world: ReadWorld, job: JobId): boolean =>
  siteOfJob(world, job)?.failover!.workLostMs === null && !isHandOver(siteOfJob(world, job)!.failover!);

export const cancelFailover = (ctx: Ctx, job: JobId, cause: CauseId): void =>
  scheduleFailoverPoll(ctx, siteOfJob(ctx.world, job)!.id, 0, cause);
