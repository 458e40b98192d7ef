import { Icon } from './icons.tsx';
import { useShownFirst } from '../input/use-shown-first.ts';
import { LONGEST_FILTER } from '../layout/view-props.ts';

type SearchBoxProps = { value: string; onChange: (text: string) => void; label?: string };

export function SearchBox({ value, onChange, label = 'Filter' }: SearchBoxProps) {
  const [text, type] = useShownFirst(value, onChange);
  return (
    <span className="ui-filter">
      <Icon name="search" />
      <input
        className="ui-search"
        type="search"
        aria-label={label}
        placeholder={label}
        value={text}
        maxLength={LONGEST_FILTER}
        spellCheck={false}
        onChange={(event) => type(event.target.value)}
      />
    </span>
  );
}
