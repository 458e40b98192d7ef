/**
 * General advice on an outage. Statements about the past come from events, and only features that the datacenter still
 * lacks are recommended. The advice is not simulated; for that, see `changes-to-try.ts`.
 */
import {
  availabilityChanges,
  wasClusteredBefore,
} from '../../../simulation/domain/outages/availability-changes.ts';
import { causeOf } from '../../../simulation/domain/outages/causes.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import type { SimEvent } from '../../../simulation/domain/events.ts';
import { faultOf, separatesNodes } from '../../../simulation/domain/outages/outage-cause.ts';
import type { ExplainedOutage } from '../../../simulation/domain/records/outages.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import { isOnEsx } from '../../../simulation/domain/vmware/wording.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { formatDuration, formatMB } from '../../../lib/format/format.ts';
import {
  designFor,
  hasFastestStorage,
  hasSameProcessors,
  hostsOfDesign,
  possibleOwnersOf,
  sharesGroup,
  type VmDesign,
} from './design.ts';
import { controllerAdvice, PREVENTION } from './prevention.ts';
import { faultsAt, isBlackout, quorumAdvice, SEPARATE_POWER } from './quorum-advice.ts';
import { resiliencyAdvice } from './resiliency-advice.ts';
import { unsureAdvice } from './unsure-advice.ts';
import { esxAdvice } from './vmware.ts';
import { failoverAdvice } from './site-advice.ts';
import type { DisasterFaults } from '../../../simulation/domain/faults/disaster-faults.ts';
import { isDisasterEvent } from '../../../simulation/domain/film/disaster-steps.ts';

export type OutageStory = {
  outage: ExplainedOutage;
  causes: readonly SimEvent[];
  recovery: readonly SimEvent[];
};
/** `events`: the latest events of the whole datacenter. */
type About = { vm: Vm | undefined; tables: Tables; events: readonly SimEvent[] };
type Find = (kind: SimEvent['kind']) => SimEvent | undefined;

const number = (event: SimEvent, word: string): number => Number(event.data?.[word] ?? 0);

/** Returns the design for the host on which an outage began or, if that host was removed, for the machine's last host. */
export const vmDesignOf = ({ causes }: OutageStory, vm: Vm, tables: Tables): VmDesign =>
  designFor(
    vm,
    tables.hosts.get(causes.findLast(({ ids }) => ids.host)?.ids.host ?? vm.lastHost) ??
      tables.hosts.get(vm.lastHost)!,
    tables,
  );

/**
 * Returns the design with the cluster that the outage's events name. The virtual machine may have left that cluster
 * since.
 */
export const withClusterOf = ({ outage, causes, recovery }: OutageStory, design: VmDesign): VmDesign => {
  const id = [...outage.circumstances, ...causes, ...recovery].find(({ ids }) => ids.cluster)?.ids.cluster;
  return { ...design, cluster: (id && design.tables.clusters.get(id)) ?? design.cluster };
};

const ofArbitration = (started: SimEvent, all: readonly SimEvent[]): string[] => {
  const won = all.find(({ kind, id }) => kind === 'arbitrationWon' && id > started.id);
  return won
    ? [
        `Arbitration for the ${started.data?.witness ?? 'witness'} took ${formatDuration(won.at - started.at)}: the node that owned it was lost, and the remaining nodes were one vote short without it.`,
      ]
    : [];
};

const ofPlanned = (find: Find, design: VmDesign): string[] => {
  if (find('moveCopying'))
    return [
      'The virtual machine stays saved while all of its files are copied, so the downtime grows with the size of its disks. A SAN transfer copies nothing, but needs another host and a LUN that no other virtual machine uses.',
    ];
  if (find('moveOverSan'))
    return [
      'Outside its cluster, a virtual machine cannot be migrated live: it stays saved until the target has mounted its LUNs.',
    ];
  if (find('liveMigrationCompleted') || find('livePaused'))
    return [
      'The only part of a live migration that users can notice is the pause at the end: by then, nearly all of the memory is on the other node. The pause is longer if the guest changes its memory faster than the network can copy it.',
    ];
  if (!find('migrationStarted') && !find('migrationGoesAlong')) return [];
  const quick = sentences(
    'A quick migration always causes downtime because memory is written to the LUN and read back.',
    `Less memory in use ${hasFastestStorage(design) ? '' : 'or a faster storage link '}makes it shorter.`,
    design.cluster && !can(design.cluster.os, 'liveMigration')
      ? 'Windows Server 2008 R2 adds live migration, which interrupts a virtual machine only for a moment.'
      : design.vm.liveMigration === false
        ? `${design.vm.name} cannot be live migrated.`
        : 'A live migration interrupts a virtual machine only for a moment.',
  );
  return sharesGroup(design)
    ? [
        'Virtual machines on the same LUN can only move together. Give each virtual machine its own LUN.',
        quick,
      ]
    : [quick];
};

