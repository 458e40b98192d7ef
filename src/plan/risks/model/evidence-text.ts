/** The texts for the evidence of an import: what the files show, and the change that fixes it. */
import { formatCount } from '../../../lib/format/format.ts';
import type { ImportEvidence, EvidenceTopic } from '../../../simulation/domain/import/evidence.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { machinesCount, memorySize } from './text.ts';

/** Turns the names in the evidence into text, with helpers that pick the singular or plural verb. */
const textContextOf = ({ vms = [], hosts = [], ...rest }: ImportEvidence) => ({
  ...rest,
  vms: vms.length > 3 ? machinesCount(vms.length) : listed(vms),
  hosts: listed(hosts),
  ofVms: (one: string, several: string) => (vms.length === 1 ? one : several),
  ofHosts: (one: string, several: string) => (hosts.length === 1 ? one : several),
});
type EvidenceTextContext = ReturnType<typeof textContextOf>;

/** `shows` is a whole sentence. `fix` completes "With …". */
type Text = {
  shows: (textContext: EvidenceTextContext) => string;
  fix?: (textContext: EvidenceTextContext) => string;
};

const pathsText = (count = 0) =>
  count === 0
    ? 'no working storage path'
    : `a dead storage path, and ${count === 1 ? 'one path' : `${count} paths`} left`;

const adaptersText = (count = 0) =>
  `a storage adapter whose paths are all dead, and ${count === 1 ? 'one adapter' : `${count} adapters`} left`;

const WITHOUT_WITNESS: Partial<Record<number, string>> = {
  0: ', and no node has a vote',
  2: ', so losing the node with the vote stops the cluster',
};

