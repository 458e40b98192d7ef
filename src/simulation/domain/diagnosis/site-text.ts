/** Explains what keeps virtual machines down in a datacenter with several sites. */
import type { BlockedVms, Blocker } from '../diagnosis.ts';
import { copyLossText } from '../array-replication/loss.ts';
import { lowered, machinesText, type Explanation, type Verbs, type TextContext } from './wording.ts';
import type { VmId } from '../ids.ts';
import { explainPromise } from './promises.ts';

type SiteTextContext = TextContext & { vms: readonly VmId[]; subject: string; v: Verbs; one: Verbs };

export const explainSite = (
  { site, why, copyIn, isAutomatic }: Extract<Blocker, { kind: 'site' }>,
  context: SiteTextContext,
): Explanation => {
  const { subject, v, one, nameOf, vms } = context;
  if (why === 'noNode')
    return {
      reason: `${subject} ${v.cannot} start because no node ${one.can} reach all of ${v.its} disks: a host reaches only the arrays of its own site.`,
      next: '',
    };
  const [state, repair] = {
    lost: [`${one.is} lost`, `restore ${nameOf(site)}`],
    cutOff: [`${one.is} cut off`, 'repair the link'],
    nodesOff: [`${one.has} no running node`, `bring back a node in ${nameOf(site)}`],
  }[why];
  return {
    reason: `${subject} ${v.has} ${v.its} disks in ${nameOf(site)}, which ${state}.`,
    next:
      copyIn === null
        ? `No working array in another site has a usable copy, so ${repair}.`
        : `Fail over to the copies in ${nameOf(copyIn)}, or ${repair}.`,
    ...(copyIn && isAutomatic && explainPromise({ kind: 'siteFailover', vms, to: copyIn }, context)),
  };
};

/** Offers a failover to the copies in the other site before `next`, which is the recovery without them. */
export const copiesNext = ({ copies }: BlockedVms, next: string, textContext: TextContext): string =>
  copies
    ? `Fail over to the copies of ${machinesText(copies.vms, textContext)} in ${textContext.nameOf(copies.to)}, which loses ${copyLossText(copies)}. Otherwise, ${lowered(next)}`
    : next;

export const explainFailover = (
  { site, to }: Extract<Blocker, { kind: 'siteFailover' }>,
  { subject, v, nameOf }: SiteTextContext,
): Explanation => ({
  reason: `${subject} ${v.is} waiting for the failover from ${nameOf(site)} to ${nameOf(to)}.`,
  next: '',
});
