/** Asks about values whose meaning the files leave open, or that only VMware needs: states, threads, peaks, sockets, memory. */
import { memoryUseFor } from '../../../inventory-facts/model/catalog.ts';
import { MIN_VMWARE_CORES } from '../../../../simulation/domain/business-figures/core-licenses.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import type { InventoryHost, InventoryMachine } from '../inventory.ts';
import { type InventoryGroup, groupPlatformOf } from './groups.ts';
import type { ConversionNotes } from './notes.ts';

/** A column with more different words than this is not one of power states. */
const MAX_WORDS = 6;

/** Gives the machines whose state is a word that we do not know the state that the user names for it. */
export const withStateWords = (
  groups: readonly InventoryGroup[],
  notes: ConversionNotes,
): readonly InventoryGroup[] => {
  const wordOf = ({ power, powerWord }: InventoryMachine) => (power === null ? powerWord : undefined);
  const words = groups.flatMap(({ machines }) => machines.flatMap((it) => wordOf(it) ?? []));
  const byWord = Map.groupBy(words, (word) => word);
  if (byWord.size > MAX_WORDS) return groups;
  const states = new Map<string | undefined, 'on' | 'off'>();
  for (const [word, { length }] of byWord) {
    const state = notes.option('state', {
      of: word,
      label: `State "${word}"`,
      question: `Do the machines with the state "${word}" run?`,
      because: `The state of ${formatQuantity(length, 'machine')}.`,
    });
    if (state !== 'unknown') states.set(word, state);
  }
  return groups.map((group) => ({
    ...group,
    machines: group.machines.map((it) => ({ ...it, power: it.power ?? states.get(wordOf(it)) ?? null })),
  }));
};

/**
 * Asks for the threads of a core where the load is known only for the machines: with one thread, the same machines make
 * a host twice as busy.
 */
export const withThreads = (group: InventoryGroup, notes: ConversionNotes): InventoryGroup => {
  const isOpen = ({ cores, mayHaveThreads, cpuUsedPercent }: InventoryHost) =>
    Boolean(cores && mayHaveThreads) && (cpuUsedPercent ?? null) === null;
  if (!group.hosts.some(isOpen) || !group.machines.some(({ cpuUsedPercent }) => cpuUsedPercent)) return group;
  const threads = notes.option('threads', { of: group.key, title: group.title });
  if (threads === 'two') return group;
  return { ...group, hosts: group.hosts.map((it) => (isOpen(it) ? { ...it, mayHaveThreads: false } : it)) };
};

/** Asks for what only staying on VMware depends on: the sockets, which set the least that is billed, and the memory in use. */
export const withVmwareFacts = (
  group: InventoryGroup,
  isOneOfSeveral: boolean,
  notes: ConversionNotes,
): InventoryGroup => {
  const up = group.hosts.filter(({ state }) => state !== 'down');
  if (groupPlatformOf(group) !== 'vmware' || up.length === 0) return group;
  const about = { of: group.key, title: isOneOfSeveral && group.title };
  const lacksSockets = ({ sockets, cores }: InventoryHost) => !sockets && !!cores && cores < MIN_VMWARE_CORES;
  const isRead = up.every((it) => it.sockets);
  const sockets = notes.amount('sockets', { ...about, isRead }, up.some(lacksSockets));
  const assignedMB = sumOf(group.machines, (it) => (it.power === 'off' ? 0 : (it.memoryMB ?? 0)));
  const percent = notes.amount(
    'memory-use',
    {
      ...about,
      ...memoryUseFor(
        assignedMB /
          Math.max(
            1,
            sumOf(up, (it) => it.memoryMB ?? 0),
          ),
      ),
      isRead: up.every((it) => it.memoryUsedPercent !== null),
    },
    group.isCluster && up.every((it) => it.memoryMB),
  );
  const [hasSockets, hasUse] = ['sockets', 'memory-use'].map((it) => notes.isAnswered(`${it} ${group.key}`));
  const answered = (host: InventoryHost): InventoryHost => ({
    ...host,
    ...(hasSockets && lacksSockets(host) && { sockets }),
    ...(hasUse && { memoryUsedPercent: host.memoryUsedPercent ?? percent }),
  });
  return { ...group, hosts: group.hosts.map(answered) };
};

type Measured = Pick<InventoryMachine, 'cpuUsedPercent' | 'cpuPeakPercent'>;

const atPeak = <T extends Measured>(one: T): T => ({
  ...one,
  cpuUsedPercent: one.cpuPeakPercent ?? one.cpuUsedPercent,
});

/**
 * Asks which load the hosts must carry, if the files have peaks above their averages. Nothing is suggested: peaks may all
 * come in the same hour, or never meet, and the number of hosts follows from that.
 */
export const withPeaks = (
  groups: readonly InventoryGroup[],
  notes: ConversionNotes,
): readonly InventoryGroup[] => {
  const measured = groups.flatMap(({ hosts, machines }): Measured[] => [...hosts, ...machines]);
  if (!measured.some((it) => (it.cpuPeakPercent ?? 0) > (it.cpuUsedPercent ?? Infinity))) return groups;
  const load = notes.option('peak-load');
  notes.assume('peak-load', {}, ['peak-load']);
  return load === 'peak'
    ? groups.map((group) => ({
        ...group,
        hosts: group.hosts.map(atPeak),
        machines: group.machines.map(atPeak),
      }))
    : groups;
};
