/** Asks about values that were read, but whose meaning the files leave open: unknown states, threads, and peaks. */
import { formatQuantity } from '../../../lib/format/format.ts';
import type { InventoryHost, InventoryMachine } from '../inventory.ts';
import type { InventoryGroup } from './groups.ts';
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
    const state = notes.option<'unknown' | 'on' | 'off'>({
      key: `state ${word}`,
      label: `State "${word}"`,
      because: `The state of ${formatQuantity(length, 'machine')}.`,
      options: [
        ['unknown', 'Not known'],
        ['on', 'Running'],
        ['off', 'Off'],
      ],
      suggestion: 'unknown',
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
  const threads = notes.option<'two' | 'one'>({
    key: `threads ${group.key}`,
    label: `Hyper-threading, ${group.title}`,
    because: 'Not read. Without it, the same machines make a host twice as busy.',
    options: [
      ['two', 'On: two threads for each core'],
      ['one', 'Off: one thread for each core'],
    ],
    suggestion: 'two',
  });
  if (threads === 'two') return group;
  return { ...group, hosts: group.hosts.map((it) => (isOpen(it) ? { ...it, mayHaveThreads: false } : it)) };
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
  const load = notes.option<'unknown' | 'peak' | 'average'>({
    key: 'peak-load',
    label: 'Load to plan for',
    because:
      'The files have averages and peaks of processor use. If the peaks come together, they need more hosts.',
    options: [
      ['unknown', 'Not known: played with the averages'],
      ['peak', 'The peaks: they come at the same time'],
      ['average', 'The averages: the peaks are brief and apart'],
    ],
    suggestion: 'unknown',
  });
  notes.assume('peak-load', {}, ['peak-load']);
  return load === 'peak'
    ? groups.map((group) => ({
        ...group,
        hosts: group.hosts.map(atPeak),
        machines: group.machines.map(atPeak),
      }))
    : groups;
};
