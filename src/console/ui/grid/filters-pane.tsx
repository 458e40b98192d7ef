/** The filters pane, as in Virtual Machine Manager: the values of each group, with the number of their rows. */
import { useRef, useState } from 'react';
import { formatCount } from '../../../lib/format/format.ts';
import { LinkButton } from '../controls/link-button.tsx';
import {
  foldedValues,
  isAnyChecked,
  passing,
  toggled,
  filterValuesIn,
  type CheckedFilters,
  type FilterGroup,
  type FilterValue,
} from './filters.ts';
import './filters-pane.css';

type FiltersPaneProps<Row> = {
  groups: readonly FilterGroup<Row>[];
  rows: readonly Row[];
  passesText: (row: Row) => boolean;
  checked: CheckedFilters;
  onChange: (checked: CheckedFilters) => void;
};

export function FiltersPane<Row>({ groups, rows, passesText, checked, onChange }: FiltersPaneProps<Row>) {
  const pane = useRef<HTMLElement>(null);
  // The button disappears, so the focus must move on.
  const clear = () => {
    onChange({});
    pane.current?.querySelector('input')?.focus();
  };
  return (
    <section className="ui-filters" aria-label="Filters" ref={pane}>
      <header>
        <h2>Filters</h2>
        {isAnyChecked(checked) && (
          <LinkButton label="Clear the filters" onClick={clear}>
            Clear
          </LinkButton>
        )}
      </header>
      {groups.map((group) => {
        const passesGroups = passing(groups, { ...checked, [group.title]: [] });
        return (
          <Group
            key={group.title}
            title={group.title}
            isPair={group.isPair}
            values={filterValuesIn(group, rows, checked, (row) => passesGroups(row) && passesText(row))}
            onToggle={(value) => onChange(toggled(checked, group.title, value))}
          />
        );
      })}
    </section>
  );
}

type GroupProps = {
  title: string;
  isPair: boolean | undefined;
  values: readonly FilterValue[];
  onToggle: (value: string) => void;
};

/** A value without rows can be checked too, to watch for the rows that get it. */
function Group({ title, isPair, values, onToggle }: GroupProps) {
  const [isUnfolded, setUnfolded] = useState(false);
  const [focused, setFocused] = useState<string | null>(null);
  const folded = foldedValues(values, focused);
  const more = values.length - folded.length;
  const toggle = isUnfolded ? 'Fewer' : `${more} more`;
  return (
    <div role="group" aria-label={title} className={isPair ? 'ui-filters-pair' : undefined}>
      <div className="ui-filters-title">
        <span>{title}</span>
        {more > 0 && (
          <LinkButton label={`${title}: ${toggle}`} onClick={() => setUnfolded(!isUnfolded)}>
            {toggle}
          </LinkButton>
        )}
      </div>
      {(isUnfolded ? values : folded).map(({ value, count, isChecked }) => (
        <label key={value} className={count === 0 ? 'ui-quiet' : undefined}>
          <input
            type="checkbox"
            checked={isChecked}
            onChange={() => onToggle(value)}
            onFocus={() => setFocused(value)}
            onBlur={() => setFocused(null)}
          />
          <span>{value}</span> <small>{formatCount(count)}</small>
        </label>
      ))}
    </div>
  );
}
