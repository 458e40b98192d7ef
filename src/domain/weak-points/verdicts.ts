/**
 * Whether each cluster of an import survives the loss of a host. A verdict holds only what follows from the files and the
 * user's answers, so it is the same whatever is assumed. What the play shows beyond that is kept apart, in `ifAssumed`.
 */
import { formatCount, formatQuantity } from '../../format/format.ts';
import { sum } from '../../format/numbers.ts';
import { sentences } from '../diagnosis/wording.ts';
import type { Evidence } from '../evidence.ts';
import { listed } from '../text/listed.ts';
import { playedOf, staysDown, type Analysis, type Cell, type Reason } from './analysis.ts';
import { evidenceText, someText } from './evidence-text.ts';
import {
  assumed,
  blindSpots,
  isTooKind,
  doubtsOf,
  gapOf,
  gapsOfHa,
  gapsText,
  scopeOf,
  type Gap,
  type Scope,
} from './gaps.ts';
import { hasChanges, lastNodeOf } from './origins.ts';
import { proposalText } from './questions.ts';
import { anyOf, machinesCount, memorySize, stayDownText } from './text.ts';

export type ClusterVerdict = {
  /** null: the stand-alone hosts. */
  cluster: string | null;
  /** `as-is`: the cluster that the files describe. `on-hyper-v`: the same machines on a Hyper-V cluster. */
  answers: 'as-is' | 'on-hyper-v';
  /** "Prod as it is, on VMware". Empty for the only cluster, if that runs Hyper-V and has no change. */
  title: string;
  /** null: the files cannot tell. */
  survives: boolean | null;
  /** Its machines may restart with less memory than they have now, so "does not survive" would say too much. */
  isOnlyShort?: true;
  text: string;
  ifAssumed: string;
  /** Neither a change nor an action has touched the cluster since the import. */
  isAsItIs: boolean;
  /** Of the second answer for a cluster: its text without what the first one says. Empty if they are the same. */
  brief?: string;
};

/** `again` stands for the text in the second answer for a cluster, if the first one has it. */
type Said = Pick<ClusterVerdict, 'survives' | 'text' | 'isOnlyShort'> & { again?: string };
const PINS = [
  'local-disk',
  'reach',
  'no-switch',
  'local-iso',
  'no-path',
  'no-uplink',
  'node-share',
  'no-port-group',
  'few-processors',
] as const;

const pinsOf = ({ shown }: Scope): Evidence[] => shown(...PINS).filter(({ host }) => host !== undefined);

const lossText = (hosts: readonly string[], all: number): string =>
  hosts.length === all && all > 1
    ? `any one of its ${formatCount(all)} running hosts`
    : anyOf(hosts, 'hosts');

const hostCases = ({ analysis, cluster }: Scope) => ({
  played: playedOf(analysis, (one) => one.kind === 'host' && one.cluster === cluster),
  all: analysis.cases.filter((one) => one.kind === 'host' && one.cluster === cluster).length,
});

/** `vms`: the names of the machines, or how many of all that run they are. */
const LACKING: Partial<Record<string, (vms: string, isOne: boolean) => string>> = {
  memory: () => 'the other hosts have too little memory',
  parked: () => 'the other hosts have too little memory',
  votes: () => 'too few votes are left',
  noOwner: (vms) => `no other node may own ${vms}`,
  idle: (vms, isOne) => `${vms} ${isOne ? 'is' : 'are'} set not to start automatically`,
  apart: (vms) => `enforced anti-affinity leaves no node for ${vms}`,
  processors: (vms) => `the other hosts have too few processors for ${vms}`,
};

const capacityOf = ({ analysis, cluster }: Scope) =>
  analysis.capacities?.find((it) => it.cluster === cluster);

/** Empty if each machine fits on a second host. */
const oversizedText = (scope: Scope): string => {
  const { oversized = [], largestMB = 0 } = capacityOf(scope) ?? {};
  const sizes = listed(oversized.map(({ name, ramMB }) => `${name} has ${memorySize(ramMB)}`));
  return oversized.length > 0 ? `${sizes}, and no other host more than ${memorySize(largestMB)}` : '';
};

