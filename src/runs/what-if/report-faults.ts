/** The faults that are still in effect at the end of a report, in the present tense. */
import { linkPhrase, networkPhrase } from '../../domain/clusters/network-phrase.ts';
import { spaceLeftText } from '../../domain/diagnosis/reserve-text.ts';
import type { Warning } from '../../domain/diagnosis/warnings.ts';
import { capitalized, sentences } from '../../domain/diagnosis/wording.ts';
import type { Fact } from '../../domain/facts.ts';
import type { Fault, FaultKind } from '../../domain/faults.ts';
import type { HostId, NetworkId } from '../../domain/ids.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import type { Remark } from '../../domain/outages/report.ts';
import { listed } from '../../domain/text/listed.ts';
import { can } from '../../domain/versions.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import { allFacts } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';

const isLastMember = ({ hosts, clusters, components }: World, host: HostId): boolean => {
  const { cluster, node } = hosts[host] ?? {};
  const component = cluster && clusters[cluster].component;
  return Boolean(component) && components[component!].members.join() === node;
};

const lostPathsOf = ({ faults }: World, host: HostId): number =>
  Object.values(faults).filter(({ fault }) => fault.kind === 'storagePathLoss' && fault.host === host).length;

export const isForManagement = ({ networks }: Pick<World, 'networks'>, id: NetworkId): boolean =>
  networks[id].purpose === 'parent' && Object.values(networks).some(({ purpose }) => purpose === 'guest');

const OF_SEVERAL: Partial<Record<FaultKind, string>> = {
  partition: 'are still cut off from the other hosts',
  driveFailure: 'still have failed drives',
  hostStorageLoss: 'still have no storage path',
};

const stateOf = (world: World, fault: Fault): string | false => {
  const nameOf = titleIn(world);
  const alike = [
    ...new Set(
      Object.values(world.faults).flatMap(({ fault: it }) =>
        it.kind === fault.kind && 'host' in it && it.host && !isLastMember(world, it.host)
          ? nameOf(it.host)
          : [],
      ),
    ),
  ];
  if (alike.length > 1 && OF_SEVERAL[fault.kind]) return `${listed(alike, 4)} ${OF_SEVERAL[fault.kind]}`;
  switch (fault.kind) {
    case 'nodePowerLoss':
      return `${nameOf(fault.host)} still has no power`;
    case 'sitePowerLoss':
      return 'the datacenter still has no power';
    case 'siteLoss':
      return `${nameOf(fault.site)} is still down`;
    case 'siteLinkLoss':
      return `${linkPhrase(nameOf(fault.siteLink))} is still cut`;
    case 'networkDown':
      return `${isForManagement(world, fault.network) ? `the management network (${nameOf(fault.network)})` : networkPhrase(nameOf(fault.network))} is still down`;
    case 'nicFailure':
      return `${nameOf(fault.host)} still has a failed adapter on ${networkPhrase(nameOf(fault.network))}`;
    case 'partition':
      return isLastMember(world, fault.host)
        ? `${nameOf(fault.host)} still cannot reach any other node, and runs the cluster alone`
        : `${nameOf(fault.host)} is still cut off from ${world.hosts[fault.host]?.node ? 'the rest of its cluster' : 'the other hosts'}`;
    case 'storagePathLoss':
      if (
        warningsIn(world).some((it) => it.kind === 'storagePaths' && it.host === fault.host && it.up === 0) &&
        Object.values(world.arrays).every(({ down, site }) => !down || site !== world.hosts[fault.host].site)
      )
        return `${nameOf(fault.host)} still has no storage path`;
      return `${nameOf(fault.host)} still has ${lostPathsOf(world, fault.host) > 1 ? `${lostPathsOf(world, fault.host)} failed storage paths` : 'a failed storage path'}`;
    case 'hostStorageLoss':
      return `${nameOf(fault.host)} still has no storage path`;
    case 'arrayDown':
      return `${nameOf(fault.array)} is still down`;
    case 'controllerFailover':
      return `${nameOf(fault.array)} still has a failed controller`;
    case 'driveFailure': {
      const { length } = Object.values(world.faults).filter(
        ({ fault: it }) => it.kind === fault.kind && it.host === fault.host,
      );
      return `${nameOf(fault.host)} still has ${length > 1 ? `${length} failed drives` : 'a failed drive'}`;
    }
    case 'lunLost':
      return `${nameOf(fault.lun)} is still unreachable`;
    case 'lunFill':
      return (
        Object.hasOwn(world.luns, fault.lun) &&
        `${nameOf(fault.lun)} ${world.luns[fault.lun].space === 'enough' ? 'still has the files that filled it' : spaceLeftText(world.luns[fault.lun])}`
      );
    case 'witnessDiskFail':
      return `${nameOf(fault.cluster)} is still without its witness disk`;
    case 'witnessShareDown':
      return `${nameOf(fault.cluster)} is still without its file share witness`;
    case 'guestHang':
      return `${nameOf(fault.vm)} still does not respond`;
    case 'appCrash':
      return `the application on ${nameOf(fault.vm)} is still stopped`;
    case 'dcDown':
      return `${nameOf(fault.server)} still does not work as a domain controller`;
    default:
      return false;
  }
};

