/** The bars of both sides on one scale, with their figures. They are also the time slider. */
import { Fragment, type CSSProperties, type PointerEvent } from 'react';
import { useStore } from 'zustand';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { SIDES, type ComparedBar, type Pair } from '../../../simulation/domain/replay/comparison.ts';
import { isRealGap, NOISE, savedMsOf } from '../../../simulation/domain/replay/real-gap.ts';
import type { SimSpan } from '../../../simulation/domain/services/intervals.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import type { Player } from '../../store/compare/comparison-player.ts';
import { useWidth } from '../../ui/layout/use-width.ts';
import { addingUp } from '../../view-models/outages/outage-phases.ts';
import type { ComparisonResult } from './both-sides.tsx';
import { PlayControls, TimeSlider } from './shared-clock.tsx';
import { timeScaleOf, type TimeScale } from './time-scale.ts';
import '../../components/ending-parts.css';

type Scale = TimeScale & { width: number };

const placed = ({ placeOf }: TimeScale, { from, to }: SimSpan): CSSProperties => ({
  left: `${100 * placeOf(from)}%`,
  width: `${100 * (placeOf(to) - placeOf(from))}%`,
});

/** The width of a letter in pixels, with room for a wide font. */
const LETTER = { figure: 8.5, label: 7 };

/** Returns the first of the texts that its span has room for. The others are only in the tip. */
const fitting = (texts: string[], { placeOf, width }: Scale, { from, to }: SimSpan, letter = LETTER.figure) =>
  texts.find(({ length }) => (placeOf(to) - placeOf(from)) * width >= (length + 1) * letter);

/** Without `isLabeled`, the labels are only read aloud, and shown in the tip. */
function Parts({ bar, scale, isLabeled }: { bar: ComparedBar; scale: Scale; isLabeled: boolean }) {
  const shown = addingUp(
    bar.parts.map(({ label, from, to }) => ({ label, ms: to - from })),
    false,
  );
  return bar.parts.map((part, i) => {
    const isOpen = bar.isOpen && i === bar.parts.length - 1;
    const length = isOpen ? '' : shown[i].length!;
    return (
      <p
        key={part.from}
        className={`ending-${part.kind}`}
        style={placed(scale, part)}
        title={`${part.label} ${length}`}
      >
        <span className={isLabeled ? 'versus-label' : 'ui-visually-hidden'}>
          {!isOpen && (isLabeled ? fitting([part.label], scale, part, LETTER.label) : part.label)}
        </span>{' '}
        <b>{fitting([length || part.label], scale, part)}</b>
      </p>
    );
  });
}

function Cursor({ player, scale }: { player: Player; scale: TimeScale }) {
  const at = useStore(player.clock, (state) => state.at);
  return <i className="versus-cursor" style={{ left: `${100 * scale.placeOf(at)}%` }} />;
}

export function Bars({ comparison, player, names }: ComparisonResult & { names: Pair<string> }) {
  const { left, right, measure, currency, from, until, differsFrom } = comparison;
  const [width, track] = useWidth(900);
  const scale = { ...timeScaleOf({ from, to: until }, [...left.bar.parts, ...right.bar.parts]), width };
  const playing = { player, againFrom: differsFrom ?? from, isPair: true };
  const savedMs = savedMsOf(comparison);
  const [shorter, longer] = savedMs > 0 ? [right.bar, left.bar] : [left.bar, right.bar];
  const gain = {
    from: shorter.parts.at(-1)?.to ?? longer.parts.at(0)?.from ?? 0,
    to: longer.parts.at(-1)?.to ?? 0,
  };
  // Where a wait has pauses, the distance between the ends of the bars is not the difference.
  const hasGain = savedMs !== 0 && !isRealGap(gain.to - gain.from, Math.abs(savedMs), NOISE.ms);
  const isRightLonger = !right.bar.isOpen && right.bar.ms > left.bar.ms + NOISE.ms;
  const labeled = left.bar.isOpen || isRightLonger ? 'right' : 'left';
  const seek = ({ currentTarget, clientX }: PointerEvent) => {
    const { x, width } = currentTarget.getBoundingClientRect();
    player.goTo(scale.instantOf((clientX - x) / width));
  };
  const grab = (event: PointerEvent) => {
    event.preventDefault();
    event.currentTarget.setPointerCapture(event.pointerId);
    event.currentTarget.querySelector('input')!.focus({ focusVisible: false } as FocusOptions);
    seek(event);
  };
  return (
    <div className="versus-bars" role="group" aria-label="Shared clock">
      <PlayControls {...playing} />
      <small className="versus-time">{measure === 'wait' ? 'People wait' : 'Longest downtime'}</small>
      {left.cost !== null && <small className="versus-cost">Cost</small>}
      {SIDES.map((side) => {
        const { bar, cost } = comparison[side];
        return (
          <Fragment key={side}>
            <b className={`versus-${side}`} data-may-cut>
              {names[side]}
            </b>
            <strong className={`versus-${side} versus-time`}>
              {bar.isOpen ? 'Not over' : bar.ms === 0 ? 'None' : formatDuration(bar.ms)}
            </strong>
            {cost !== null && (
              <strong className={`versus-${side} versus-cost`}>{amountText(cost, currency)}</strong>
            )}
          </Fragment>
        );
      })}
      <div
        ref={track}
        className="versus-track"
        onPointerDown={grab}
        onPointerMove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && seek(event)}
      >
        {SIDES.map((side) => (
          <div key={side} className="versus-bar">
            <Parts bar={comparison[side].bar} scale={scale} isLabeled={side === labeled} />
            {hasGain && comparison[side].bar === shorter && (
              <div className="versus-gain" style={placed(scale, gain)}>
                {fitting([`${formatDuration(Math.abs(savedMs))} less`], scale, gain)}
              </div>
            )}
          </div>
        ))}
        <Cursor player={player} scale={scale} />
        <TimeSlider {...playing} />
      </div>
    </div>
  );
}