const lackText = (scope: Scope, reasons: readonly Reason[], running: number): string => {
  const { all } = hostCases(scope);
  const oversized = new Set(capacityOf(scope)?.oversized.map(({ name }) => name));
  if (all === 1) return 'the files have no other host that is running';
  const texts = Array.from(
    Map.groupBy(reasons, ({ kind }) => kind),
    ([kind, alike]) => {
      const vms = [...new Set(alike.flatMap((it) => it.vms))];
      const named =
        vms.length > 3 ? `${formatCount(vms.length)} of ${formatQuantity(running, 'machine')}` : listed(vms);
      if (kind === 'memory' && vms.every((name) => oversized.has(name))) return oversizedText(scope);
      if (kind === 'idle' && scope.shown('vmware').length > 0)
        return `the restart priority is Disabled for ${named}`;
      return LACKING[kind]?.(named, vms.length === 1) ?? alike[0].label.toLowerCase();
    },
  );
  return listed([...new Set(texts)]);
};

/** The last node that takes machines, if its loss leaves any down. No size or vote can change that. */
const lastNodeLost = (scope: Scope): string | undefined => {
  const last = lastNodeOf(scope.analysis, scope.cluster);
  return hostCases(scope).played.find(({ subject, cell }) => subject === last && cell.verdict === 'down')
    ?.subject;
};

/** The failures that no evidence explains by itself. */
const unexplained = (scope: Scope) => {
  const pinned = new Set([...pinsOf(scope), ...scope.shown('volume-down')].flatMap(({ vms = [] }) => vms));
  const last = lastNodeLost(scope);
  const isOwn = ({ isHighlyAvailable, kind, causes, vms }: Reason) =>
    isHighlyAvailable &&
    (kind === 'votes' ? !causes?.includes('witness-failed') : vms.some((vm) => !pinned.has(vm)));
  return hostCases(scope).played.flatMap(({ subject, cell }) =>
    subject !== last && cell.reasons.some(isOwn) ? { subject, reasons: cell.reasons.filter(isOwn) } : [],
  );
};

export const playedText = (played: number, all: number): string =>
  `The loss of ${formatCount(played)} of ${formatQuantity(all, 'host')} has been played.`;

/** The machines that are not highly available, each with the host whose loss it does not survive. */
const apartIn = (scope: Scope): Map<string, string> =>
  new Map(
    hostCases(scope).played.flatMap(({ subject, cell }) =>
      cell.machines.flatMap((it) =>
        staysDown(it) && !it.isHighlyAvailable ? [[it.name, subject] as const] : [],
      ),
    ),
  );

const NONE_AVAILABLE = 'Does not survive the loss of a host: no virtual machine is highly available.';

/** Names them where no "Survives" has them as its exception, and no warning their local storage. */
const apartText = (scope: Scope, told: readonly Said[]): string => {
  if (told.every(({ survives }) => survives !== false) || told.some(({ text }) => text === NONE_AVAILABLE))
    return '';
  const local = new Set(scope.shown('local-only').flatMap(({ vms = [] }) => vms));
  const apart = [...apartIn(scope)].filter(([name]) => !local.has(name));
  if (apart.length === 1) return `${apart[0][0]} is not highly available and stays down with ${apart[0][1]}.`;
  const which = apart.length > 3 ? machinesCount(apart.length) : listed(apart.map(([name]) => name));
  return apart.length > 0 ? `${which} are not highly available and stay down with their hosts.` : '';
};

/** The words that limit a survival, if machines stay down with their host in any case; otherwise empty. */
export const exceptionText = (scope: Scope): string => {
  const apart = [...apartIn(scope).keys()];
  const which = apart.length > 3 ? `${machinesCount(apart.length)} that` : `${listed(apart)}, which`;
  const fate = apart.length === 1 ? 'is not highly available and stays' : 'are not highly available and stay';
  return apart.length > 0 ? `, except for ${which} ${fate} down` : '';
};

/** With Dynamic Memory, all may restart with their startup RAM, and then not get back what they had. */
const survivalOf = (scope: Scope): Said => {
  const { neededMB = 0, leftMB = 0 } = capacityOf(scope)?.assigned ?? {};
  return neededMB > leftMB && scope.shown('vmware', 'no-room').length === 0
    ? {
        survives: false,
        isOnlyShort: true,
        text: `Is short of memory after the loss of its largest host: ${memorySize(neededMB)} are assigned, and ${memorySize(leftMB)} would be left. The machines restart only with less than Dynamic Memory gives them now.`,
      }
    : { survives: true, text: `Survives any one host${exceptionText(scope)}.` };
};

