/**
 * The one list of what an import may have to assume. Each fact has its question, its answers, and the assumptions in the
 * datacenter file that an answer settles. The names of the rows and the values of their options are answer keys of the
 * command line, and must stay.
 */
import { formatMB, formatQuantity } from '../../../lib/format/format.ts';
import { clamp } from '../../../lib/format/numbers.ts';
import {
  GUESSED_DISK_GB,
  type Assumption,
  type AssumptionTopic,
} from '../../../simulation/domain/import/assumptions.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';

/** How Risks asks for the confirmation of one assumption. Only those with a `hint` decide a result there. */
export type AssumptionTexts = {
  /** By default, the question of the fact. */
  asks?: (assumption: Assumption) => string;
  /** Completes "Cannot tell …: ". Only for assumptions that decide the loss of a host. */
  lacks?: (assumption: Assumption) => string;
  /** What follows from an answer, or what to export, in whole sentences. */
  hint?: (assumption: Assumption) => string;
  /** Replaces `hint` for a cluster that already runs Hyper-V. */
  onHyperV?: string;
  /** Whether the answer No is specific enough to change the datacenter without its files. */
  takesNo?: true;
};

export type FactRow = {
  label: string;
  question: string;
  /** Why files leave it open, unless the conversion says more. */
  because?: string;
  /** The sentence above the signature, with the assumed value in place of `{}`. A row without one is a choice. */
  condition?: string;
  /** The first is suggested. */
  options?: readonly (readonly [value: string, text: string])[];
  figure?: { min: number; max: number; unit: string };
  suggestion?: number;
  /** The answers that Options tries: of options the expected one first, by default all; of a figure in rising order. */
  plausible?: readonly (string | number)[];
  /** The two plausible options mean Yes and No. */
  isYesOrNo?: true;
  /** The last plausible answer lowers the price. Otherwise it raises it. */
  saves?: true;
  /** It decides so often that trying it alone takes fewer trials than finding it among the others. */
  isLikely?: true;
  /** No other answer can be tried, so it must be confirmed. The text says what to do if it is wrong. */
  ifWrong?: string;
  /** It concerns only hardware that is owned. */
  isOfHardware?: true;
  isDetail?: true;
  /** Its name is a topic of evidence that leaves the loss of a host unknown, until Yes clears it. */
  clearsDoubt?: true;
  topics?: Partial<Record<AssumptionTopic, AssumptionTexts>>;
};

const COLLECT = 'Add the file of the collector script.';
const ADD_HOSTS = {
  hint: () => 'Add all hosts, from vHost or Get-VMHost.',
  onHyperV: 'Add the output of Get-VMHost for all nodes.',
};
const ADD_MACHINES = {
  hint: () => 'Add a complete list of machines, such as vInfo.',
  onHyperV: 'Add the output of Get-VM for all nodes.',
};

const clusterOf = ({ cluster = 'the cluster' }: Assumption): string => cluster;
const sizeOf = ({ hasMB }: Assumption): string =>
  hasMB === undefined ? 'the assumed size' : formatMB(hasMB);

/** "2 hosts of 128 GB". */
export const assumedHostsText = (it: Assumption): string =>
  `${it.count === undefined ? 'hosts' : formatQuantity(it.count, 'host')} of ${sizeOf(it)}${it.logicalCpus ? ` and ${it.logicalCpus} logical processors` : ''}`;

const datastoresOf = ({ volume = 'a datastore', count = 1 }: Assumption): string =>
  count > 1 ? `${volume} and ${formatQuantity(count - 1, 'more datastore')}` : volume;

/**
 * The estimate and the plausible answers of `memory-use`, for machines that are assigned this share of their hosts'
 * memory. We assume that they use at least half of it.
 */
export const memoryUseFor = (share: number) => {
  const percentOf = (part: number) => clamp(Math.ceil(100 * part * share), 1, 100);
  return { suggestion: percentOf(1), plausible: [...new Set([0.5, 0.6, 0.7, 0.8, 0.9, 1].map(percentOf))] };
};

const UNKNOWN = ['unknown', 'Not known'] as const;

/** Suggests "Not known", because no verdict may rest on a guessed answer. */
const yesOrNo = (yes: string, no: string) =>
  ({ options: [UNKNOWN, ['yes', yes], ['no', no]], isYesOrNo: true }) as const;

