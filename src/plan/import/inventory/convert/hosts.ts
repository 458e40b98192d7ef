/** Converts a group's hosts to sizes that Hyper-V allows, or proposes hosts if the files list none. */
import { maxOf } from '../../../../lib/format/numbers.ts';
import type { FreeNames } from '../../../../simulation/domain/text/free-names.ts';
import { FACTS } from '../../../inventory-facts/model/catalog.ts';
import { HOST_RESERVE_MB } from '../../../../simulation/domain/hosts/memory.ts';
import { hostName } from '../../../../simulation/domain/new-datacenter/file.ts';
import { VERSIONS } from '../../../../simulation/domain/versions/versions.ts';
import { formatMB, formatQuantity } from '../../../../lib/format/format.ts';
import { LIMITS } from '../../../../simulation/scenario/limits.ts';
import { withoutDomain } from '../forms/merge/names.ts';
import type { InventoryHost } from '../inventory.ts';
import type { InventoryGroup } from './groups.ts';
import { limiter, type ConvertedMachine } from './machines.ts';
import type { ConversionNotes } from './notes.ts';
import type { ConvertedHost, PlacementRules } from './placement.ts';
import { countForProposal, largestHostGB, sizeForHosts, sizeForProposal } from './sizing.ts';

const DEFAULT_CPUS = 64;

/** Returns host names without their domain, except for IP addresses and names that would collide. */
export const shortNames = (hosts: readonly InventoryHost[]): string[] => {
  const short = hosts.map(({ name }) => withoutDomain(name));
  const alike = Map.groupBy(short, (name) => name.toUpperCase());
  return short.map((name, i) => (alike.get(name.toUpperCase())!.length > 1 ? hosts[i].name : name));
};

type HostsInput = {
  group: InventoryGroup;
  machines: readonly ConvertedMachine[];
  rules: PlacementRules;
  notes: ConversionNotes;
  nameOf: (host: InventoryHost) => string;
  /** Names for proposed hosts. */
  freeNames: FreeNames;
  /** Questions name their group if there are several. */
  isOneOfSeveral: boolean;
  /** The files show that hosts are owned, even if they list none for this group. */
  ownsHosts: boolean;
};

/** The processor count for hosts that lack one: the highest of the other hosts, and enough for the largest machine. */
const defaultCpus = ({ group, machines, rules }: HostsInput): number =>
  Math.min(
    VERSIONS[rules.os].hostCpus,
    Math.max(
      maxOf(group.hosts, (it) => it.logicalProcessors ?? 0) || DEFAULT_CPUS,
      maxOf(machines, (it) => it.vcpus),
    ),
  );

/**
 * Returns a host's logical processors. A count of cores is doubled, as a new host has two threads per core. An
 * ambiguous count is doubled only if the `largest` machine needs it.
 */
export const logicalProcessorsOf = (
  { logicalProcessors: count, cores, mayHaveThreads }: InventoryHost,
  largest: number,
): number | null => (count !== null && mayHaveThreads && (cores || largest > count) ? 2 * count : count);

/** Converts a listed host. `ramMB` is 0 if unknown. */
const knownHost = (
  source: InventoryHost,
  cpus: number,
  largest: number,
  { rules, notes, nameOf }: HostsInput,
): ConvertedHost => {
  const [name, { hostMB, hostCpus }] = [nameOf(source), VERSIONS[rules.os]];
  const limited = limiter(notes, 'host-limit', name);
  const threads = logicalProcessorsOf(source, largest) ?? cpus;
  return {
    source,
    name,
    ramMB:
      source.memoryMB === null ? 0 : limited('memory', source.memoryMB, [HOST_RESERVE_MB, hostMB], formatMB),
    cpus: limited('logical processors', threads, [1, hostCpus]),
    isOn: source.state !== 'down',
    isPaused: rules.isCluster && source.state === 'paused',
  };
};

const about = ({ group, isOneOfSeveral }: Pick<HostsInput, 'group' | 'isOneOfSeveral'>) => ({
  of: group.key,
  title: isOneOfSeveral && group.title,
});

