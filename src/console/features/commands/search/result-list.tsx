/** The search box and its results: arrow keys move, Enter chooses. */
import { useEffect, useId, useRef, type KeyboardEvent } from 'react';
import { EmptyState } from '../../../ui/controls/empty-state.tsx';
import { Icon } from '../../../ui/controls/icons.tsx';
import type { SearchResult } from './entries.ts';
import './search.css';

export type ResultGroup = { title: string; results: readonly SearchResult[] };

/** `current` is the id of the highlighted result; null highlights the first. */
export type SearchCursor = { query: string; current: string | null };
export const INITIAL_CURSOR: SearchCursor = { query: '', current: null };

type ResultListProps = {
  label: string;
  groups: readonly ResultGroup[];
  /** The suggestion shown when nothing matches. */
  advice: string;
  cursor: SearchCursor;
  onCursor: (cursor: SearchCursor) => void;
  onChoose: (result: SearchResult) => void;
};

const PAGE = 8;
const STEPS: Record<string, number | undefined> = {
  ArrowDown: 1,
  ArrowUp: -1,
  PageDown: PAGE,
  PageUp: -PAGE,
};

export function ResultList({
  label,
  groups,
  advice,
  cursor: { query, current },
  onCursor,
  onChoose,
}: ResultListProps) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const all = groups.flatMap(({ results }) => results);
  const at = Math.max(
    0,
    all.findIndex((result) => result.id === current),
  );
  const active = all.at(at);
  const activeId = active && `${id}-${active.id}`;

  useEffect(() => input.current?.focus(), []);
  useEffect(() => {
    if (activeId) document.getElementById(activeId)?.scrollIntoView?.({ block: 'nearest' });
  }, [activeId, query]);

  const onKey = (event: KeyboardEvent) => {
    const step = STEPS[event.key];
    if ((step === undefined && event.key !== 'Enter') || event.nativeEvent.isComposing) return;
    event.preventDefault();
    if (step === undefined) return active && onChoose(active);
    const next = Math.abs(step) === 1 ? (at + step + all.length) % all.length : at + step;
    const result = all.at(Math.min(all.length - 1, Math.max(0, next)));
    if (result) onCursor({ query, current: result.id });
  };
  const clear = () => {
    onCursor(INITIAL_CURSOR);
    input.current?.focus();
  };
  return (
    <>
      <div className="search-box">
        <Icon name="search" />
        <input
          ref={input}
          type="text"
          role="combobox"
          aria-label={label}
          placeholder={label}
          aria-expanded={active !== undefined}
          aria-autocomplete="list"
          aria-controls={active && id}
          aria-activedescendant={activeId}
          autoComplete="off"
          spellCheck={false}
          maxLength={200}
          value={query}
          onChange={(event) => onCursor({ query: event.target.value, current: null })}
          onKeyDown={onKey}
        />
      </div>
      {active ? (
        <div id={id} className="search-results" role="listbox" aria-label={label} tabIndex={-1}>
          {groups.map(({ title, results }) => (
            <div key={title} role="group" aria-label={title}>
              <div className="search-group" aria-hidden="true">
                {title}
              </div>
              {results.map((result) => (
                <Option
                  key={result.id}
                  id={`${id}-${result.id}`}
                  result={result}
                  selected={result === active}
                  onChoose={() => onChoose(result)}
                />
              ))}
            </div>
          ))}
        </div>
      ) : (
        <div className="search-results" role="status">
          <EmptyState
            icon="search"
            title={query === '' ? 'Nothing to choose from' : `Nothing matches “${query.trim()}”`}
            action={query === '' ? undefined : { label: 'Clear search', run: clear }}
          >
            {advice}
          </EmptyState>
        </div>
      )}
    </>
  );
}

type OptionProps = { id: string; result: SearchResult; selected: boolean; onChoose: () => void };

/** Keys are handled by the search box, which marks this option as active. */
function Option({ id, result: { icon, title, summary, note, target }, selected, onChoose }: OptionProps) {
  return (
    <div
      id={id}
      role="option"
      tabIndex={-1}
      aria-selected={selected}
      aria-disabled={'action' in target && target.action.disabled !== undefined}
      className={selected ? 'search-result ui-selected' : 'search-result'}
      data-icon={icon}
      onClick={onChoose}
      onKeyDown={(event) => event.key === 'Enter' && onChoose()}
    >
      <Icon name={icon} />
      <span className="search-text">
        <strong>{title}</strong> {summary !== '' && <span className="search-summary">{summary}</span>}
      </span>
      <span className="search-note">{note}</span>
    </div>
  );
}