const ofStranded = (design: VmDesign): string =>
  sentences(
    'No node that was Up could own the virtual machine.',
    possibleOwnersOf(design).some(({ node }) => design.tables.nodes.get(node!)!.paused) &&
      'Resume a paused node as soon as its maintenance is over.',
    possibleOwnersOf(design).length < hostsOfDesign(design).length &&
      'Add more nodes to its possible owners.',
  );

const ofMemory = (failed: SimEvent, { vm }: VmDesign): string =>
  sentences(
    `${formatMB(number(failed, 'needMB'))} of memory was needed, but only ${formatMB(number(failed, 'freeMB'))} was free.`,
    vm.group !== null &&
      'On the other nodes, keep enough memory free for the virtual machines of one lost node.',
  );

const SAME_PROCESSORS =
  'Saved memory can be restored only on processors of the same vendor that have the same features.';

const ofSavedState = (design: VmDesign): string =>
  sentences(
    SAME_PROCESSORS,
    !hasSameProcessors(design) &&
      'Use the same processors in all nodes, or shut down the virtual machine before you move it.',
  );

const ofProcessorCount = (design: VmDesign): string =>
  sentences(
    'A virtual machine cannot start on a node with fewer logical processors than it has virtual ones.',
    possibleOwnersOf(design).some(({ logicalCpus }) => logicalCpus < design.vm.vcpus) &&
      'Remove such nodes from its possible owners.',
  );

const ofSubnet = (design: VmDesign): string =>
  sentences(
    'A guest keeps its static IP address when it moves, and the cluster does not check whether that address works on the new node.',
    new Set(
      possibleOwnersOf(design).map(({ nics }) => nics.find(({ purpose }) => purpose === 'guest')?.subnet),
    ).size > 1 &&
      'Stretch one subnet for virtual machines over both sites, or limit the possible owners to one site.',
  );

const ofForcedOff = ({ vm }: VmDesign): string =>
  `The host reached its shutdown timeout before all virtual machines had stopped, and powered off. ${vm.group === null ? 'Stop the virtual machine before you shut down its host' : 'Evacuate a node before you shut it down'}, or set a longer "shutdownGrace" in the datacenter file.`;

const ofShutdown = (late: SimEvent, { vm }: VmDesign): string =>
  sentences(
    `The guest did not shut down within ${late.data?.time}.`,
    vm.group !== null &&
      vm.offlineAction !== 'save' &&
      'Set the offline action to Save, which needs no response from the guest.',
  );

/** Advice on what went wrong during recovery. */
const ofRecovery = (find: Find, design: VmDesign): string[] => {
  const [failed, late] = [find('vmStartFailed'), find('vmNotShutDown')];
  return [
    find('groupStranded') && !(find('siteLost') ?? find('siteLinkLost') ?? find('copyMadeWritable'))
      ? ofStranded(design)
      : undefined,
    (find('vmStateUnfit') ?? find('vmRestoreFailed')) && ofSavedState(design),
    failed && ofMemory(failed, design),
    find('vmLacksProcessors') && ofProcessorCount(design),
    (find('vmOnOtherSubnet') ?? find('vmStaysUnreachable')) && ofSubnet(design),
    find('hostForcedOff') && ofForcedOff(design),
    late && ofShutdown(late, design),
  ].filter((text) => text !== undefined);
};

/** The part of the recovery advice that does not depend on a failover cluster. */
const ofAnyHypervisor = (find: Find, design: VmDesign): string[] => {
  const [failed, late] = [find('vmStartFailed'), find('vmNotShutDown')];
  return [
    (find('vmStateUnfit') ?? find('vmRestoreFailed')) && SAME_PROCESSORS,
    failed && ofMemory(failed, design),
    find('hostForcedOff') && ofForcedOff(design),
    late && ofShutdown(late, design),
  ].filter((text) => text !== undefined);
};