/** What the play shows. Null if evidence explains all that stays down. */
const asPlayed = (scope: Scope): Said | null => {
  const [{ played, all }, lost] = [hostCases(scope), unexplained(scope)];
  if (lost.length > 0) {
    const loss = lossText(
      lost.map(({ subject }) => subject),
      all,
    );
    return {
      survives: false,
      text: `Does not survive the loss of ${loss}: ${lackText(
        scope,
        lost.flatMap(({ reasons }) => reasons),
        new Set(played.flatMap(({ cell }) => cell.machines.map(({ name }) => name))).size,
      )}.`,
    };
  }
  if (played.length < all) return { survives: null, text: playedText(played.length, all) };
  if (played.some(({ cell }) => cell.verdict === 'down')) return null;
  const down = played.flatMap(({ cell }) => cell.machines);
  if (down.length > 0 && down.every(({ isHighlyAvailable }) => !isHighlyAvailable))
    return { survives: false, text: NONE_AVAILABLE };
  return down.length > 0 ? survivalOf(scope) : { survives: null, text: 'No virtual machine is running.' };
};

const stopsCluster = ({ count }: Evidence): boolean => count === 0 || count === 2;

/** What holds whatever is assumed. */
const asShown = (scope: Scope): Said[] => {
  const pins = pinsOf(scope);
  const loss = lossText([...new Set(pins.map(({ host }) => host!))], hostCases(scope).all);
  const witness = scope.shown('witness-failed').filter(stopsCluster);
  const [last, volumes] = [lastNodeLost(scope), scope.shown('volume-down')];
  const pinned = {
    survives: false,
    text: `Does not survive the loss of ${loss}. ${someText(pins)}`,
    again: `Does not survive the loss of ${loss} either.`,
  };
  return [
    ...(last ? [`Does not survive the loss of ${last}, the only node that can take machines.`] : []),
    ...(volumes.length > 0 ? [`Does not survive the loss of a host. ${someText(volumes)}`] : []),
    ...witness.map((it) => `Does not survive the loss of ${it.host ?? 'a host'}. ${evidenceText(it)}`),
  ]
    .map((text): Said => ({ survives: false, text }))
    .concat(pins.length > 0 ? [pinned] : []);
};

const WARNINGS = [
  'dead-path',
  'one-path',
  'one-uplink',
  'network-down',
  'drive-unhealthy',
  'local-only',
  'witness-inside',
] as const;

const idleText = ({ analysis, cluster }: Scope): string[] =>
  [true, false].map((isOn) => {
    const hosts = analysis.imported!.idle.filter((it) => it.cluster === cluster && it.isOn === isOn);
    const state = `${hosts.length === 1 ? 'is' : 'are'} ${isOn ? 'in maintenance' : 'down'}`;
    return hosts.length > 0 ? `${listed(hosts.map(({ host }) => host))} ${state}.` : '';
  });

/** What keeps machines off some hosts, but not off all, is named if it is a fault, or if the play stumbles over it. */
const warningsOf = (scope: Scope, first: readonly Evidence[], last: readonly Evidence[] = []): string[] => {
  const causes = new Set(
    unexplained(scope).flatMap(({ reasons }) => reasons.flatMap((it) => it.causes ?? [])),
  );
  const bars = scope
    .shown(...PINS)
    .filter(
      ({ host, topic }) => !host && (causes.has(topic) || topic === 'no-path' || topic === 'no-uplink'),
    );
  const all = new Set([...first, ...bars, ...scope.shown(...WARNINGS), ...last]);
  return [...idleText(scope), ...Array.from(Map.groupBy(all, ({ topic }) => topic).values(), someText)];
};

const lostIn = (told: readonly Said[]): Said[] => told.filter(({ survives }) => survives === false);

/** The statements that an answer begins with. */
const leadOf = (told: readonly Said[], gaps: readonly Gap[]): readonly Said[] =>
  lostIn(told).length > 0 || gaps.length > 0 ? lostIn(told) : told;

