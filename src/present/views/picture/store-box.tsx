/** A backup store: its name, and what it holds or does. */
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { partAttributes } from '../../../console/view-models/picture/part-state.ts';
import { positionStyleOf } from './geometry.ts';
import type { StageStore } from './stores.ts';
import './disasters.css';

export function StoreBox({ store }: { store: StageStore }) {
  const { id, name, rect, icon, state, tone, caption, label, isTall, isRuin } = store;
  return (
    <p
      className="stage-store"
      style={positionStyleOf(rect)}
      role="img"
      aria-label={label}
      data-tone={tone}
      data-tall={isTall || undefined}
      data-cause={isRuin ? 'destroyed' : undefined}
      {...partAttributes({ id, kind: 'store', state })}
    >
      <Icon name={icon} />
      <b translate="no">{name}</b>
      <span>{caption}</span>
    </p>
  );
}