/** Whether the virtual machine was clustered when it failed. The first availability change after the failure shows this. */
const wasClustered = (vm: Vm, { because }: ExplainedOutage, events: readonly SimEvent[]): boolean => {
  const change = availabilityChanges(events).find(({ id, ids }) => id > because && ids.vm === vm.id);
  return change ? wasClusteredBefore(change) : vm.group !== null;
};

/** Advice on the faults that began the outage, and on the stop of the cluster that followed. */
const ofFailure = (story: OutageStory, design: VmDesign, events: readonly SimEvent[]): string[] => {
  const { outage, causes, recovery } = story;
  const { circumstances } = outage;
  const related = [...causes, ...circumstances, ...recovery];
  const cause = causeOf(causes, nameOfIn(design.tables));
  const prevention = cause?.fault ? PREVENTION[cause.fault] : null;
  const hasChangedAvailability = wasClustered(design.vm, outage, events) !== (design.vm.group !== null);
  const text =
    typeof prevention === 'function'
      ? prevention({ ...design, cause: cause!, events: related, hasChangedAvailability })
      : prevention;
  const own = text ? [text] : [];
  const [stop] = circumstances;
  const active = stop ? faultsAt(stop, events, design).filter(({ id }) => id !== causes[0]?.id) : [];
  const faults = [...causes.filter(faultOf), ...active];
  const lost = circumstances.find(({ kind }) => kind === 'quorumLost');
  if (!lost) return isBlackout(faults) ? [SEPARATE_POWER] : own;
  // If the virtual machine stopped with its cluster, advice about the lost node or site would not have saved it.
  const isOfOtherNode =
    causes.some(({ id }) => id === lost.id) &&
    (cause?.ids.host ?? cause?.ids.site) &&
    !separatesNodes(causes[0]);
  return [...quorumAdvice(lost, faults, withClusterOf(story, design)), ...(isOfOtherNode ? [] : own)];
};

export const adviceFor = (story: OutageStory, { vm, tables, events }: About): string[] => {
  if (!vm) return [];
  const { outage, causes, recovery } = story;
  const design = vmDesignOf(story, vm, tables);
  // Quorum, heartbeats and start times made no difference to a machine that lost its files.
  const disaster = causes.find(isDisasterEvent)?.data!.kind as keyof DisasterFaults | undefined;
  if (disaster) return [PREVENTION[disaster] as string];
  const earlier = withClusterOf(story, design);
  const all = [...causes, ...recovery];
  const find: Find = (kind) => all.find((event) => event.kind === kind);
  const started = find('arbitrationStarted');
  const waitedForController =
    wasClustered(vm, outage, events) &&
    events.some(
      ({ kind, ids, at }) =>
        kind === 'formUnauthenticated' &&
        ids.cluster === earlier.cluster?.id &&
        at >= outage.from &&
        at <= (outage.to ?? at),
    );
  const own = events.filter(
    ({ ids, at }) => ids.vm === vm.id && at >= outage.from && at <= (outage.to ?? at),
  );
  // The events of a freeze name no virtual machine.
  const ofMachine = causes.filter(({ ids }) => ids.vm === vm.id);
  if (ofMachine.length > 0 ? ofMachine.some(isOnEsx) : vm.esx !== null)
    return esxAdvice(causeOf(causes, nameOfIn(tables)), [...all, ...own], design, {
      failure: outage.planned ? [] : ofFailure(story, design, events),
      recovery: ofAnyHypervisor(find, design),
    });
  const texts = [
    ...failoverAdvice(outage, vm, tables),
    ...(waitedForController ? [controllerAdvice(earlier)] : []),
    ...(outage.planned ? [] : resiliencyAdvice([...all, ...own, ...outage.circumstances])),
    ...(outage.planned ? ofPlanned(find, design) : ofFailure(story, design, events)),
    ...(started && !outage.planned ? ofArbitration(started, all) : []),
    ...ofRecovery(find, design),
    ...unsureAdvice([...all, ...own, ...outage.circumstances], earlier),
  ];
  return [...new Set(texts)];
};
