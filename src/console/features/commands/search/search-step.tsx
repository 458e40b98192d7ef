/** The first step of the dialog: all actions by group, or the best matches for what is typed. */
import type { ActionForm } from '../../../api-hooks/action-forms.ts';
import type { AnyId, VmId } from '../../../../simulation/domain/ids.ts';
import { useNameOf, useOpeningState } from '../../../store/hooks.tsx';
import { useTables } from '../../../store/use-tables.ts';
import { kindsOf, rankIn } from '../grouping.ts';
import type { SearchEntry, SearchResult } from './entries.ts';
import { FoundWords } from './found-words.tsx';
import { helpFor, type HelpResults, type HelpCallbacks } from './help.ts';
import { splitWords } from './matching.ts';
import { ResultList, type SearchCursor, type ResultGroup } from './result-list.tsx';
import { search } from './search.ts';

export type SearchState = SearchCursor & { onlyRelated: boolean };

type SearchStepProps = {
  entries: readonly SearchEntry[];
  /** A fault that can hit nothing is not listed. Typing its name still finds it, and its form says why. */
  canHit: (form: ActionForm) => boolean;
  /** The ids of the object that the dialog was opened on and of its related objects, by kind. */
  related: ReadonlyMap<string, string>;
  /** If omitted, the search finds no glossary terms, lessons or event IDs. */
  help?: HelpCallbacks;
  /** If omitted, the search does not offer Connect. */
  connect?: ((vm: VmId) => void) | undefined;
  state: SearchState;
  onState: (state: SearchState) => void;
  onChoose: (result: SearchResult) => void;
};

/** Returns the entries that act on these kinds of object, sorted in the order of `kinds`. */
const relatedTo = (entries: readonly SearchEntry[], kinds: readonly string[]): SearchEntry[] => {
  const rankOf = ({ target }: SearchEntry) => rankIn(kinds, 'form' in target ? kindsOf(target.form) : []);
  return entries.filter((entry) => rankOf(entry) < kinds.length).toSorted((a, b) => rankOf(a) - rankOf(b));
};

const grouped = (entries: readonly SearchEntry[]): ResultGroup[] =>
  [...Map.groupBy(entries, ({ group }) => group)].map(([title, results]) => ({ title, results }));

/** Puts the help results first if the query is a question, and otherwise after the actions and objects. */
const withHelp = (best: readonly SearchResult[], { results, isAsked }: HelpResults): ResultGroup[] => {
  const groups = [
    { title: 'Best matches', results: best },
    { title: 'Help', results },
  ];
  return (isAsked ? groups.toReversed() : groups).filter((group) => group.results.length > 0);
};

export function SearchStep(props: SearchStepProps) {
  const { entries: all, canHit, related, help, connect, state, onState, onChoose } = props;
  // The state from when the dialog opened. With a subscription to the store, results could change just before the user
  // presses Enter.
  const { tables, events } = useOpeningState();
  const nameOf = useNameOf();
  const { query, onlyRelated } = state;
  const on = [...related.values()].at(0);
  const entries = onlyRelated ? relatedTo(all, [...related.keys()]) : all;
  const groups =
    splitWords(query).length === 0
      ? grouped(entries.filter(({ target }) => !('form' in target) || canHit(target.form)))
      : withHelp(
          search({ tables, entries, connect, showsObjects: true }, query),
          help && !onlyRelated ? helpFor(query, events, help) : { results: [], isAsked: false },
        );
  return (
    <>
      <ResultList
        label="Search for an object, a command or a fault"
        advice="Try another word: the name of a virtual machine, host or LUN, an action such as “drain”, a term such as “quorum”, or an event ID."
        groups={groups}
        cursor={state}
        onCursor={(cursor) => onState({ ...state, ...cursor })}
        onChoose={onChoose}
      />
      <FoundWords query={query} />
      {on !== undefined && (
        <label>
          <input
            type="checkbox"
            checked={onlyRelated}
            onChange={(event) => onState({ query, current: null, onlyRelated: event.target.checked })}
          />
          Show only items related to {nameOf(on as AnyId)}
        </label>
      )}
    </>
  );
}

/** An example query that combines an action with a host of this datacenter. */
export function SearchExample() {
  const host = useTables().hosts.values().next().value;
  return host && <p className="search-example">For example: drain {host.name}</p>;
}
