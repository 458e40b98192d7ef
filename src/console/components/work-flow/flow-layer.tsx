/**
 * An overlay for the Map and the stage that draws the wires, piles and moving signs of `view-models/flow`. The service
 * row gives screen readers the same information.
 */
import { memo, useLayoutEffect, useRef } from 'react';
import { wirePathOf, type FlowMarks, type FlowSign } from '../../view-models/flow/marks.ts';
import { useStableValue, usePrefersReducedMotion, useStore } from '../../store/hooks.tsx';
import { simNow } from '../../store/sim-now.ts';
import { SignAnimator } from './motion.ts';
import './flow-layer.css';

/** Above this speed, signs that kept step with the clock would only flicker. */
const FASTEST = 5;
/** While a film plays faster than this, signs keep this speed, whatever its parts do. A dot then travels for 2.5 s. */
const FILM_SPEED = 2;
const CORNER_RADIUS = 6;
const DOT_RADIUS = 2.8;

const Signs = memo(({ signs, speed }: { signs: readonly FlowSign[]; speed: number | undefined }) => {
  const ref = useRef<HTMLDivElement>(null);
  const store = useStore();
  const isReduced = usePrefersReducedMotion();
  useLayoutEffect(() => {
    const motion = new SignAnimator([...ref.current!.querySelectorAll('i')], signs);
    const follow = () => {
      const state = store.getState();
      const { filmSpeed } = state.transport;
      const pace = speed ?? filmSpeed ?? state.transport.speed;
      const isPlaying = state.transport.mode === 'playing';
      const isFilm = isPlaying && speed === undefined && filmSpeed !== undefined;
      if (isReduced || pace === 'max') motion.place(0);
      else if (isFilm && pace > FILM_SPEED) motion.run(performance.now() * FILM_SPEED, FILM_SPEED);
      else if (pace > FASTEST) motion.place(0);
      else if (isPlaying) motion.run(simNow(state, performance.now()), pace);
      else motion.place(state.at);
    };
    follow();
    const unsubscribe = store.subscribe(follow);
    return () => {
      unsubscribe();
      motion.stop();
    };
  }, [store, signs, speed, isReduced]);
  return (
    <div ref={ref} className="flow-signs">
      {signs.map(({ kind, tone }, i) => (
        <i key={i} className={`flow-${kind} flow-${tone}`} />
      ))}
    </div>
  );
});

/** `speed` is the playback speed of a story, whose store has no clock. */
type LayerProps = { marks: FlowMarks; speed?: number | undefined };

export function FlowLayer({ marks, speed }: LayerProps) {
  const wires = useStableValue(marks.wires);
  const signs = useStableValue(marks.signs);
  const piles = useStableValue(marks.piles);
  return (
    <div className="flow-layer" aria-hidden="true">
      <svg className="flow-wires">
        {wires.map(({ points, tone, look, step }, i) => (
          <path
            key={i}
            className={`flow-${tone}`}
            data-look={look}
            data-step={step}
            d={wirePathOf(points, CORNER_RADIUS)}
          />
        ))}
      </svg>
      <Signs signs={signs} speed={speed} />
      <svg className="flow-piles">
        {piles.map(({ of, tone, dots }, place) => (
          <g key={place} className={`flow-${tone}`} data-pile={of}>
            {dots.map(({ x, y }, i) => (
              <circle key={i} cx={x} cy={y} r={DOT_RADIUS} />
            ))}
          </g>
        ))}
      </svg>
    </div>
  );
}
