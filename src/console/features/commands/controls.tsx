/** The input controls of a form, one for each `FieldShape`. */
import { useState } from 'react';
import type { FieldShape, FormField } from '../../api-hooks/form-fields.ts';
import { Button } from '../../ui/controls/button.tsx';
import { acceptOf } from '../../ui/input/file-kinds.ts';
import type { RefusedValues } from './choices.ts';
import { NONE, defaultText, type FormValue } from './start-values.ts';
import { useOptions, type ObjectOption } from './use-options.ts';

/** The label of a control, and its attributes for screen readers. */
type Named = {
  label: string;
  aria: Aria;
};

type Aria = {
  id: string;
  'aria-describedby': string | undefined;
  'aria-invalid': boolean;
  'aria-required': boolean;
};

type ControlProps<V> = {
  named: Named;
  /** The text shown while nothing is selected; null if there is always a selection. */
  empty: string | null;
  /** The label of the option for an empty value; null if the value cannot be empty. */
  none: string | null;
  refused: RefusedValues;
  /** A list of more objects than this gets a search box. */
  searchAbove?: number | undefined;
  value: V;
  onChange: (value: V) => void;
};

type AnyControlProps = ControlProps<FormValue> & { shape: FieldShape };

export const CHOOSE = 'Choose…';

export function Control({ shape, value, ...rest }: AnyControlProps) {
  const several = typeof value === 'string' ? [] : value;
  if (shape.is === 'list') return <ListControl {...rest} of={shape.of} value={several} />;
  if (shape.is === 'parts') return <PartsControl {...rest} parts={shape.parts} value={several} />;
  return <OneControl {...rest} shape={shape} value={typeof value === 'string' ? value : ''} />;
}

/** The selected value stays listed even if it is refused. The form then says why. */
const offered = (all: readonly ObjectOption[], { refused, value }: ControlProps<string>): ObjectOption[] => {
  const withheld = new Set(refused(0));
  return all.filter(({ id }) => id === value || !withheld.has(id));
};

function OneControl({ shape, ...props }: ControlProps<string> & { shape: FieldShape }) {
  switch (shape.is) {
    case 'id':
      return <IdControl {...props} of={shape.of} />;
    case 'choice': {
      const { values, words } = shape;
      const options = values.map((value) => ({ id: String(value), label: words[value] ?? String(value) }));
      return <SelectControl {...props} options={offered(options, props)} />;
    }
    case 'flag':
      return <FlagControl {...props} />;
    case 'json':
      return <JsonControl {...props} />;
    default:
      return <TextControl {...props} shape={shape} />;
  }
}

/**
 * Returns the last known label of a selected value that is no longer among the options, such as a deleted object;
 * otherwise null.
 */
const useLostLabel = (options: readonly ObjectOption[], value: string): string | null => {
  const found = options.find(({ id }) => id === value)?.label;
  const [last, keep] = useState({ value, label: value });
  if (found !== undefined && (last.value !== value || last.label !== found)) keep({ value, label: found });
  if (found !== undefined || value === '' || value === NONE) return null;
  return last.value === value ? last.label : value;
};

function SelectControl(props: ControlProps<string> & { options: readonly ObjectOption[] }) {
  const { named, empty, none, value, onChange, options } = props;
  const lost = useLostLabel(options, value);
  return (
    <select {...named.aria} value={value} onChange={(event) => onChange(event.target.value)}>
      {(empty !== null || value === '') && <option value="">{empty ?? CHOOSE}</option>}
      {none !== null && <option value={NONE}>{none}</option>}
      {/* Without this option, the browser would show another one as selected. */}
      {lost !== null && <option value={value}>{lost} (no longer available)</option>}
      {options.map(({ id, label }) => (
        <option key={id} value={id}>
          {label}
        </option>
      ))}
    </select>
  );
}

const SEARCH_THRESHOLD = 60;
/** The entries that a list with a search box renders. */
const MAX_OPTIONS = 200;

const matches = ({ label }: ObjectOption, text: string) => label.toLowerCase().includes(text.toLowerCase());

function IdControl({ of, searchAbove = SEARCH_THRESHOLD, ...props }: ControlProps<string> & { of: string }) {
  const options = offered(useOptions(of), props);
  const [query, setQuery] = useState('');
  if (options.length <= searchAbove) return <SelectControl {...props} options={options} />;
  const found = options.filter((it) => it.id === props.value || matches(it, query));
  const narrow = (text: string) => {
    setQuery(text);
    // A selection that does not match would hide that anything was found.
    const fitting = options.filter((it) => matches(it, text));
    const isStale = props.value !== '' && !fitting.some(({ id }) => id === props.value);
    if (isStale && fitting.length > 0) props.onChange(fitting[0].id);
  };
  return (
    <span className="orders-many" role="group">
      <input
        type="search"
        placeholder="Search"
        aria-label={`Search: ${props.named.label}`}
        value={query}
        spellCheck={false}
        onChange={(event) => narrow(event.target.value)}
      />
      <SelectControl
        {...props}
        options={found.filter(({ id }, at) => at < MAX_OPTIONS || id === props.value)}
      />
    </span>
  );
}