/** What the datacenter now depends on. `warnings`: those that the fault causes. */
const resultOf = (
  { arrays, clusters, faults, hosts, luns, networks, servers, sites, vms }: World,
  fault: Fault,
  warnings: readonly Warning[],
): string => {
  const paths = warnings.filter((it) => it.kind === 'storagePaths');

  if (
    paths.length > 0 &&
    !Object.values(arrays).some(({ down }) => down) &&
    paths.every(({ up }) => up === 1)
  )
    return `${paths.length > 1 ? 'Each host' : 'The host'} depends on one last path to storage.`;
  if (warnings.some((it) => it.kind === 'array' && it.why === 'oneController'))
    return 'All its storage depends on the remaining controller.';
  if (
    fault.kind === 'nicFailure' &&
    hosts[fault.host]?.nics.every(({ network, link }) => network !== fault.network || link !== 'up')
  )
    return networks[fault.network].purpose === 'guest'
      ? hosts[fault.host].vms.length > 0
        ? 'Users cannot reach the machines on this host.'
        : 'Any machine that runs there will be unreachable.'
      : 'It has no other link to that network.';
  if (fault.kind === 'siteLoss' && Object.keys(sites).length === 2)
    return Object.values(faults).filter(
      (it) => it.fault.kind === 'siteLoss' || it.fault.kind === 'sitePowerLoss',
    ).length > 1
      ? ''
      : `Only ${Object.values(sites).find(({ id }) => id !== fault.site)!.name} is left.`;
  if (fault.kind === 'siteLinkLoss') {
    const out = [
      ...new Set(
        warnings.flatMap((it) =>
          (it.kind === 'joining' || it.kind === 'isolated' || it.kind === 'serviceRestarting') &&
          clusters[hosts[it.host].cluster!].component
            ? hosts[it.host].name
            : [],
        ),
      ),
    ];
    const replicates =
      Object.values(vms).some(({ replica }) => replica) ||
      Object.values(arrays).some(({ replication }) => replication?.interrupted);
    return sentences(
      replicates && 'Nothing can be replicated across it.',
      out.length > 0 && `${listed(out, 3)} ${out.length > 1 ? 'are' : 'is'} out of the cluster.`,
    );
  }
  if ('lun' in fault && warnings.some(({ kind }) => kind === 'replica'))
    return 'That has stopped the replication.';
  if (fault.kind === 'networkDown' && Object.values(clusters).some(({ component }) => !component)) return '';
  if (fault.kind === 'networkDown' && networks[fault.network].purpose === 'heartbeat') {
    const left = Object.values(networks).filter(
      ({ id, role }) =>
        role > 0 &&
        !Object.values(faults).some(({ fault: it }) => it.kind === 'networkDown' && it.network === id),
    );
    return left.length === 1 ? `Cluster traffic depends on ${networkPhrase(left[0].name)} alone.` : '';
  }
  if (fault.kind === 'networkDown' && isForManagement({ networks }, fault.network))
    return 'Users connect over another network.';

  if (
    fault.kind === 'lunFill' &&
    luns[fault.lun]?.vms.length > 0 &&
    luns[fault.lun].vms.every((vm) => !vms[vm].outage)
  )
    return 'A machine that needs more space there will pause, or fail to start.';
  const waiting =
    fault.kind === 'dcDown' &&
    Object.values(servers).every(({ id, roles }) => id === fault.server || !roles.includes('directory')) &&
    Object.values(clusters).find(({ os }) => !can(os, 'startsWithoutDirectory'));
  return waiting ? `The hosts use no other, so a node that restarts cannot rejoin ${waiting.name}.` : '';
};

/** `injected`: the event with which the fault began. */
export const openFault = (
  world: World,
  injected: Fact,
  warnings: readonly Warning[],
): Remark & { state: string } => {
  const { fault } = Object.values(world.faults).find(({ because }) => because === injected.id)!;
  const isAgain =
    fault.kind === 'nodePowerLoss' &&
    allFacts(world.history).some(
      ({ id, ids, data }) => id < injected.id && ids.host === fault.host && data?.kind === fault.kind,
    );
  const state =
    (isAgain && `${titleIn(world)(fault.host)} has lost power again`) ||
    stateOf(world, fault) ||
    `${causeOf([injected], titleIn(world))!.text}, and that is not repaired`;
  const caused = warnings.filter(({ causes }) => causes.some(({ id }) => id === injected.id));
  return { state, title: `${capitalized(state)}.`, detail: resultOf(world, fault, caused) };
};
