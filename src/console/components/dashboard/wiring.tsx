/**
 * A diagram of items in columns, with wires between neighboring columns. In the single-column layout it runs from top
 * to bottom.
 */
import { Fragment, type CSSProperties, type ReactNode } from 'react';
import type { Wire, WiredItem } from '../../view-models/dashboard/wires.ts';
import { Icon, type IconName } from '../../ui/controls/icons.tsx';
import './wiring.css';

type WiringProps = {
  columns: readonly (readonly ReactNode[])[];
  /** One list of wires for each gap between two columns. */
  wires: readonly (readonly Wire[])[];
  /** A box around the column at index `from` and all later ones. */
  casing?: { from: number; title: ReactNode; isFailed: boolean };
};

const ORDER: Wire['look'][] = ['idle', 'lost', 'stub', 'used'];

const pathOf = ({ from, to, look, shift = 0, turnsBack }: Wire, counts: readonly number[]): string => {
  const start = (100 * (from + 0.5)) / counts[0] + 4 * shift;
  const end = (100 * (to + 0.5)) / counts[turnsBack ? 0 : 1] + 4 * shift;
  if (look === 'stub') return `M0 ${start}h35`;
  return turnsBack
    ? `M0 ${start}C40 ${start} 40 ${end} 0 ${end}`
    : `M0 ${start}C50 ${start} 50 ${end} 100 ${end}`;
};

export function Wiring({ columns, wires, casing }: WiringProps) {
  const tracks = columns.map(() => 'minmax(0, max-content)').join(' minmax(var(--wire), 1fr) ');
  const at = (track: number) => ({ '--place': track }) as CSSProperties;
  return (
    <div className="wiring" style={{ '--tracks': tracks } as CSSProperties}>
      {casing && (
        <div
          className="wiring-casing"
          data-failed={casing.isFailed || undefined}
          style={at(2 * casing.from + 1)}
        >
          <span>{casing.title}</span>
        </div>
      )}
      {columns.map((things, i) => (
        <Fragment key={i}>
          <div className="wiring-column" style={at(2 * i + 1)}>
            {things}
          </div>
          {i + 1 < columns.length && (
            <svg
              className="wiring-gap"
              style={at(2 * i + 2)}
              viewBox="0 0 100 100"
              preserveAspectRatio="none"
              aria-hidden="true"
            >
              {wires[i]
                .toSorted((a, b) => ORDER.indexOf(a.look) - ORDER.indexOf(b.look))
                .map((wire, n) => (
                  <path
                    key={n}
                    className={`wire-${wire.look}`}
                    d={pathOf(wire, [things.length, columns[i + 1].length])}
                  />
                ))}
            </svg>
          )}
        </Fragment>
      ))}
    </div>
  );
}

type ChipProps = { thing: WiredItem; icon?: IconName; onOpen?: () => void };

/** One item of a wiring diagram. With `onOpen` it is a button. */
export function WiredChip({ thing: { name, word, tone }, icon, onOpen }: ChipProps) {
  const shape = tone === 'error' || tone === 'warning' ? tone : icon;
  const common = { className: 'wired', 'data-tone': tone, title: word ? `${name}: ${word}` : name };
  const face = (
    <>
      {shape && <Icon name={shape} size={14} />}
      <span>
        <span translate="no" data-may-cut>
          {name}
        </span>{' '}
        {word && <small data-may-cut>{word}</small>}
      </span>
    </>
  );
  return onOpen ? (
    <button type="button" {...common} onClick={onOpen}>
      {face}
    </button>
  ) : (
    <span {...common}>{face}</span>
  );
}
