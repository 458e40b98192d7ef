/** The sentences that can explain the outage of a headline, beside its mark in the timeline. */
import { LONGEST_PAUSE_MS } from '../../domain/outages/chronicle.ts';
import type { Fact } from '../../domain/facts.ts';
import type { Harm } from '../../domain/outages/report.ts';
import { MINUTE } from '../../domain/units.ts';
import { factOf, chainOf, allFacts } from '../../engine/kernel/history.ts';
import { nameIn } from '../../engine/checks/names.ts';

import { formatDuration } from '../../format/format.ts';
import type { Reasons } from './reasons.ts';
import type { Counted } from './report-harms.ts';
import type { World } from '../../engine/kernel/world.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';
import { firstSentence } from '../../domain/diagnosis/wording.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';
import { hasTurned } from '../../engine/answers/outage-origin.ts';

/** A node that is cut off can win the witness, and then the machines of the healthy side go down. */
export const wonAlone = (
  { world, facts }: { world: World; facts: readonly Fact[] },
  outage: Counted | undefined,
): string => {
  const chain = chainOf(world.history, outage?.because ?? 0);
  const [host, loser] = [chain.at(0)?.ids.host, chain.findLast(({ ids }) => ids.host)?.ids.host];
  const site = loser && world.hosts[loser]?.site;
  if (site && chain[0].data?.kind === 'siteLinkLoss' && chain.some(({ kind }) => kind === 'quorumLost'))
    return `The nodes in ${nameIn(world)(site)} lost quorum, and stopped their machines.`;
  const hasWon =
    chain.at(0)?.data?.kind === 'partition' &&
    (chain.some(({ kind }) => kind === 'quorumLost' || kind === 'diskFenced') ||
      world.clusters[world.hosts[host!]?.cluster ?? 'cluster:0']?.nodes.length === 2) &&
    !facts.some(
      ({ kind, at }) => kind === 'clusterDown' && chain[0].at <= at && at < outage!.from + MINUTE / 2,
    );
  return hasWon && host && loser && host !== loser
    ? `${nameIn(world)(host)} kept quorum, so it was the machines on ${nameIn(world)(loser)} that went down.`
    : '';
};

const hasFailedOver = (history: World['history']): boolean =>
  allFacts(history).some(({ kind }) => kind === 'copyMadeWritable' || kind === 'replicaFailedOver');

/** A shorter outage would have gained nothing from a failover. */
const SITE_FAILOVER_MS = 15 * MINUTE;

/** Says so if a site that is back had copies elsewhere, which nothing and nobody put to use. */
export const unusedCopies = ({ arrays, history, vms, faults }: World, harm: Harm | undefined): string => {
  const root = factOf(history, harm?.event ?? 0);
  if (
    !root ||
    faultOf(root) !== 'siteLoss' ||
    harm!.setbacks?.some(({ isOfLongest }) => isOfLongest) ||
    harm!.ms < SITE_FAILOVER_MS ||
    Object.values(faults).some(({ fault }) => fault.kind === 'siteLoss')
  )
    return '';
  const hadCopies =
    Object.values(arrays).some(({ site, replication }) => replication && site === root.ids.site) ||
    Object.values(vms).some(({ replica }) => replica);
  return hadCopies && !hasFailedOver(history)
    ? 'The other site had copies, but the machines were not failed over to them.'
    : '';
};

/** A reader would ask why the other site did not take over. */
export const allSitesText = ({ history, sites }: World, harm: Harm | undefined): string =>
  factOf(history, harm?.event ?? 0)?.data?.kind === 'sitePowerLoss' && Object.keys(sites).length > 1
    ? 'The power failed in every site, so none could take over.'
    : '';

/** Downtime begins when the hosts give up waiting for storage, so it is shorter than its fault. */
export const frozenFirst = (
  world: World,
  { outages, event, circumstances }: Harm & { outages: readonly Counted[] },
  failures: readonly Counted[],
): string => {
  if (circumstances?.some((id) => id > event && id < (outages.at(0)?.because ?? 0))) return '';
  const { history } = world;
  const root = chainOf(history, outages.at(0)?.because ?? 0).at(0);
  if (!root || !['arrayDown', 'lunLost', 'hostStorageLoss'].includes(faultOf(root) ?? '')) return '';
  if (world.luns[root.ids.lun!]?.witness) return '';
  const own = outages.filter((it) => rootOf(history, it) === root.id && it.from >= root.at);
  // One that was being stopped went down sooner.
  if (outages.some((it) => hasTurned(world, it))) return '';
  const ms = Math.min(...own.map(({ from }) => from)) - root.at;
  if (failures.some(({ from }) => root.at < from && from < root.at + ms)) return '';
  return ms > LONGEST_PAUSE_MS && ms < 3 * MINUTE
    ? `Disk I/O was frozen for ${formatDuration(ms)} before the downtime began.`
    : '';
};