const TEXTS: Partial<Record<EvidenceTopic, Text>> = {
  'ha-off': {
    shows: () => 'VMware HA is off, so nothing is restarted.',
    fix: ({ cluster }) => `VMware HA turned on in ${cluster}`,
  },
  'monitoring-off': {
    shows: () => 'Host monitoring is off, so VMware HA restarts nothing.',
    fix: ({ cluster }) => `host monitoring turned on in ${cluster}`,
  },
  'node-share': {
    shows: (it) =>
      `${it.vms} ${it.ofVms('has', 'have')} a file on ${it.volume}, a share that goes down with ${it.host}.`,
    fix: ({ vms, volume }) => `the files of ${vms} moved from ${volume} to shared storage`,
  },
  'witness-inside': {
    shows: ({ vms, host }) =>
      `The file share witness is on ${vms && `${vms}, a virtual machine of `}${host}.`,
    fix: ({ cluster }) => `the witness of ${cluster} on a server outside of the cluster`,
  },
  'no-port-group': {
    shows: (it) =>
      `${it.vms} ${it.ofVms('needs', 'need')} the port group ${it.network}, which ${it.hosts} ${it.ofHosts('lacks', 'lack')}.`,
    fix: ({ network, hosts }) => `the port group ${network} on ${hosts}`,
  },
  'few-processors': {
    shows: (it) =>
      `${it.vms} ${it.ofVms('has', 'have')} ${it.count} processors, and ${it.hosts} ${it.ofHosts('has', 'have at most')} ${it.cores}.`,
    fix: ({ vms, cores }) => `${vms} reduced to ${cores} processors`,
  },
  'admission-off': {
    shows: () => 'Admission control is off, so VMware keeps no memory free for a failover.',
    fix: ({ cluster }) => `admission control turned on in ${cluster}`,
  },
  'witness-failed': {
    shows: ({ count = 1, host }) =>
      `The witness has failed${host ? `, and only ${host} has a vote` : (WITHOUT_WITNESS[count] ?? '')}.`,
    fix: ({ cluster }) => `the witness of ${cluster} online again`,
  },
  'dead-path': {
    shows: (it) =>
      `${it.hosts} ${it.ofHosts('has', 'have')} ${(it.ofAdapters ? adaptersText : pathsText)(it.count)}.`,
    fix: ({ hosts, ofAdapters }) =>
      `the dead storage ${ofAdapters ? 'adapter' : 'path'} of ${hosts} repaired`,
  },
  'one-path': {
    shows: (it) =>
      `${it.hosts} ${it.ofHosts('has', 'have')} ${it.ofAdapters ? 'all paths to a volume on one storage adapter' : 'only one storage path'}.`,
    fix: ({ hosts, ofAdapters }) => `a second storage ${ofAdapters ? 'adapter' : 'path'} for ${hosts}`,
  },
  'one-uplink': {
    shows: (it) =>
      `${it.hosts} ${it.ofHosts('has', 'have')} ${it.count ? 'only one' : 'no'} working adapter on the virtual switch ${it.network}${it.vms && `, which ${it.vms} ${it.ofVms('uses', 'use')}`}.`,
    fix: ({ hosts, network }) => `two working adapters on ${network} of ${hosts}`,
  },
  'no-path': {
    shows: (it) =>
      `${it.vms} ${it.ofVms('is', 'are')} on ${it.volume}, to which ${it.hosts} ${it.ofHosts('has', 'have')} no working path.`,
    fix: ({ hosts, volume }) => `the paths from ${hosts} to ${volume} repaired`,
  },
  'no-uplink': {
    shows: (it) =>
      `${it.vms} ${it.ofVms('needs', 'need')} the virtual switch ${it.network}, which has no working adapter on ${it.hosts}.`,
    fix: ({ hosts, network }) => `two working adapters on ${network} of ${hosts}`,
  },
  'network-down': {
    shows: ({ network }) => `The cluster network ${network} is not up.`,
    fix: ({ network }) => `the cluster network ${network} up again`,
  },
  'drive-unhealthy': {
    shows: (it) => `${it.hosts} ${it.ofHosts('has', 'have')} a drive that is not healthy.`,
  },
  'volume-unhealthy': {
    shows: ({ volume }) => `${volume} is not healthy, so some of its data may have only one copy.`,
  },
  'no-redundancy': {
    shows: (it) =>
      `${it.vms} ${it.ofVms('is', 'are')} on ${it.volume}, which tolerates no failure of a node or drive.`,
  },
  'local-disk': {
    shows: (it) =>
      `${it.vms} ${it.ofVms('has', 'have')} a file on ${it.volume}, which only ${it.host} reaches.`,
    // A single host need not have any shared storage yet.
    fix: ({ vms, volume, hosts }) =>
      `the files of ${vms} moved from ${volume} to shared storage${hosts ? '' : ' (not in the price)'}`,
  },
  'local-only': {
    shows: (it) => `${it.vms} ${it.ofVms('is', 'are')} on ${it.volume}, which only ${it.host} reaches.`,
    fix: ({ vms, volume }) => `${vms} moved from ${volume} to shared storage and made highly available`,
  },
  reach: {
    shows: (it) =>
      `${it.vms} ${it.ofVms('is', 'are')} on ${it.volume}, which ${it.hosts} ${it.ofHosts('does', 'do')} not reach.`,
    fix: ({ vms, volume, hosts }) =>
      `${volume} presented to ${hosts} (or ${vms} moved to storage that all hosts reach)`,
  },
  'no-switch': {
    shows: (it) =>
      `${it.vms} ${it.ofVms('needs', 'need')} the virtual switch ${it.network}, which ${it.hosts} ${it.ofHosts('lacks', 'lack')}.`,
    fix: ({ network, hosts }) => `the virtual switch ${network} on ${hosts}`,
  },
  'local-iso': {
    shows: (it) =>
      `${it.vms} ${it.ofVms('has', 'have')} an ISO file mounted that only ${it.host ?? 'one host'} reaches${it.host ? '' : ', which hinders vMotion'}.`,
    fix: ({ vms }) => `the ISO file of ${vms} ejected`,
  },
  'volume-down': {
    shows: (it) => `${it.vms} ${it.ofVms('is', 'are')} on ${it.volume}, which is not accessible.`,
    fix: ({ volume }) => `${volume} accessible again`,
  },
  overloaded: {
    shows: ({ cpuPercent }) => `Without the largest host, the processors would be at ${cpuPercent} %.`,
    fix: ({ cluster, count }) => `${count === 1 ? 'one more host' : `${count} more hosts`} in ${cluster}`,
  },
  'no-room': {
    shows: (it) =>
      `Does not fit on Hyper-V, which does not overcommit static memory: ${it.vms} ${it.ofVms('finds', 'find')} no room. The running machines have ${memorySize(it.neededMB ?? 0)}, and the hosts ${memorySize(it.hasMB ?? 0)}.`,
  },
};

/** Empty for evidence that is no weakness. */
export const evidenceText = (evidence: ImportEvidence): string =>
  TEXTS[evidence.topic]?.shows(textContextOf(evidence)) ?? '';

/** Completes "With …". Empty for evidence that no single change fixes. */
export const evidenceFixText = (evidence: ImportEvidence): string =>
  TEXTS[evidence.topic]?.fix?.(textContextOf(evidence)) ?? '';

const MAX_DESCRIBED = 2;

/** Describes the first few pieces of evidence, and counts the rest. */
export const someText = (all: readonly ImportEvidence[]): string => {
  const rest = all.length > MAX_DESCRIBED + 1 ? all.length - MAX_DESCRIBED : 0;
  const described = all.slice(0, all.length - rest).map(evidenceText);
  return [...described, ...(rest > 0 ? [`The files show ${formatCount(rest)} more such cases.`] : [])].join(
    ' ',
  );
};