type Parts = { lead: readonly Said[]; gaps: readonly Gap[]; warnings: readonly string[] };

const textOf = ({ lead, gaps, warnings }: Parts, isLost = lostIn(lead).length > 0): string =>
  sentences(
    ...lead.map((it) => it.text),
    !isLost && gapsText('Cannot tell whether it survives the loss of a host', gaps),
    ...warnings,
    isLost && gapsText('Cannot tell the rest', gaps),
  );

/** `told` comes first, and `gaps` turn a survival into "cannot tell". */
const combined = (
  told: readonly Said[],
  gaps: readonly Gap[],
  warnings: readonly string[],
): Said & { parts: Parts } => {
  const parts = { lead: leadOf(told, gaps), gaps, warnings: warnings.filter((it) => it !== '') };
  const isOnlyShort = parts.lead.length > 0 && parts.lead.every((it) => it.isOnlyShort);
  return {
    survives: parts.lead.at(0)?.survives ?? null,
    ...(isOnlyShort && { isOnlyShort }),
    text: textOf(parts),
    parts,
  };
};

const present = <T>(...all: (T | null | false)[]): T[] =>
  all.filter((it): it is T => it !== null && it !== false);

type Answer = Said & Pick<ClusterVerdict, 'ifAssumed'> & { parts: Parts };

const statementsIn = ({ lead, gaps, warnings }: Parts): Set<string> =>
  new Set([...lead.map(({ text }) => text), ...gaps.map(({ lacks }) => lacks), ...warnings]);

const briefOf = ({ survives, parts }: Answer, first: Answer): string => {
  const [said, own] = [statementsIn(first.parts), statementsIn(parts)];
  if (survives === first.survives && said.size === own.size && [...own].every((it) => said.has(it)))
    return '';
  const usual = survives ? 'Survives, too.' : 'Does not survive either.';
  const lead = new Set(parts.lead.map(({ text, again = usual }) => (said.has(text) ? again : text)));
  // "The reasons above" must not include one that holds only on VMware.
  const hasAll = survives !== null || first.parts.gaps.every(({ lacks }) => own.has(lacks));
  const gaps = parts.gaps.filter(({ lacks }) => !hasAll || !said.has(lacks));
  const warnings = parts.warnings.filter((text) => !said.has(text));
  const isOpenAlike =
    survives === null && gaps.length === 0 && parts.lead.every(({ text }) => said.has(text));
  return sentences(
    ...(isOpenAlike ? ['Cannot tell, for the reasons above.'] : lead),
    textOf({ lead: [], gaps, warnings }, survives === false),
  );
};

/** `isSecond`: the answer before it has said what to export. */
const onHyperV = (scope: Scope, isSecond = false): Answer => {
  const [doubts, blind, played] = [doubtsOf(scope), blindSpots(scope), asPlayed(scope)];
  const noRoom = scope.shown('no-room').map((it) => ({ survives: false, text: evidenceText(it) }));
  // With machines turned off, a play that goes well shows nothing.
  const outcome = [
    ...noRoom,
    ...present(played && (noRoom.length === 0 || played.survives === false) && played),
  ];
  const warnings = warningsOf(
    scope,
    scope.shown('witness-failed').filter((it) => !stopsCluster(it)),
  );
  const told =
    doubts.length > 0 ? asShown(scope) : [...noRoom, ...asShown(scope), ...outcome.slice(noRoom.length)];
  const gaps = [...doubts, ...blind].map((gap) => (isSecond ? { ...gap, next: '' } : gap));
  const open = lastNodeLost(scope) ? [] : gaps;
  const [said, lead] = [combined(told, open, [apartText(scope, told), ...warnings]), leadOf(told, open)];
  const proposal = played?.survives && noRoom.length === 0 && assumed(scope, 'hosts').at(0);
  const isRefuted = said.survives === false || isTooKind(scope);
  const unsaid = outcome.flatMap(({ survives, text }) =>
    lead.some((it) => it.text === text) || (survives && isRefuted) ? [] : text,
  );
  return { ...said, ifAssumed: proposal ? proposalText(proposal) : sentences(...unsaid) };
};

const OVERCOMMITS: Gap = {
  lacks:
    'the machines have more memory than the other hosts can take, and VMware overcommits memory, which is not simulated',
  next: 'Compare their active and reserved memory with what is left.',
};