const CONFIRMED = { options: [UNKNOWN, ['yes', 'Yes']], isYesOrNo: true, isDetail: true } as const;

const doubt = (label: string, question: string, condition: string) =>
  ({
    ...CONFIRMED,
    label,
    question,
    condition,
    because: 'The review of the import names the details.',
    isOfHardware: true,
    clearsDoubt: true,
  }) as const;

/** In the order in which Risks asks: first what decides the loss of a host. */
export const FACTS = {
  hosts: {
    label: 'Hosts',
    question: 'How many hosts do you have?',
    condition: 'We have {} hosts.',
    ifWrong: 'A list of the hosts also gives their load.',
    topics: {
      hosts: {
        asks: (it) => `Will ${clusterOf(it)} have ${assumedHostsText(it)}?`,
        lacks: () => 'no hosts were read',
        ...ADD_HOSTS,
      },
    },
  },
  'host-size': {
    label: 'Host memory',
    question: 'How much memory does each host have?',
    condition: 'The hosts of unknown size have {} GB.',
    saves: true,
    isLikely: true,
    topics: {
      'unlisted-hosts': {
        asks: (it) =>
          `${it.hosts?.length === 1 ? 'Does' : 'Do'} ${listed(it.hosts ?? [])} have ${sizeOf(it)} of memory?`,
        lacks: ({ hosts = [] }) => `machines run on ${listed(hosts)}, which the list of hosts lacks`,
        ...ADD_HOSTS,
      },
      'host-size': {
        asks: (it) => `Do the hosts of ${clusterOf(it)} have ${sizeOf(it)} of memory?`,
        lacks: () => 'the memory of hosts was not read',
        ...ADD_HOSTS,
      },
      'single-host-size': { asks: () => 'Is the assumed memory of the single hosts right?' },
    },
  },
  'estimated-machines': {
    label: 'Estimated machines',
    question: 'Are the missing machines like the listed ones?',
    because: 'Their disks and systems are taken from the listed machines.',
    condition: 'The missing machines are like the listed ones.',
    ...CONFIRMED,
    ifWrong: 'If not, add a complete list of machines.',
    topics: {
      'estimated-machines': {
        asks: (it) => `Are the missing machines of ${clusterOf(it)} similar in size, and on shared storage?`,
        lacks: ({ count = 0 }) => `the files have only sums for ${formatQuantity(count, 'running machine')}`,
        ...ADD_MACHINES,
      },
    },
  },
  power: {
    label: 'Power state',
    question: 'Do the machines without a power state run?',
    condition: 'The machines without a power state run.',
    options: [
      ['on', 'Running'],
      ['off', 'Off'],
    ],
    isYesOrNo: true,
    saves: true,
    topics: {
      'power-state': {
        asks: (it) => `Are the machines of ${clusterOf(it)} that have no power state running?`,
        lacks: () => 'the power state of machines was not read',
        ...ADD_MACHINES,
      },
    },
  },
  memory: {
    label: 'Machine memory',
    question: 'How much memory do the machines without a size have?',
    condition: 'The machines without a size have {} GB of memory.',
    figure: { min: 1, max: 1_024, unit: 'GB' },
    suggestion: 4,
    plausible: [2, 4, 8, 16, 32],
    isLikely: true,
    topics: {
      memory: {
        asks: (it) => `Is the assumed memory right for the machines of ${clusterOf(it)} that have no size?`,
        lacks: () => 'the memory of running machines was not read',
        ...ADD_MACHINES,
      },
    },
  },
  placement: {
    label: 'Placement',
    question: 'How are the machines without a host placed?',
    options: [
      ['spread', 'Largest first, onto the emptiest host'],
      ['fill', 'Fill one host after another'],
    ],
    topics: {
      placement: {
        asks: (it) => `Are the machines of ${clusterOf(it)} that have no known host spread over its hosts?`,
        lacks: () => 'the host of some running machines is not known',
        ...ADD_MACHINES,
      },
    },
  },
  clustered: {
    label: 'Highly available',
    question: 'Are all machines clustered roles?',
    condition: 'All machines are clustered roles.',
    options: [
      ['yes', 'Yes: the cluster restarts them'],
      ['no', 'No: they stay on their host'],
    ],
    isYesOrNo: true,
    isOfHardware: true,
    topics: {
      clustered: {
        asks: (it) => `Are all virtual machines of ${clusterOf(it)} clustered roles?`,
        lacks: () => 'the files do not say which machines are highly available',
        hint: () => COLLECT,
      },
    },
  },
  drives: {
    label: 'Drive letters',
    question: 'Are the machines’ drive letters cluster disks?',
    condition: 'The machines’ drive letters are cluster disks.',
    options: [
      ['unknown', 'Not known: played as cluster disks'],
      ['cluster', 'Cluster disks'],
      ['local', 'Local drives'],
    ],
    isYesOrNo: true,
    isOfHardware: true,
    topics: {
      drives: {
        asks: ({ volume }) => `Is ${volume} a cluster disk?`,
        lacks: ({ vms = [], volume }) =>
          `${volume}, which holds a file of ${listed(vms)}, may be a local drive`,
        hint: () => 'The collector script can tell.',
        takesNo: true,
      },
    },
  },
  witness: {
    label: 'Witness',
    question: 'Does the cluster have a working witness?',
    condition: 'The cluster has a working witness.',
    options: [
      ['disk', 'Witness disk'],
      ['share', 'File share witness'],
      ['cloud', 'Cloud witness'],
      ['none', 'No witness'],
    ],
    plausible: ['disk', 'none'],
    isYesOrNo: true,
    isOfHardware: true,
    topics: {
      witness: {
        asks: (it) => `Does ${clusterOf(it)} have a working witness?`,
        lacks: () => 'the files do not show the witness, which decides with two nodes',
        hint: () => 'Add the output of Get-ClusterResource.',
        takesNo: true,
      },
    },
  },
  'witness-place': {
    label: 'Witness outside the cluster',
    question: 'Is the witness share on a server outside of the cluster?',
    because: 'The files do not show its server.',
    condition: 'The witness share is on a server outside of the cluster.',
    ...CONFIRMED,
    topics: {
      'witness-place': {
        asks: (it) => `Is the witness share of ${clusterOf(it)} on a server outside of the cluster?`,
        lacks: () => 'the place of the witness share is unknown, and may be a machine of this cluster',
        hint: () => 'The collector script finds the server if the path of the share has its name.',
      },
    },
  },
  resiliency: {
    label: 'Mirrored volumes',
    question: 'Are all volumes of the pool mirrors?',
    because: 'The files lack the resiliency of volumes.',
    condition: 'All volumes of the pool are mirrors.',
    ...CONFIRMED,
    topics: {
      resiliency: {
        asks: (it) =>
          `Are the volumes of ${clusterOf(it)} that have no known resiliency ${it.count === 2 ? 'two' : 'three'}-way mirrors?`,
        lacks: () => 'the files lack the resiliency of volumes',
        hint: () => 'Get-VirtualDisk shows it, or Get-StorageTier for a volume with tiers.',
      },
    },
  },
  'pool-drives': {
    label: 'Healthy drives',
    question: 'Do all nodes have the same drives, all healthy?',
    because: 'The files lack the drives of the pool.',
    condition: 'All nodes have the same drives, all healthy.',
    ...CONFIRMED,
    topics: {
      'pool-drives': {
        asks: (it) => `Do all nodes of ${clusterOf(it)} have the same drives, all healthy?`,
        lacks: () => 'the files do not show that the drives of the pool are healthy',
        hint: () => COLLECT,
      },
    },
  },
  ha: {
    label: 'VMware HA',
    question: 'Is VMware HA turned on?',
    because: 'Not given in the files. RVTools has it in the sheet vCluster.',
    condition: 'VMware HA is turned on.',
    ...yesOrNo('On', 'Off'),
    isOfHardware: true,
    isDetail: true,
    topics: {
      ha: {
        asks: (it) => `Is VMware HA turned on in ${clusterOf(it)}?`,
        lacks: () => 'the files do not say whether VMware HA is on',
        hint: () => 'RVTools has it in the sheet vCluster.',
        takesNo: true,
      },
    },
  },
  shared: {
    label: 'Shared datastores',
    question: 'Do all hosts reach every datastore?',
    because: 'Only the machines of one host use some datastores.',
    condition: 'All hosts reach every datastore.',
    ...CONFIRMED,
    topics: {
      shared: {
        asks: (it) => `Do all hosts of ${clusterOf(it)} reach ${datastoresOf(it)}?`,
        lacks: (it) => `${datastoresOf(it)} may be local to one host`,
        hint: () => 'RVTools has the hosts of each in the sheet vDatastore.',
      },
    },
  },
  'one-array': {
    label: 'Copy of the storage',
    question: 'Is each volume on one array, without a mirror on another one?',
    because: 'The loss of an array is a weak point only without a mirror.',
    condition: 'No volume is mirrored to a second array.',
    ...yesOrNo('One array without a mirror', 'Mirrored to a second array'),
    isOfHardware: true,
    topics: { array: { hint: () => '', takesNo: true } },
  },
  'one-site': {
    label: 'Sites',
    question: 'Are all hosts in one site?',
    because: 'The loss of all power is a weak point only with one site.',
    condition: 'All hosts are in one site.',
    ...yesOrNo('All hosts in one site', 'Several sites'),
    isLikely: true,
    isOfHardware: true,
    isDetail: true,
    topics: { site: { hint: () => '', takesNo: true } },
  },
  switches: {
    label: 'Network',
    question: 'Does each network have two switches?',
    because: 'Inventories do not show how the hosts are cabled.',
    condition: 'Each network has two switches.',
    options: [
      ['two', 'Two switches for each purpose'],
      ['one', 'One switch for each purpose'],
    ],
    isYesOrNo: true,
    isLikely: true,
    isOfHardware: true,
    topics: {
      switches: { hint: () => 'If not, the loss of a switch can take down all that uses it.', takesNo: true },
    },
  },
  paths: {
    label: 'Storage paths',
    question: 'Does each host have two storage paths?',
    because: 'From each host to the array.',
    condition: 'Each host has two storage paths.',
    options: [
      ['two', 'Two paths and two controllers'],
      ['one', 'One path and one controller'],
    ],
    isYesOrNo: true,
    isLikely: true,
    isOfHardware: true,
    topics: {
      paths: {
        asks: (it) => `Does each host of ${clusterOf(it)} have two storage paths, over separate switches?`,
        hint: () => 'RVTools has the paths in the sheet vMultiPath.',
        takesNo: true,
      },
    },
  },
  disks: {
    label: 'Disks beside their machine',
    question: 'Does each machine keep all its files on one datastore?',
    because: 'RVTools has each disk in the sheet vDisk.',
    condition: 'No machine has a disk on a local datastore.',
    ...CONFIRMED,
    isOfHardware: true,
    topics: {
      disks: {
        hint: () =>
          'A disk on a local datastore keeps its machine down. RVTools has each disk in the sheet vDisk.',
      },
    },
  },
  reading: {
    label: 'Tables and units',
    question: 'Were the tables read correctly?',
    because: 'Some rows, columns or units were guessed or left out. Check them under Read.',
    condition: 'The tables were read correctly.',
    options: [
      ['unknown', 'Not checked'],
      ['yes', 'They are read correctly'],
    ],
    isYesOrNo: true,
    ifWrong: 'To check, choose Import again under More.',
    topics: { reading: {} },
  },
  rules: doubt(
    'Rules checked',
    'Does each rule leave its machines a second host?',
    'Each rule leaves its machines a second host.',
  ),
  'unknown-volume': doubt(
    'Unlisted volumes are shared',
    'Do all hosts reach the unlisted volumes?',
    'All hosts reach the unlisted volumes.',
  ),
  'lone-switch': doubt(
    'Port groups checked',
    'Is each port group on several hosts?',
    'Each port group is on several hosts.',
  ),
  'host-joined': doubt(
    'Nodes checked',
    'Are all listed hosts nodes of the cluster?',
    'All listed hosts are nodes of the cluster.',
  ),
  'values-differ': doubt(
    'Contradictions checked',
    'Where tables disagree, did the import take the right value?',
    'Where tables disagree, the import took the right value.',
  ),
  'tiny-memory': doubt(
    'Small memory checked',
    'Is the very small memory of some machines right?',
    'The very small memory of some machines is right.',
  ),
  platform: {
    label: 'Platform today',
    question: 'What do the hosts run today?',
    because: 'Not read from the files. It decides whether a renewal or a migration is priced.',
    condition: 'The hosts run Hyper-V.',
    options: [UNKNOWN, ['hyper-v', 'Hyper-V'], ['vmware', 'VMware']],
    isLikely: true,
    isOfHardware: true,
  },
  version: {
    label: 'Version',
    question: 'Which Windows Server do the hosts run?',
    because: 'Decides how quickly a failure is detected, and the rules of quorum.',
    condition: 'The hosts run {}.',
    plausible: ['2025', '2022', '2019', '2016'],
    isLikely: true,
    isOfHardware: true,
    topics: { version: { asks: () => 'Do the hosts run the simulated version of Windows Server?' } },
  },
  'host-cores': {
    label: 'Host cores',
    question: 'How many cores does each host have?',
    condition: 'The hosts have {} cores.',
    figure: { min: 1, max: 1_024, unit: 'each' },
    isLikely: true,
    isOfHardware: true,
    topics: { cores: { asks: () => 'Are the assumed cores and threads of the hosts right?' } },
  },
  threads: {
    label: 'Hyper-threading',
    question: 'Is hyper-threading turned on?',
    because: 'Not read. Without it, the same machines make a host twice as busy.',
    condition: 'Hyper-threading is turned on.',
    options: [
      ['two', 'On: two threads for each core'],
      ['one', 'Off: one thread for each core'],
    ],
    isYesOrNo: true,
    isOfHardware: true,
  },
  sockets: {
    label: 'Sockets',
    question: 'How many sockets does each host have?',
    because: 'Not read. VMware bills at least 16 cores for each socket.',
    condition: 'The hosts have {} sockets.',
    figure: { min: 1, max: 8, unit: 'per host' },
    suggestion: 2,
    plausible: [1, 2],
    isOfHardware: true,
    isDetail: true,
  },
  'memory-use': {
    label: 'Memory in use',
    question: 'How much of the hosts’ memory is in use?',
    because: 'Not read, so all memory of the machines counts. VMware needs only what is in use.',
    condition: 'The machines need no more than their assigned memory.',
    figure: { min: 1, max: 100, unit: '%' },
    isOfHardware: true,
    isDetail: true,
  },
  load: {
    label: 'Processor use',
    question: 'How busy are the machines’ processors?',
    because: 'For machines whose use was not read. It is not the load of the hosts, which are sized for it.',
    condition: 'The machines keep about {} % of their processors busy.',
    figure: { min: 3, max: 100, unit: "% of each machine's virtual processors" },
    suggestion: 10,
    plausible: [5, 10, 15, 20, 30, 50],
    isLikely: true,
    topics: { load: {} },
  },
  'peak-load': {
    label: 'Load to plan for',
    question: 'Are the peaks of the processors brief and apart?',
    because:
      'The files have averages and peaks of processor use. If the peaks come together, they need more hosts.',
    condition: 'The peaks of the processors are brief and apart.',
    options: [
      ['unknown', 'Not known: played with the averages'],
      ['peak', 'The peaks: they come at the same time'],
      ['average', 'The averages: the peaks are brief and apart'],
    ],
    plausible: ['average', 'peak'],
    isYesOrNo: true,
    topics: { 'peak-load': {} },
  },
  processors: {
    label: 'Processors',
    question: 'How many processors do the machines without a count have?',
    condition: 'The machines without a count have {} processors.',
    figure: { min: 1, max: 64, unit: '' },
    suggestion: 2,
    plausible: [1, 2, 4, 8],
    topics: { vcpus: { asks: () => 'Do the machines without a count have two processors?' } },
  },
  'disk-size': {
    label: 'Disk space',
    question: 'How much disk space do the machines without a size have?',
    condition: 'The machines without a disk size have {} GB.',
    figure: { min: 1, max: 4_096, unit: 'GB each' },
    suggestion: GUESSED_DISK_GB,
    plausible: [GUESSED_DISK_GB, 80, 150, 300, 500],
    topics: {
      hardware: {
        asks: (it) =>
          `Do the ${formatQuantity(it.count ?? 0, 'machine')} without a disk size have ${sizeOf(it)}?`,
      },
    },
  },
  guest: {
    label: 'Operating system',
    question: 'Do the machines without a known system run Windows?',
    condition: 'The machines without a known system run Windows.',
    plausible: ['windows-2022', 'ubuntu-24'],
    isYesOrNo: true,
    saves: true,
    topics: { 'boot-times': {} },
  },
  state: {
    label: 'State',
    question: 'Do the machines with this state run?',
    condition: 'The machines with an unknown state run.',
    options: [UNKNOWN, ['on', 'Running'], ['off', 'Off']],
    isYesOrNo: true,
    saves: true,
  },
  volumes: {
    label: 'Shared volumes',
    question: 'How many shared volumes does each cluster have?',
    condition: 'All machines are on shared storage.',
    figure: { min: 1, max: 64, unit: 'per cluster' },
    suggestion: 1,
    plausible: [1],
    isOfHardware: true,
    topics: { volumes: { asks: () => 'Are all machines on shared storage?' } },
  },
  arrays: {
    label: 'Number of arrays',
    question: 'How many arrays do you have?',
    because: 'The files do not name the array of each volume.',
    condition: 'We have {}.',
    isOfHardware: true,
  },
  'replica-age': {
    label: 'Age of stalled replicas',
    question: 'How long ago did the stalled replications stop?',
    because:
      'The files do not show how long ago these replications stopped. A failover loses that much work.',
    condition: 'The stalled replications stopped {} hours ago.',
    figure: { min: 1, max: 8_760, unit: 'hours' },
    suggestion: 24,
    plausible: [1, 24, 168],
    isOfHardware: true,
  },
  'replica-network': {
    label: 'Network of replicas',
    question: 'Are the replicas without a network?',
    because:
      'The files show no virtual switch for some replicas. Users cannot reach a disconnected replica after a failover.',
    condition: 'Some replicas are not connected to a network.',
    options: [
      ['no', 'Not connected, as Hyper-V creates them'],
      ['yes', 'Connected'],
    ],
    isYesOrNo: true,
    saves: true,
    isOfHardware: true,
  },
  'replica-server': {
    label: 'Replica server',
    question: 'Which server holds the replicas?',
    because:
      'Machines are replicated to a server that the files do not describe. Add its files to import the real one.',
    options: [
      ['assume', 'A single host that can run its replicas'],
      ['leave', 'None: leave these replicas out'],
    ],
  },
  unlisted: {
    label: 'Missing machines',
    question: 'What becomes of the machines that only the hosts count?',
    because: 'The hosts tell their number, and their memory in all.',
    options: [
      ['estimate', 'Estimate them'],
      ['omit', 'Leave them out'],
    ],
  },
  physical: {
    label: 'Physical servers',
    question: 'What becomes of the physical servers?',
    options: [
      ['convert', 'Become virtual machines of the same size'],
      ['leave', 'Are left out'],
    ],
  },
  overflow: {
    label: 'Overfull hosts',
    question: 'What becomes of machines that do not fit their host?',
    because: 'The running machines of a host need more than the host has.',
    options: [
      ['move', 'Move machines to nodes with room'],
      ['off', 'Turn machines off'],
    ],
  },
  applications: {
    label: 'Applications',
    question: 'Which applications are simulated?',
    because:
      'Boot times are estimates. Applications add their start time, a typical load, and services with sample users and costs.',
    options: [
      ['none', 'Guests without applications'],
      ['guessed', 'Applications guessed from the names'],
    ],
    isDetail: true,
  },
  directory: {
    label: 'Domain controller',
    question: 'Which domain controller is simulated?',
    because: 'Inventories do not show which domain controllers the hosts use.',
    isDetail: true,
  },
  isolation: {
    label: 'Wait for a lost node',
    question: 'How long does the simulated cluster wait for a lost node?',
    because: 'Windows keeps a silent node Isolated this long before its virtual machines fail over.',
    isDetail: true,
  },
  balancing: {
    label: 'Load balancing in the simulation',
    question: 'Does the simulated cluster balance its load?',
    because: 'It moves virtual machines off hosts that are over 80 % full. The real setting is not read.',
    options: [
      ['off', 'Off: machines stay on their hosts'],
      ['always', 'On, as Windows has it by default'],
    ],
    isDetail: true,
  },
  array: {
    label: 'Array in the simulation',
    question: 'Which kind of array is simulated?',
    because: 'Each array has a typical speed. The kind of the real one is not read.',
    isDetail: true,
  },
} as const satisfies Record<string, FactRow>;

export type FactKind = keyof typeof FACTS;

const ROWS: Readonly<Record<string, FactRow | undefined>> = FACTS;

/** A key is the name of its row, followed by what it is about if the row has several facts. */
export const rowOf = (key: string): FactRow | undefined => ROWS[key.split(' ')[0]];

/** By the topic of an assumption, the fact that settles it, in the order of the rows. */
export const SETTLED_BY = new Map(
  Object.entries<FactRow>(FACTS).flatMap(([kind, row]) =>
    Object.entries(row.topics ?? {}).map(
      ([topic, texts]) => [topic as AssumptionTopic, { kind: kind as FactKind, row, ...texts }] as const,
    ),
  ),
);
