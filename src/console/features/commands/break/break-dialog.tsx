/** Break something: the six commonest faults as pictures, all others by tab or by search, and the target of the selected one. */
import { useId, useState, type KeyboardEvent } from 'react';
import { actionForms } from '../../../api-hooks/action-forms.ts';
import { useOpeningState } from '../../../store/hooks.tsx';
import { useReadOnly } from '../../../store/selectors/rows.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { EmptyState } from '../../../ui/controls/empty-state.tsx';
import { Icon } from '../../../ui/controls/icons.tsx';
import { PictureChoice } from '../../../ui/controls/picture-choice.tsx';
import { Tabs } from '../../../ui/controls/tabs.tsx';
import { useChoice } from '../../../ui/input/use-choice.ts';
import { Dialog } from '../../../ui/layout/dialog.tsx';
import { useNotify, type Notice } from '../../../ui/layout/notices.tsx';
import { useVerdicts } from '../../../ui/menus/checked.ts';
import { faultQuery } from '../applicable-faults.ts';
import { glossaryWordOf } from '../glossary-word.ts';
import { formEntry, type PrefilledForm } from '../search/entries.ts';
import { splitWords } from '../search/matching.ts';
import { search } from '../search/search.ts';
import {
  commonOf,
  DISASTERS,
  FAULT_TABS,
  firstFault,
  missingObjectsOf,
  PICTURED,
  proposedTargets,
  tabOf,
  type FaultForm,
} from './fault-list.ts';
import { SketchView } from '../../../components/sketch/sketch.tsx';
import { MAX_SKETCHED_HOSTS, sketchedPartOf } from '../../../../simulation/domain/faults/sketch.ts';
import { FaultTarget } from './fault-target.tsx';
import '../commands.css';
import './break.css';

const COMMON = 'Common';
const PICTURE_TABS = [COMMON, 'Disasters'];
const PICTURES = { ...PICTURED, ...DISASTERS };
const STEPS: Record<string, number | undefined> = { ArrowDown: 1, ArrowUp: -1 };

/** A fault as it is listed. The search may have filled in its objects. */
type Listed = Pick<PrefilledForm, 'values'> & { id: string; title: string; form: FaultForm };

const listedOf = (form: FaultForm): Listed => ({ id: form.id, title: form.title, form, values: {} });

/** Returns what the dialog lists and has selected. Only the user changes the selection, once the engine has answered. */
const useFaults = (on: string | null) => {
  const { tables } = useOpeningState();
  const [forms] = useState(() => actionForms().filter((form): form is FaultForm => form.fault !== null));
  const [entries] = useState(() => forms.map(formEntry));
  const verdicts = useVerdicts(forms.flatMap((form) => faultQuery(form) ?? []));
  const whyNot = (form: FaultForm): string | undefined => {
    const verdict = verdicts.get(faultQuery(form) ?? '');
    const lack = missingObjectsOf(tables, form);
    if (verdict ? verdict.count > 0 : !lack) return undefined;
    return lack
      ? `This datacenter has no ${lack}.`
      : (verdict?.refusal?.reason ?? 'No object can have this fault now.');
  };
  const applicable = forms.filter((form) => whyNot(form) === undefined);
  const first = firstFault(tables, applicable, on);
  const hasAnswer = forms.every((form) => form.fields.length === 0 || verdicts.has(faultQuery(form)!));
  const [chosenId, choose] = useChoice<string>(hasAnswer ? first.id : null);
  const chosen = forms.find(({ id }) => id === chosenId) ?? first;
  const common = commonOf(applicable);
  const [chosenTab, setTab] = useChoice<string>(null);
  const tab = chosenTab ?? (common.includes(chosen) ? COMMON : tabOf(chosen));
  const inTab = (name: string) =>
    name === COMMON
      ? common
      : forms.filter((it) => tabOf(it) === name && (it === chosen || applicable.includes(it)));
  const [{ query, foundId }, setSearch] = useState({ query: '', foundId: '' });
  const found =
    splitWords(query).length === 0
      ? null
      : search({ tables, entries, showsObjects: false }, query).map(
          // Only faults are searched.
          ({ id, title, target }): Listed => ({ id, title, ...(target as Pick<Listed, 'form' | 'values'>) }),
        );
  return {
    tab,
    inTab,
    whyNot,
    query,
    found,
    selected: found ? (found.find(({ id }) => id === foundId) ?? found.at(0)) : listedOf(chosen),
    onQuery: (text: string) => setSearch({ query: text, foundId: '' }),
    onSelect: (id: string) => {
      if (found) return setSearch({ query, foundId: id });
      setTab(tab);
      choose(id);
    },
    onTab: (name: string) => {
      setTab(name);
      if (!inTab(name).includes(chosen)) choose(inTab(name)[0].id);
    },
  };
};

type Faults = ReturnType<typeof useFaults>;

