/** The actions that the search offers, each with the words that find it. */
import type { ActionForm } from '../../../api-hooks/action-forms.ts';
import { faultSubject } from '../../../../simulation/domain/outages/event-text.ts';
import { FAULT_CATALOGUE } from '../../../../simulation/domain/faults.ts';
import type { AnyId } from '../../../../simulation/domain/ids.ts';
import type { Tables } from '../../../store/datacenter-store.ts';
import { nameOfIn } from '../../../store/name-of.ts';
import type { Action } from '../../../ui/menus/action.ts';
import type { IconName } from '../../../ui/controls/icons.tsx';
import { menuGroupOf, kindsOf } from '../grouping.ts';
import { fieldKeyOf, type FormValues } from '../start-values.ts';
import { vocabularyOf } from '../vocabulary.ts';
import { splitWords, type SearchTerms } from './matching.ts';
import { ALL_KINDS, OBJECT_KINDS } from './objects.ts';
import { WINDOW_SYNONYMS } from './window-synonyms.ts';
import { isDisaster } from '../../../../simulation/domain/faults/disaster-faults.ts';

/** A form, with the fields that the search has filled in. */
export type PrefilledForm = { form: ActionForm; values: FormValues };

export type SearchResult = {
  id: string;
  icon: IconName;
  title: string;
  summary: string;
  /** A label for the kind of result: "Fault", "Host", or the name of a menu. */
  note: string;
  target: PrefilledForm | { action: Action } | { object: AnyId };
};

/** `group` is the heading that the entry is listed under while the search box is empty. */
export type SearchEntry = SearchResult & { group: string; terms: SearchTerms };

const namesOf = (title: string, synonyms: string): string[][] =>
  [title, ...synonyms.split(',')].map(splitWords);

export const formEntry = (form: ActionForm): SearchEntry => {
  const { id, title, summary, fault, fields } = form;
  const { icon, phrase, synonyms } = vocabularyOf(form);
  const { label, rule } = fault === null ? { label: '', rule: '' } : FAULT_CATALOGUE[fault];
  const kind = ALL_KINDS.find((one) => one === kindsOf(form)[0]);
  const group = fault === null ? menuGroupOf(form) : `Faults: ${menuGroupOf(form)}`;
  return {
    id,
    icon,
    title,
    summary,
    group,
    note: fault === null ? 'Command' : 'Fault',
    target: { form, values: {} },
    terms: {
      names: namesOf(title, [synonyms, label, rule, phrase.replaceAll(/\[.*\]|\{\w+\}/g, '')].join()),
      context: splitWords(`${kind ? OBJECT_KINDS[kind].words : ''} ${fault === null ? '' : 'inject fault'}`),
      description: splitWords([summary, group, id, ...fields.map((field) => field.label)].join()),
    },
  };
};

const windowEntries = (actions: readonly Action[], path: readonly Action[] = []): SearchEntry[] =>
  actions.flatMap((action) => {
    if (action.items) return windowEntries(action.items, [...path, action]);
    const [menu = 'Window', ...submenus] = path.map(({ label }) => label);
    const title = [...submenus, action.label].join(': ');
    return {
      id: `window-${action.id}`,
      icon: action.icon ?? path.at(-1)?.icon ?? 'chevron-right',
      title,
      summary: action.disabled ?? (typeof action.note === 'string' ? action.note : ''),
      group: menu,
      note: action.shortcut ?? menu,
      target: { action },
      terms: {
        names: namesOf(title, `${action.label.replace('×', 'x')},${WINDOW_SYNONYMS[action.id] ?? ''}`),
        context: splitWords(menu),
        description: splitWords('show open go switch'),
      },
    };
  });

/** Returns an entry that heals each active fault, such as "Restore power: HVNODE02". */
const repairEntries = (tables: Tables, form: ActionForm): SearchEntry[] =>
  [...tables.faults.values()]
    .filter(({ fault }) => !isDisaster(fault))
    .map(({ id, fault }) => {
      const { label, heal } = FAULT_CATALOGUE[fault.kind];
      const subject = faultSubject(fault, nameOfIn(tables));
      const title = `${heal}: ${subject}`;
      return {
        id,
        icon: 'heart',
        title,
        summary: label,
        group: 'Active faults',
        note: 'Active fault',
        target: { form, values: { [fieldKeyOf(form.fields[0])]: id } },
        terms: {
          names: namesOf(title, `${heal},${vocabularyOf(form).synonyms}`),
          context: splitWords(subject),
          description: splitWords(`${label} ${id}`),
        },
      };
    });

/** A generic entry for users who just want to move a virtual machine. Its dialog proposes live migration where possible. */
const anyMigration = (quick: ActionForm): ActionForm => ({
  ...quick,
  id: 'migrate',
  title: 'Migrate virtual machine',
  summary: 'Compare the nodes and the downtime before you move it.',
});

/** Returns the entries for all actions. A form without fields is dropped if a window action has the same title. */
export const allEntries = (
  tables: Tables,
  forms: readonly ActionForm[],
  actions: readonly Action[],
): SearchEntry[] => {
  const formOf = (name: ActionForm['operation']) => forms.find(({ id }) => id === name)!;
  const own = windowEntries(actions);
  const titles = new Set(own.map(({ title }) => title.replace('…', '')));
  const others = forms.filter(({ title, fields }) => fields.length > 0 || !titles.has(title));
  return [
    ...repairEntries(tables, formOf('healFault')),
    ...[anyMigration(formOf('quickMigrate')), ...others].map(formEntry),
    ...own,
  ];
};