/** Without monitoring inside the guest, the outage lasts until an administrator notices it. */
const unnoticed = ({ history }: World, harm: Harm | undefined): string =>
  harm?.isAutomatic && factOf(history, harm.event)?.data?.kind === 'guestHang'
    ? 'The guest sent no heartbeat, so the cluster restarted it.'
    : harm &&
        !harm.isAutomatic &&
        harm.ms > 3 * MINUTE &&
        factOf(history, harm.event)?.data?.kind === 'appCrash'
      ? 'Nothing monitored the application, so it was not restarted automatically.'
      : harm &&
          harm.ms > 5 * MINUTE &&
          factOf(history, harm.event)?.data?.kind === 'guestHang' &&
          !harm.setbacks?.length
        ? 'Nothing monitored the guest, so it was not restarted automatically.'
        : '';

const areUnreachable = ({ history }: World, outages: readonly Counted[]): boolean =>
  outages.every(({ because, memory }) => !memory && factOf(history, because)?.kind === 'vmWithoutLink');

const unreachable = (world: World, outages: readonly Counted[]): string =>
  outages.length > 1 && outages[0].to !== null && areUnreachable(world, outages)
    ? 'The machines kept running, but users could not reach them.'
    : '';

const movedMeanwhile = ({ history }: World, outages: readonly Counted[]): string =>
  outages.length === 1 &&
  outages[0].memory === 'lost' &&
  allFacts(history).some(
    ({ kind, ids, at }) =>
      kind === 'migrationStarted' &&
      ids.vm === outages[0].vm &&
      outages[0].from < at &&
      at < (outages[0].to ?? 0),
  )
    ? 'Before it was back, a quick migration interrupted it too.'
    : '';

/** The storage fails over only after the resiliency period, even if the site has been repaired meanwhile. */
const waitForSite = ({ history }: World, { event, isAutomatic, repair, setbacks }: Harm): string =>
  isAutomatic &&
  repair &&
  !setbacks?.length &&
  hasFailedOver(history) &&
  allFacts(history).some(
    ({ id, kind }) => kind === 'nodeIsolated' && chainOf(history, id).at(0)?.id === event,
  )
    ? 'The cluster had first waited for the lost hosts to come back.'
    : '';

/** Even a brief power cut costs minutes. */
const afterPowerCut = ({ history }: World, harm: Harm | undefined): string =>
  harm?.repair &&
  !harm.setbacks?.length &&
  allFacts(history).some(
    ({ kind, at, data }) =>
      kind === 'faultHealed' &&
      at === harm.repair!.at &&
      data!.kind === factOf(history, harm.event)?.data?.kind,
  ) &&
  ['sitePowerLoss', 'siteLoss'].includes(String(factOf(history, harm.event)?.data?.kind)) &&
  !hasFailedOver(history)
    ? 'Once power was back, first the hosts and then the guests had to boot.'
    : '';

/** `isBlocked`: the head tells what holds the machines now. `isDelayed`: it tells what they waited for. */
export const reasonFor = (
  { world, reasons }: { world: World; reasons: Reasons },
  harm: Harm & { outages: readonly Counted[] },
  { isBlocked, isDelayed }: { isBlocked: boolean; isDelayed: boolean },
): string => {
  const { outages, setbacks } = harm;
  const first = isDelayed || setbacks?.some(({ isOfLongest }) => isOfLongest) ? undefined : outages.at(0);
  const longest =
    first &&
    (first.to !== null || (!isBlocked && first.ms > MINUTE)) &&
    firstSentence(reasons.sharedBy(outages));
  return (
    longest ||
    waitForSite(world, harm) ||
    afterPowerCut(world, harm) ||
    unnoticed(world, harm) ||
    movedMeanwhile(world, outages) ||
    unreachable(world, outages)
  );
};
