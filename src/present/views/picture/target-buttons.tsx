/**
 * Transparent buttons on top of the picture. They form one list, so that a machine keeps the focus when it moves to
 * another host.
 */
import { useState, type KeyboardEvent } from 'react';
import type { OpenCard } from '../../../console/components/picture/card-view.tsx';
import { nextButton } from '../../../console/view-models/picture/spatial.ts';
import { positionStyleOf } from './geometry.ts';
import type { StageView } from './panel.ts';
import type { ClickTarget } from './targets.ts';

/** `button` distinguishes the buttons of an object that is drawn twice, such as a switch that two clusters share. */
export type PickedTarget = Pick<ClickTarget, 'id' | 'kind'> & Pick<OpenCard, 'at'> & { button: string };

type ButtonsProps = {
  targets: readonly ClickTarget[];
  view: StageView;
  onPick: (picked: PickedTarget) => void;
};

const walk = (event: KeyboardEvent) => {
  if (event.ctrlKey || event.altKey || event.metaKey) return;
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  const next = nextButton(buttons, event.target as HTMLElement, event.key);
  if (next !== undefined) event.preventDefault();
  next?.focus();
};

export function TargetButtons({ targets, view: { isLive, selected }, onPick }: ButtonsProps) {
  const [focused, setFocused] = useState<string | null>(null);
  const all = [...Map.groupBy(targets, ({ id }) => id).values()].flatMap((places) =>
    places.map((target, i) => ({ ...target, button: i === 0 ? target.id : `${target.id} ${i}` })),
  );
  const stop =
    all.find(({ button }) => button === (focused ?? selected)) ?? all.find(({ kind }) => kind === 'host');
  return (
    <div
      className="stage-targets"
      role="toolbar"
      aria-label="Parts of the datacenter"
      tabIndex={-1}
      onKeyDown={walk}
    >
      {all.map(({ id, kind, label, rect, area, button }) => (
        <button
          key={button}
          type="button"
          style={positionStyleOf(rect)}
          data-id={button}
          // In a story, the arrow keys step through the beats, so Tab has to reach every host.
          tabIndex={!isLive || button === stop?.button ? 0 : -1}
          aria-label={label}
          aria-pressed={id === selected}
          onFocus={() => setFocused(button)}
          onClick={({ detail, clientX: x, clientY: y }) =>
            onPick({ id, kind, button, at: detail > 0 && area && kind !== 'host' ? { x, y } : null })
          }
        >
          <span style={positionStyleOf(area ?? rect, rect)} />
        </button>
      ))}
    </div>
  );
}
