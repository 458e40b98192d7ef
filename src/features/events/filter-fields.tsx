import { LONGEST_FILTER } from '../../ui/layout/view-props.ts';
import { CHOICES, type EventFilters } from './event-filters.ts';

type FilterFieldsProps = { filters: EventFilters; onChange: (change: Partial<EventFilters>) => void };

/** The filters of the list of all events, as in Event Viewer. */
export function FilterFields({ filters, onChange }: FilterFieldsProps) {
  return (
    <>
      {(Object.keys(CHOICES) as (keyof typeof CHOICES)[]).map((of) => (
        <select
          key={of}
          aria-label={CHOICES[of].label}

          value={filters[of]}
          onChange={(event) => onChange({ [of]: event.target.value })}
        >
          {CHOICES[of].choices.map((choice) => (
            <option key={choice.value} value={choice.value}>
              {choice.text}
            </option>
          ))}
        </select>
      ))}
      <input
        type="search"
        className="events-name"
        aria-label="Object name"
        placeholder="Object name"
        spellCheck={false}
        value={filters.name}
        maxLength={LONGEST_FILTER}
        onChange={(event) => onChange({ name: event.target.value })}
      />
    </>
  );
}
