import { Icon } from './icons.tsx';
import { LONGEST_FILTER } from './view-props.ts';

type SearchBoxProps = { value: string; onChange: (text: string) => void; label?: string };

export function SearchBox({ value, onChange, label = 'Filter' }: SearchBoxProps) {
  return (
    <span className="ui-filter">
      <Icon name="search" />
      <input
        className="ui-search"
        type="search"
        aria-label={label}
        placeholder={label}
        value={value}
        maxLength={LONGEST_FILTER}
        spellCheck={false}
        onChange={(event) => onChange(event.target.value)}
      />
    </span>
  );
}