/** Asks for the cores that the listed hosts lack, because licenses are priced by the core. */
export const withCores = (
  group: InventoryGroup,
  isOneOfSeveral: boolean,
  notes: ConversionNotes,
): InventoryGroup => {
  const lacking = group.hosts.filter(({ cores, state }) => !cores && state !== 'down');
  const cores = notes.amount(
    'host-cores',
    {
      ...about({ group, isOneOfSeveral }),
      because: `Not read for ${formatQuantity(lacking.length, 'host')}. Licenses are priced by the core.`,
      suggestion: (maxOf(group.hosts, (it) => it.logicalProcessors ?? 0) || DEFAULT_CPUS) / 2,
      isRead: group.hosts.length > 0 && lacking.length === 0,
    },
    lacking.length > 0,
  );
  if (lacking.length === 0 || !notes.isAnswered(`host-cores ${group.key}`)) return group;
  const answered = (host: InventoryHost): InventoryHost => {
    const hasThreadCount = !host.mayHaveThreads && [cores, 2 * cores].includes(host.logicalProcessors ?? 0);
    return hasThreadCount
      ? { ...host, cores }
      : { ...host, cores, logicalProcessors: 2 * cores, mayHaveThreads: false };
  };
  return { ...group, hosts: group.hosts.map((host) => (lacking.includes(host) ? answered(host) : host)) };
};

/** Hosts that the files do not list are a choice for a new cluster, or else must be entered, and cannot be guessed. */
const unlessListed = ({ group, ownsHosts }: HostsInput) =>
  group.hosts.length === 0 && { isChoice: !ownsHosts, ifWrong: FACTS.hosts.ifWrong };

const askSize = (input: HostsInput, because: string, suggestion: number): number =>
  input.notes.amount('host-size', {
    ...about(input),
    ...unlessListed(input),
    because,
    min: 4,
    max: largestHostGB(input.rules),
    unit: 'GB each',
    suggestion,
  }) * 1_024;

const askCount = (input: HostsInput, because: string, suggestion: number): number =>
  input.notes.amount('hosts', {
    ...about(input),
    isChoice: true,
    ...unlessListed(input),
    because,
    min: 1,
    max: LIMITS.hosts,
    unit: '',
    suggestion,
  });

/** Hosts that the user has entered count as owned, so their cores must be entered too. */
const withEnteredCores = (host: ConvertedHost, input: HostsInput): ConvertedHost => {
  const { notes, group, rules, machines } = input;
  const isEntered = ['hosts', 'host-size'].every((it) => notes.isAnswered(`${it} ${group.key}`));
  const cores = notes.amount(
    'host-cores',
    {
      ...about(input),
      because: 'Licenses are priced by the core.',
      suggestion: host.cpus / 2,
      ifWrong: FACTS.hosts.ifWrong,
    },
    isEntered || input.ownsHosts,
  );
  const cpus = Math.min(
    VERSIONS[rules.os].hostCpus,
    Math.max(
      2 * cores,
      maxOf(machines, (it) => it.vcpus),
    ),
  );
  return notes.isAnswered(`host-cores ${group.key}`) ? { ...host, cpus } : host;
};

const copiesOf = (host: ConvertedHost, count: number, { freeNames }: HostsInput): ConvertedHost[] => {
  const copies: ConvertedHost[] = [];
  for (let index = 0; copies.length < count; index += 1)
    if (!freeNames.has(hostName(index)))
      copies.push({
        ...host,
        source: null,
        isOn: true,
        isPaused: false,
        name: freeNames.take(hostName(index)),
      });
  return copies;
};

const proposed = (input: HostsInput): ConvertedHost[] => {
  const { machines, rules } = input;
  const cpus = defaultCpus(input);
  const hostOf = (ramMB: number): ConvertedHost => ({
    source: null,
    name: '',
    ramMB,
    cpus,
    isOn: true,
    isPaused: false,
  });
  const suggestion = sizeForProposal(hostOf(0), machines, rules);
  const host = hostOf(askSize(input, 'No hosts were read, so these are a proposal.', suggestion));
  const because = 'Suggested: the fewest that have enough memory and processors after the loss of one (N+1).';
  const count = askCount(input, because, countForProposal(host, machines, rules));
  return copiesOf(withEnteredCores(host, input), count, input);
};

export const convertHosts = (input: HostsInput): ConvertedHost[] => {
  const { group, machines, rules } = input;
  if (group.hosts.length === 0) return proposed(input);
  const cpus = defaultCpus(input);
  const largest = maxOf(machines, (it) => it.vcpus);
  const known = group.hosts.map((host) => knownHost(host, cpus, largest, input));
  const sized = (ramMB: number) => known.map((host) => ({ ...host, ramMB: host.ramMB || ramMB }));
  const unknown = known.filter(({ ramMB }) => ramMB === 0).length;
  const because = `Not read for ${formatQuantity(unknown, 'host')}. Suggested: the next usual size that holds the running machines.`;
  const hosts =
    unknown === 0
      ? known
      : sized(
          askSize(
            input,
            because,
            sizeForHosts((size) => sized(size * 1_024), machines, rules),
          ),
        );
  if (hosts.length > 1 || !rules.isCluster) return hosts;
  const count = askCount(input, 'The files have only one host. Further hosts are empty copies of it.', 1);
  return [...hosts, ...copiesOf(hosts[0], count - 1, input)];
};
