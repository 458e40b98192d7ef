/** R-1141, R-1142: a site is lost, or the link between two sites. */
import type { CauseId, SiteId, SiteLinkId } from '../../domain/ids.ts';
import type { Ctx } from '../kernel/context.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { shareSiteOf } from '../hardware/sites.ts';
import type { FaultRule } from './fault-rule.ts';
import { cutPower, restorePower } from './site-power-loss.ts';
import { updateShareState } from '../hardware/witness-share.ts';

const updateShareStates = (ctx: Ctx, site: SiteId, cause: CauseId): void => {
  for (const { id } of Object.values(ctx.world.clusters))
    if (shareSiteOf(ctx.world, id) === site) updateShareState(ctx, id, cause);
};

/** A share or a domain controller on the other side may have become unreachable, or reachable again. */
const recheckShares = (ctx: Ctx, cause: CauseId): void => {
  for (const { id: cluster, share } of Object.values(ctx.world.clusters)) {
    if (share === null) continue;
    ctx.after(0, 'cluster.shareGone', { cluster }, { class: PRIORITY.resource, cause });
    ctx.after(0, 'cluster.shareBack', { cluster }, { class: PRIORITY.heartbeat, cause });
  }
};

/** After a forced failover, this may begin or end a split brain (R-1149). */
const recheckFailovers = (ctx: Ctx, cause: CauseId): void => {
  for (const { id: site, failover } of Object.values(ctx.world.sites))
    if (failover?.isUnannounced)
      ctx.after(0, 'sites.truthsFollow', { site }, { class: PRIORITY.fault, cause });
};

export const siteLoss: FaultRule<'siteLoss'> = {
  check: () => null,
  inject: (ctx, { site }, cause) => {
    ctx.edit('sites', site).down = true;
    const eventId = ctx.emit('siteLost', { site }, { cause });
    cutPower(ctx, (thing) => thing.site === site, eventId);
    updateShareStates(ctx, site, eventId);
    recheckFailovers(ctx, eventId);
  },
  heal: (ctx, { site }, cause, since) => {
    if (ctx.world.sites[site].damage) return;
    ctx.edit('sites', site).down = false;
    const eventId = ctx.emit('siteReturned', { site }, { cause });
    restorePower(ctx, (thing) => thing.site === site, eventId, since);
    updateShareStates(ctx, site, eventId);
    recheckFailovers(ctx, eventId);
  },
};

/** Cuts or restores a link. Cluster rules learn of it through path events of the hosts at one end. */
const setLink = (ctx: Ctx, id: SiteLinkId, cut: boolean, because: CauseId): void => {
  const link = ctx.edit('siteLinks', id);
  link.cut = cut;
  const cause = ctx.emit(cut ? 'siteLinkLost' : 'siteLinkReturned', { siteLink: id }, { cause: because });
  const [near, far] = link.between;
  const data = { others: ctx.world.sites[near].name };
  for (const { id: host, site } of Object.values(ctx.world.hosts))
    if (site === far) ctx.emit(cut ? 'pathLost' : 'pathReturned', { host }, { data, cause });
  recheckShares(ctx, cause);
  recheckFailovers(ctx, cause);
};

export const siteLinkLoss: FaultRule<'siteLinkLoss'> = {
  check: () => null,
  inject: (ctx, { siteLink }, cause) => setLink(ctx, siteLink, true, cause),
  heal: (ctx, { siteLink }, cause) => setLink(ctx, siteLink, false, cause),
};
