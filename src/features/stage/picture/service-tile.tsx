import { Bar } from '../../../ui/bar.tsx';
import { Shape } from '../../../explain/picture/shape.tsx';
import type { Tiling } from './room.ts';
import type { Service } from './services.ts';

type TileProps = { service: Service; form: Tiling['form']; isSelected: boolean };

export function ServiceTile({ service: { title, tone, word, left, fraction }, form, isSelected }: TileProps) {
  return (
    <li className="stage-tile" data-tone={tone} data-selected={isSelected || undefined}>
      <p>
        <b>{title}</b> <Shape tone={tone} />
      </p>
      <small className={form === 'line' ? 'ui-visually-hidden' : 'ui-if-room'}>
        <span>{word}</span> <span>{left}</span>
      </small>
      {fraction !== undefined && <Bar fraction={fraction} tone="busy" />}
    </li>
  );
}

/** Virtual machines without their names. A square fills as its machine comes back. */
export function Squares({ services, pitch }: { services: readonly Service[]; pitch: number }) {
  return (
    <div className="stage-squares" style={{ fontSize: `calc(${pitch} * var(--u))` }}>
      {services.map(({ id, tone, fraction }) => (
        <span key={id} data-tone={tone}>
          {fraction === undefined ? <Shape tone={tone} /> : <Bar fraction={fraction} tone="busy" />}
        </span>
      ))}
    </div>
  );
}