export function BreakDialog({ on, onClose }: { on: string | null; onClose: () => void }) {
  const id = useId();
  const notify = useNotify();
  const { tables } = useOpeningState();
  const [proposed] = useState(() => proposedTargets(tables, on));
  const faults = useFaults(on);
  const { selected, found, tab } = faults;
  const [label, setLabel] = useState('');
  const [staysOpen, setStaysOpen] = useState(false);
  const [injected, setInjected] = useState<Notice[]>([]);
  const isReadOnly = useReadOnly() !== undefined;
  const onDone = (notice: Notice) => {
    if (notice.text !== '') notify(notice);
    if (!staysOpen) return onClose();
    setInjected([...injected, notice]);
    faults.onQuery('');
  };
  const isPictured = !found && PICTURE_TABS.includes(tab);
  return (
    <Dialog
      title="Break something"
      word={selected && glossaryWordOf(selected.form)}
      open
      onClose={onClose}
      buttons={
        <>
          <label className="break-again">
            <input
              type="checkbox"
              checked={staysOpen}
              onChange={({ target }) => setStaysOpen(target.checked)}
            />
            Then add another
          </label>
          <Button onClick={onClose}>{injected.length > 0 ? 'Close' : 'Cancel'}</Button>
          <Button submit form={id} look="danger" disabled={isReadOnly || !selected}>
            {selected ? label : 'Inject the fault'}
          </Button>
        </>
      }
    >
      <FaultSearch {...faults} formId={id} example={tables.hosts.values().next().value?.name} />
      <div className="break-faults">
        {found ? <Names {...faults} listed={found} /> : <FaultTabs {...faults} />}
      </div>
      {injected.length > 0 && <p role="status">{`${injected.at(-1)!.title}. Choose the next fault.`}</p>}
      {selected && (
        <FaultTarget
          key={selected.id}
          {...{ id, proposed, on, onDone }}
          form={selected.form}
          prefilled={selected.values}
          otherwise={isPictured ? selected.form.summary : ''}
          onLabel={setLabel}
        />
      )}
    </Dialog>
  );
}

/** The arrow keys move the selection. Enter goes on to the target, so that nothing breaks unread. */
function FaultSearch({
  formId,
  example,
  ...faults
}: Faults & { formId: string; example: string | undefined }) {
  const { query, found, selected, onQuery, onSelect } = faults;
  const onKeyDown = (event: KeyboardEvent) => {
    const step = STEPS[event.key];
    if ((step === undefined && event.key !== 'Enter') || event.nativeEvent.isComposing || !selected) return;
    event.preventDefault();
    const listed = found ?? faults.inTab(faults.tab);
    const at = listed.findIndex(({ id }) => id === selected.id);
    if (step !== undefined) return onSelect(listed.at((at + step) % listed.length)!.id);
    const field =
      Object.keys(selected.values).length === 0 && document.getElementById(formId)?.querySelector('select');
    (field || document.querySelector<HTMLElement>(`[type="submit"][form="${formId}"]`))?.focus();
  };
  return (
    <span className="ui-filter break-search">
      <Icon name="search" />
      <input
        className="ui-search"
        type="search"
        aria-label="Search for a fault"
        placeholder={example ? `Search, e.g. unplug ${example}` : 'Search'}
        autoFocus
        autoComplete="off"
        spellCheck={false}
        maxLength={200}
        value={query}
        onChange={({ target }) => onQuery(target.value)}
        onKeyDown={onKeyDown}
      />
    </span>
  );
}

function FaultTabs(faults: Faults) {
  const { tab, inTab, selected, onTab, onSelect } = faults;
  const cardOf = ({ id, fault }: FaultForm) => {
    const sketch = { hosts: MAX_SKETCHED_HOSTS, part: sketchedPartOf(fault) };
    return { id, title: PICTURES[fault]!, picture: <SketchView designs={[sketch]} /> };
  };
  const pictures = (name: string) => (
    <PictureChoice
      label={name === COMMON ? 'Common faults' : name}
      className="break-common"
      cards={inTab(name).map(cardOf)}
      value={selected?.id}
      onChange={onSelect}
    />
  );
  const lists = FAULT_TABS.filter((name) => inTab(name).length > 0).map((name) => ({
    id: name,
    title: name,
    count: inTab(name).length,
    content: () =>
      PICTURE_TABS.includes(name) ? pictures(name) : <Names {...faults} listed={inTab(name).map(listedOf)} />,
  }));
  return (
    <Tabs
      label="Faults"
      value={tab}
      onChange={onTab}
      tabs={[{ id: COMMON, title: COMMON, content: () => pictures(COMMON) }, ...lists]}
    />
  );
}

function Names({
  listed,
  selected,
  query,
  whyNot,
  onSelect,
  onQuery,
}: Faults & { listed: readonly Listed[] }) {
  const name = useId();
  if (!selected)
    return (
      <div role="status">
        <EmptyState
          icon="search"
          title={`Nothing matches “${query.trim()}”`}
          action={{ label: 'Clear search', run: () => onQuery('') }}
        >
          Try another word, such as “unplug”, “split brain” or “disk full”.
        </EmptyState>
      </div>
    );
  return (
    <div className="break-list">
      <div role="radiogroup" aria-label="Faults">
        {listed.map(({ id, title, form }) => (
          <label key={id} ref={id === selected.id ? keepInSight : undefined}>
            <input type="radio" name={name} checked={id === selected.id} onChange={() => onSelect(id)} />
            <span>
              <span>{title}</span> {whyNot(form) && <small>{whyNot(form)}</small>}
            </span>
          </label>
        ))}
      </div>
      <p aria-live="polite">{selected.form.summary}</p>
    </div>
  );
}

const keepInSight = (element: HTMLElement | null) => element?.scrollIntoView?.({ block: 'nearest' });
