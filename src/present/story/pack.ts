/** Packs a story and its datacenters into one file, as they are, or with neutral names and without entered money. */
import { hasRealNames } from '../../simulation/domain/import/real-names.ts';
import {
  currenciesIn,
  designWithoutMoney,
  hasEnteredMoney,
  hasPresenterMoney,
  withLeftOutCurrency,
  withoutEnteredMoney,
  withoutPresenterMoney,
} from '../../simulation/domain/business-figures/entered-money.ts';
import type { PresenterMoney } from '../../simulation/domain/replay/story.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { amountMask } from '../../lib/format/amount-mask.ts';
import { renamer, type Replacement } from '../../lib/format/renamer.ts';
import { definedNames } from '../../simulation/replay/files/neutral/defined-names.ts';
import { replacerWith } from '../../simulation/replay/files/neutral/fields.ts';
import { toTimedAction } from '../../simulation/scenario/parse.ts';
import { normalizeValues } from '../../simulation/scenario/schema/normalize-values.ts';
import { timedAction } from '../../simulation/scenario/schema/action-schema.ts';
import { actionIn, toFile } from '../../simulation/scenario/to-file.ts';
import { datacenterFilesOf, readStory, withDatacenters } from './read.ts';
import { storyFile, type StoryFile, type StoryInput } from './schema.ts';

/** `others` has the story's further datacenters, by file name. */
export type StoryFiles = { story: unknown; datacenter: unknown; others: ReadonlyMap<string, unknown> };

/** `money` is the presenter's. */
type PackedStory = { file: StoryInput; money: PresenterMoney; names: Replacement[] };

const TITLE = 'Datacenter';

const LISTS = ['hosts', 'clusters', 'vms', 'arrays', 'networks', 'sites', 'services'] as const;

/** One table for all datacenters, so that a host that is kept has the same neutral name in each. */
const namesIn = (story: StoryFile, scenarios: readonly Scenario[]) => {
  const lists = LISTS.map((list) => [list, scenarios.flatMap<object>((one) => one[list] ?? [])] as const);
  const scenes = story.beats.flatMap((beat) => [beat, ...beat.whatIfs]);
  const orders = scenes.flatMap((scene) => scene.orders.map(toTimedAction));
  return definedNames({ ...scenarios[0], ...Object.fromEntries(lists), orders }, []);
};

/** The fields of a story that have words of its format, and those that name objects. All others are prose. */
const KEYWORDS = new Set(['format', 'board', 'pace', 'rival', 'currency', 'verdict', 'failure', 'look']);
const NAMING = new Set(['of', 'hosts', 'connect', 'added', 'until', 'expect']);

const withNeutralNames = (
  written: StoryInput,
  story: StoryFile,
  datacenters: Record<string, Scenario>,
  money: PresenterMoney,
): PackedStory => {
  const names = namesIn(story, Object.values(datacenters));
  const replaced = replacerWith(names);
  const fileNames = new Map(Object.keys(datacenters).map((name, i) => [name, `datacenter-${i + 1}.json`]));
  const files = Object.entries(datacenters).map(([file, { name, ...design }]) => {
    names.note(name, TITLE);
    const scenario = { ...replaced(design), name: TITLE, ...(hasRealNames(design) && { realNames: false }) };
    return [fileNames.get(file)!, toFile(designWithoutMoney(scenario, [written, datacenters]))] as const;
  });
  const rename = renamer([...names.list(), ...names.others()]);
  // Prose keeps a name that is an ordinary word, such as "Cluster". A field that names an object must not.
  const exact = new Map(names.list().map(({ before, after }) => [before, after]));
  // The talk about a decision has its amounts written into its texts, and so may a story that a user wrote.
  const hasMoney = hasEnteredMoney([written, datacenters]);
  const mask = amountMask(hasMoney ? currenciesIn([written, datacenters]) : []);
  // A beat may show that a note in a guest is lost, so different notes stay different.
  const notes = new Map([['', '']]);
  const neutralNote = (note: string) => notes.get(note) ?? notes.set(note, `Note ${notes.size}`).get(note)!;
  const text = (value: string, field: string): string => {
    if (field === 'datacenter') return fileNames.get(value)!;
    if (KEYWORDS.has(field)) return value;
    return (NAMING.has(field) ? exact.get(value) : undefined) ?? mask(rename(value));
  };
  const copy = (value: unknown, field: string): unknown => {
    if (typeof value === 'string') return text(value, field);
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((one) => copy(one, field));
    if (field === 'orders') {
      const action = toTimedAction(timedAction.parse(value));
      const note: unknown = Reflect.get(action, 'note');
      return actionIn({ ...replaced(action), ...(typeof note === 'string' && { note: neutralNote(note) }) });
    }
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [
        key,
        key === 'note' && NAMING.has(field)
          ? neutralNote(String(inner))
          : copy(inner, NAMING.has(field) ? field : key),
      ]),
    );
  };
  const file = copy(withoutEnteredMoney({ ...written, datacenter: story.datacenter }), '') as StoryInput;
  return {
    file: {
      ...file,
      ...(hasMoney && file.money && { money: withLeftOutCurrency(file.money) }),
      files: Object.fromEntries(files),
    },
    money: hasMoney || hasPresenterMoney(money) ? withoutPresenterMoney(money) : money,
    names: names.list(),
  };
};

/** The story must have been opened without a mistake. */
export const packedStory = (
  { story: typed, datacenter, others }: StoryFiles,
  money: PresenterMoney,
  isNeutral: boolean,
): PackedStory => {
  const read = readStory(typed);
  if (!read.ok) throw new Error(read.problems[0].reason);
  const { story } = read;
  // The path of the schema holds only in the folder that the story came from.
  const { $schema: _, files, ...written } = normalizeValues(storyFile, typed) as StoryInput;
  const contentOf = (name: string) =>
    files?.[name] ?? (name === story.datacenter ? datacenter : others.get(name));
  if (!isNeutral) {
    const all = Object.fromEntries(datacenterFilesOf(story).map((name) => [name, contentOf(name)]));
    return { file: { ...written, files: all }, money, names: [] };
  }
  const checked = withDatacenters(story, contentOf);
  if (!checked.ok) throw new Error(checked.problems[0].reason);
  return withNeutralNames(written, story, checked.datacenters, money);
};
