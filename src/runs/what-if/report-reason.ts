/** The sentences that can explain the outage of a headline, beside its mark in the timeline. */
import { LONGEST_PAUSE_MS } from '../../domain/outages/chronicle.ts';
import type { Fact } from '../../domain/facts.ts';
import type { Harm } from '../../domain/outages/report.ts';
import { MINUTE } from '../../domain/units.ts';
import { factOf, chainOf } from '../../engine/kernel/history.ts';
import { nameIn } from '../../engine/checks/names.ts';

import { formatDuration } from '../../format/format.ts';
import type { Reasons } from './reasons.ts';
import type { Counted } from './report-harms.ts';
import type { World } from '../../engine/kernel/world.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';

/** A node that is cut off can win the witness, and then the machines of the healthy side go down. */
export const wonAlone = (
  { world, facts }: { world: World; facts: readonly Fact[] },
  outage: Counted | undefined,
): string => {
  const chain = chainOf(world.history, outage?.because ?? 0);
  const [host, loser] = [chain.at(0)?.ids.host, chain.findLast(({ ids }) => ids.host)?.ids.host];
  const hasWon =
    chain.at(0)?.data?.kind === 'partition' &&
    (chain.some(({ kind }) => kind === 'quorumLost' || kind === 'diskFenced') ||
      world.clusters[world.hosts[host!]?.cluster ?? 'cluster:0']?.nodes.length === 2) &&
    !facts.some(({ kind }) => kind === 'clusterDown');
  return hasWon && host && loser && host !== loser
    ? `${nameIn(world)(host)} kept quorum, so it was the machines on ${nameIn(world)(loser)} that went down.`
    : '';
};

/** Downtime begins when the hosts give up waiting for storage, so it is shorter than its fault. */
export const frozenFirst = ({ history }: World, outages: readonly Counted[]): string => {
  const root = chainOf(history, outages.at(0)?.because ?? 0).at(0);
  if (!root || !['arrayDown', 'lunLost', 'hostStorageLoss'].includes(faultOf(root) ?? '')) return '';
  const ms = Math.min(...outages.map(({ from }) => from)) - root.at;
  return ms > LONGEST_PAUSE_MS && ms < 3 * MINUTE
    ? `Disk I/O was frozen for ${formatDuration(ms)} before the downtime began.`
    : '';
};

/** Without monitoring inside the guest, the outage lasts until an administrator notices it. */
export const unnoticed = ({ history }: World, harm: Harm | undefined): string =>
  harm?.isAutomatic && factOf(history, harm.event)?.data?.kind === 'guestHang'
    ? 'The cluster missed its heartbeats, and restarted it.'
    : harm &&
        !harm.isAutomatic &&
        harm.ms > 3 * MINUTE &&
        factOf(history, harm.event)?.data?.kind === 'appCrash'
      ? 'The machine kept running, so nothing restarted it automatically.'
      : '';

/** `isBlocked`: the head tells what holds the machines now. */
export const reasonFor = (outages: readonly Counted[], reasons: Reasons, isBlocked: boolean): string => {
  const first = outages.at(0);
  return first && (first.to !== null || (!isBlocked && first.ms > MINUTE)) ? reasons.sharedBy(outages) : '';
};

export const unreachable = ({ history }: World, outages: readonly Counted[]): string =>
  outages.length > 1 &&
  outages.every(({ because, memory }) => !memory && factOf(history, because)?.kind === 'vmWithoutLink')
    ? 'The machines kept running, but users could not reach them.'
    : '';

/** Even a brief power cut costs minutes. */
export const afterPowerCut = ({ history }: World, harm: Harm | undefined): string =>
  harm?.repair && !harm.setbacks?.length && factOf(history, harm.event)?.data?.kind === 'sitePowerLoss'
    ? 'Once power was back, first the hosts and then the guests had to boot.'
    : '';