const NOT_OF_VMWARE: Gap = {
  lacks: 'the play on Hyper-V fails for a reason that VMware does not have, and VMware HA is not played',
  next: '',
};

const lacksMemory = (scope: Scope, countsTurnedOff = true): boolean =>
  (countsTurnedOff && scope.shown('no-room').length > 0) ||
  unexplained(scope).some(({ reasons }) =>
    reasons.some(({ kind }) => kind === 'memory' || kind === 'parked'),
  );

/** The same analysis if no machine stayed down for lack of memory. */
const withEnoughMemory = ({ analysis, cluster }: Scope): Scope => {
  const cells = analysis.cells.map((cell, place): Cell | null => {
    if (cell?.verdict !== 'down' || analysis.cases[place].cluster !== cluster) return cell;
    const reasons = cell.reasons.filter(
      ({ kind, isHighlyAvailable }) => kind !== 'memory' || !isHighlyAvailable,
    );
    const down = new Set(reasons.flatMap(({ vms }) => vms));
    const machines = cell.machines.map((it) =>
      down.has(it.name) ? it : { ...it, downtimeMs: it.downtimeMs ?? 0 },
    );
    return {
      ...cell,
      reasons,
      machines,
      verdict: reasons.some((it) => it.isHighlyAvailable) ? 'down' : 'recovers',
    };
  });
  return scopeOf({ ...analysis, cells }, cluster);
};

/** Names the hosts only while their sizes are those of the files. */
const shortText = (scope: Scope, neededMB: number, hasMB: number): string => {
  const idle = new Set(scope.analysis.imported!.idle.map(({ host }) => host));
  const hosts = scope.shown('host-use').filter(({ host }) => !idle.has(host!));
  const sizes = hosts.map((it) => it.hasMB ?? NaN);
  const isAsRead = Math.abs(sum(sizes) - Math.max(...sizes) - hasMB) < 1_024;
  const short = hosts.flatMap(({ host }, i) => (isAsRead && neededMB > sum(sizes) - sizes[i] ? host! : []));
  const differ = hosts.some(({ host }, i) => short.includes(host!) && Math.max(...sizes) - sizes[i] >= 1_024);
  const loss = short.length > 0 ? anyOf(short, 'hosts') : 'its largest host';
  return `Is short of memory after the loss of ${loss}: ${memorySize(neededMB)} are in use, and ${memorySize(hasMB)} would be left${differ ? ' without the largest' : ''}.`;
};

const BY_USE =
  'The memory in use fits, but not all that is assigned, so this relies on overcommitment, which reservations can forbid.';

/**
 * VMware HA is not played. If the configured memory fits on the other hosts of a Hyper-V cluster, it fits there, too. VMware
 * overcommits, so it is also enough that the memory in use fits, unless one machine is larger than the hosts that are left.
 */