function FlagControl({ named, empty, value, onChange }: ControlProps<string>) {
  if (empty !== null && empty !== CHOOSE)
    return (
      <select {...named.aria} value={value} onChange={(event) => onChange(event.target.value)}>
        <option value="">{empty}</option>
        <option value="true">Yes</option>
        <option value="false">No</option>
      </select>
    );
  return (
    <input
      {...named.aria}
      aria-required={undefined}
      type="checkbox"
      checked={value === 'true'}
      onChange={(event) => onChange(String(event.target.checked))}
    />
  );
}

function TextControl({ named, shape, value, onChange }: ControlProps<string> & { shape: FieldShape }) {
  const isAmount = shape.is === 'number' && shape.unit !== 'duration' && shape.unit !== 'time';
  const unit = isAmount ? shape.unit : null;
  return (
    <span className="orders-amount">
      <input
        {...named.aria}
        type="text"
        className={shape.is === 'number' ? 'orders-number' : undefined}
        inputMode={isAmount ? 'numeric' : 'text'}
        maxLength={shape.is === 'text' ? (shape.longest ?? undefined) : undefined}
        autoComplete="off"
        spellCheck={false}
        value={value}
        onChange={(event) => onChange(event.target.value)}
      />
      {unit !== null && <span aria-hidden="true">{unit}</span>}
    </span>
  );
}

/** A control for JSON that is typed, pasted or loaded from a file. */
function JsonControl({ named, value, onChange }: ControlProps<string>) {
  return (
    <span className="orders-json">
      <textarea
        {...named.aria}
        rows={6}
        spellCheck={false}
        value={value}
        onChange={(event) => onChange(event.target.value)}
      />
      <input
        type="file"
        accept={acceptOf('.json,application/json')}
        aria-label={`${named.label} from a file`}
        onChange={(event) => {
          const file = event.target.files?.[0];
          if (file) void file.text().then(onChange);
        }}
      />
    </span>
  );
}

type MultiValueProps = ControlProps<readonly string[]>;

const put = (value: readonly string[], at: number, text: string): string[] =>
  value.map((old, i) => (i === at ? text : old));

function ListControl({ named, of, none, refused, value, onChange }: MultiValueProps & { of: FieldShape }) {
  const without = (at: number) => onChange(value.filter((_, i) => i !== at));
  return (
    <span className="orders-list" role="group" aria-label={named.label}>
      {value.length === 0 && <span className="orders-hint">{none ?? 'None'}</span>}
      {value.map((text, at) => {
        const label = `${named.label} ${at + 1}`;
        const id = `${named.aria.id}-${at}`;
        return (
          // Entries have no identity other than their position.
          // oxlint-disable-next-line react/no-array-index-key
          <span key={at} className="orders-entry">
            <label className="ui-visually-hidden" htmlFor={id}>
              {label}
            </label>
            <OneControl
              shape={of}
              empty={CHOOSE}
              none={null}
              refused={() => [...refused(at), ...(of.is === 'id' ? value : [])]}
              value={text}
              onChange={(next) => onChange(put(value, at, next))}
              named={{ label, aria: { ...named.aria, id } }}
            />
            <Button aria-label={`Remove ${label}`} onClick={() => without(at)}>
              Remove
            </Button>
          </span>
        );
      })}
      <Button aria-label={`Add to ${named.label}`} onClick={() => onChange([...value, ''])}>
        Add
      </Button>
    </span>
  );
}

/** A control for a group of values that are set either all together or not at all. */
function PartsControl({
  named,
  parts,
  none,
  value,
  onChange,
}: MultiValueProps & { parts: readonly FormField[] }) {
  const { id } = named.aria;
  return (
    <span className="orders-parts">
      <select
        {...named.aria}
        value={value.length === 0 ? NONE : ''}
        onChange={(event) => onChange(event.target.value === NONE ? [] : parts.map(defaultText))}
      >
        <option value={NONE}>{none ?? 'None'}</option>
        <option value="">Use these values</option>
      </select>
      {value.length > 0 &&
        parts.map(({ label, shape }, at) => (
          <span key={label} className="orders-part">
            <label htmlFor={`${id}-${at}`}>{label}</label>
            <OneControl
              shape={shape}
              empty={CHOOSE}
              none={null}
              refused={() => []}
              value={value[at] ?? ''}
              onChange={(next) => onChange(put(value, at, next))}
              named={{ label, aria: { ...named.aria, id: `${id}-${at}` } }}
            />
          </span>
        ))}
    </span>
  );
}
