/** The user's own options, as a datacenter stores them. An option is a setup with a name. */
import { foundFaults } from '../import/found-faults.ts';
import { nameKey } from '../names.ts';
import type { Scenario, StoredOption } from '../scenario.ts';

export const MAX_OPTIONS = 12;
export const MAX_OPTION_NAME = 60;

/** The columns that Plan calculates. An own line refers to its option by name, so no own option may have one of these. */
export const COLUMN_NAMES = {
  today: 'Today',
  wayBack: 'A way back',
  everyday: 'Everyday targets',
  all: 'All targets',
  critical: 'Critical targets',
  stay: 'Stay on VMware',
} as const;

type Named = readonly Pick<StoredOption, 'name' | 'billedAs'>[];

export const billedNameOf = ({ name, billedAs }: Named[number]): string => billedAs ?? name;

export const optionNameProblem = (name: string, others: Named): string | null => {
  if (name.trim() === '') return 'An option needs a name.';
  if (name.length > MAX_OPTION_NAME)
    return `The name of an option can have up to ${MAX_OPTION_NAME} characters.`;
  const taken = [...Object.values(COLUMN_NAMES), ...others.map((it) => it.name)];
  if (taken.some((it) => nameKey(it) === nameKey(name))) return `Another option is named ${name}.`;
  const renamed = others.find(({ billedAs }) => billedAs === name);
  return renamed ? `${name} was the first name of ${renamed.name}. Choose another name.` : null;
};

export const freeOptionName = (wanted: string, others: Named = []): string => {
  const stem = wanted.slice(0, MAX_OPTION_NAME - 3).trim();
  let name = stem;
  for (let number = 2; optionNameProblem(name, others); number += 1) name = `${stem} ${number}`;
  return name;
};

/** Returns what an option has of its own. The rows of its machines say where they run. */
export const ownPartOf = (setup: Scenario): Scenario => {
  const { sites, siteLinks, hostGroups, guestClusters, servers, backupStores, equipment } = setup;
  const { seed, startsAt, timing, untilMs, networks, hosts, arrays, clusters, vms } = setup;
  const { assumptions, evidence, applied, computerObjects } = setup;
  return {
    name: 'Option',
    description: '',
    seed,
    startsAt,
    timing,
    untilMs,
    networks,
    sites,
    siteLinks,
    hosts,
    hostGroups,
    arrays,
    clusters,
    vms,
    guestClusters,
    servers,
    backupStores,
    equipment,
    computerObjects,
    assumptions,
    evidence,
    applied,
    orders: foundFaults(setup),
    randomFaults: [],
    expect: [],
  };
};

/** Returns the datacenter with an option added, put in the place of the one it `replaces`, or with null removed. */
export const withOption = (
  datacenter: Scenario,
  option: StoredOption | null,
  replaces?: string,
): Scenario => {
  const { options = [] } = datacenter;
  const at = options.findIndex(({ name }) => name === replaces);
  const first = at < 0 ? undefined : billedNameOf(options[at]);
  const stored = option
    ? [{ ...option, billedAs: first === option.name ? undefined : first, setup: ownPartOf(option.setup) }]
    : [];
  const next = at < 0 ? [...options, ...stored] : options.toSpliced(at, 1, ...stored);
  const problem =
    option &&
    optionNameProblem(
      option.name,
      options.filter((_, i) => i !== at),
    );
  if (problem) throw new Error(problem);
  if (next.length > MAX_OPTIONS)
    throw new Error(`A datacenter can have ${MAX_OPTIONS} options. Delete one first.`);
  return { ...datacenter, options: next.length > 0 ? next : undefined };
};

/** Returns a setup without its options. */
export const todayOf = ({ options: _options, ...setup }: Scenario): Scenario => setup;

/** An option as Setup edits it: with today's machines, and in the place of the one that it `replaces`. */
export type EditedOption = { name: string; replaces?: string | undefined; setup: Scenario };