const onVmware = (asOnHyperV: Scope, { neededMB = 0, hasMB = Infinity }: Evidence): Answer => {
  const { host, oversized } = capacityOf(asOnHyperV) ?? {};
  const fitsByUse = hasMB < Infinity && neededMB <= hasMB && oversized?.length === 0;
  const scope = fitsByUse ? withEnoughMemory(asOnHyperV) : asOnHyperV;
  const { all } = hostCases(scope);
  const no = (why: string): Said => ({
    survives: false,
    text: `Does not survive the loss of a host. ${why}`,
  });
  const kinds = new Set(unexplained(scope).flatMap(({ reasons }) => reasons.map(({ kind }) => kind)));
  const doubts = doubtsOf(scope);
  const isLast = lastNodeLost(scope) !== undefined;
  const isShort = all > 1 && !isLast && neededMB > hasMB && doubts.length === 0;
  const isTooLarge = !isLast && doubts.length === 0 && oversized?.some(({ usesMore }) => usesMore) === true;
  const ofRoom = oversized?.length
    ? { lacks: oversizedText(scope), next: 'VMware restarts a machine only if its reservation fits.' }
    : OVERCOMMITS;
  const lacksRoom = lacksMemory(scope, !fitsByUse);
  const isUnsure = all > 1 && (lacksRoom || [...kinds].some((kind) => kind !== 'idle' && kind !== 'noOwner'));
  const told = present(
    ...scope.shown('ha-off', 'monitoring-off').map((it) => no(evidenceText(it))),
    isShort && { survives: false, isOnlyShort: true as const, text: shortText(scope, neededMB, hasMB) },
    isTooLarge && { survives: false, text: `Does not survive the loss of ${host}: ${oversizedText(scope)}.` },
    ...asShown(scope),
    doubts.length === 0 && !isUnsure && asPlayed(scope),
  );
  const gaps = [
    ...assumed(scope, 'ha').map(gapOf),
    ...doubts,
    ...present(
      doubts.length === 0 && isUnsure && !isShort && !isTooLarge && (lacksRoom ? ofRoom : NOT_OF_VMWARE),
    ),
    ...gapsOfHa(scope),
    ...blindSpots(scope),
  ];
  const isos = scope.shown('local-iso').filter(({ host }) => host === undefined);
  const isByUse = fitsByUse && lacksMemory(asOnHyperV) && leadOf(told, gaps).at(0)?.survives === true;
  const warnings = [
    isByUse ? BY_USE : '',
    apartText(scope, told),
    ...warningsOf(scope, scope.shown('admission-off'), isos),
  ];
  const said = combined(told, isLast ? [] : gaps, warnings);
  const played =
    said.survives === null && !isUnsure && assumed(scope, 'hosts').length === 0 ? asPlayed(scope) : null;
  return {
    ...said,
    ifAssumed: played?.survives && !isTooKind(scope) && gapsOfHa(scope).length === 0 ? played.text : '',
  };
};

const ofStandAlone = (scope: Scope): Said => {
  const down = hostCases(scope).played.flatMap(({ cell }) =>
    cell.machines.filter(staysDown).map(({ name }) => name),
  );
  return down.length === 0
    ? { survives: null, text: 'No virtual machine is running.' }
    : { survives: false, text: `No cluster restarts their machines: ${stayDownText(down)} with the host.` };
};

export const nameOf = (analysis: Analysis, cluster: string): string =>
  hasChanges(analysis, cluster) ? `${cluster} with your changes` : cluster;

/** Empty unless the datacenter was imported. */
export const verdictsOf = (analysis: Analysis): ClusterVerdict[] => {
  const clusters = analysis.imported
    ? [...new Set(analysis.cases.flatMap(({ kind, cluster }) => (kind === 'host' ? [cluster] : [])))]
    : [];
  return clusters.flatMap((cluster): ClusterVerdict[] => {
    const scope = scopeOf(analysis, cluster);
    const isAsItIs = !analysis.imported!.isChanged && !hasChanges(analysis, cluster);
    const verdict = (
      answers: ClusterVerdict['answers'],
      title: string,
      { survives, isOnlyShort, text, ifAssumed }: Omit<Answer, 'parts'>,
    ) => ({
      cluster,
      answers,
      title,
      survives,
      ...(isOnlyShort && { isOnlyShort }),
      text,
      ifAssumed,
      isAsItIs,
    });
    if (cluster === null)
      return [verdict('as-is', 'Stand-alone hosts', { ...ofStandAlone(scope), ifAssumed: '' })];
    const today = scope.shown('vmware', 'other-platform').at(0);
    const [name, isTried] = [nameOf(analysis, cluster), hasChanges(analysis, cluster)];
    if (today === undefined)
      return [verdict('as-is', clusters.length > 1 || isTried ? name : '', onHyperV(scope))];
    const second = onHyperV(scope, today.topic === 'vmware');
    const moved = verdict('on-hyper-v', `${name}${isTried ? ',' : ''} on Hyper-V`, second);
    if (today.topic !== 'vmware') return [moved];
    const first = onVmware(scope, today);
    const title = `${name}${isTried ? ',' : isAsItIs ? ' as it is,' : ''} on VMware`;
    return [verdict('as-is', title, first), { ...moved, brief: briefOf(second, first) }];
  });
};

/** The verdicts then are not about the real cluster. */
export const changedText = ({ imported }: Analysis): string =>
  imported?.isChanged
    ? 'This follows from what was done in the simulation since the import, not from your files alone.'
    : '';

export const verdictText = ({ title, text }: ClusterVerdict): string => (title ? `${title}: ${text}` : text);
