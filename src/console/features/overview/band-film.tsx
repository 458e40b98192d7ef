/** The film in the band: its scenes fill the lower edge while it plays, and its cost stands at the right when it has ended. */
import { useStore as useValue } from 'zustand';
import { usePlaybackControl } from '../../api-hooks/commands.ts';
import { useFilm } from '../../api-hooks/film.ts';
import { useBusinessImpact } from '../../api-hooks/impact.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { useDatacenter, useNow } from '../../store/hooks.tsx';
import { film as filmState } from '../../store/window/film.ts';
import { Button } from '../../ui/controls/button.tsx';
import { useIsColumn } from '../../ui/layout/column.ts';
import type { Headline } from '../../view-models/headline/headline.ts';
import { focusSentence } from './overview-band.tsx';
import './band-film.css';

function Edge() {
  const [film, now] = [useFilm(), useNow()];
  const end = film?.ending?.at ?? film?.to ?? 0;
  if (!film || now >= end) return null;
  const share = (ms: number) => `${((100 * Math.max(0, ms)) / (end - film.from)).toFixed(2)}%`;
  return (
    <svg className="film-edge" aria-hidden>
      <rect className="film-ahead" width="100%" height="100%" />
      <rect width={share(now - film.from)} height="100%" />
      {film.scenes.map(
        ({ to }) =>
          to < end && (
            <rect key={to} className="film-cut" x={share(to - film.from)} width={2} height="100%" />
          ),
      )}
    </svg>
  );
}

/** The bar lies over the figures, and so over their cost. */
function Cost({ cost }: { cost: number | null }) {
  const impact = useBusinessImpact();
  // On a phone, the label would take a line from the sentences.
  const labelClass = useIsColumn() ? 'ui-visually-hidden' : undefined;
  if (!impact) return null;
  const isMinimum = Boolean(cost) && impact.incident?.isComplete === false;
  const bound = impact.incident?.to === null ? ' so far' : isMinimum ? ', at least' : '';
  return (
    <a className="film-cost" href="#/cost">
      <b>{cost === null ? 'No price' : amountText(cost, impact.currency)}</b>{' '}
      <span className={labelClass}>Downtime cost{bound}</span>
    </a>
  );
}

/** A film never starts a paused clock, and Undo pauses it. A phone has the clock's own button in sight. */
function StartClock() {
  const isWaiting = useValue(filmState, ({ mode }) => mode === 'own');
  const isPaused = useDatacenter(({ transport }) => transport.mode === 'paused');
  const { mutate } = usePlaybackControl();
  const start = () => {
    focusSentence();
    mutate({ kind: 'play' });
  };
  return (
    !useIsColumn() &&
    isWaiting &&
    isPaused && (
      <Button icon="play" data-start-clock onClick={start}>
        Start the clock
      </Button>
    )
  );
}

export function BandFilm({ ending }: Pick<Headline, 'ending'>) {
  return ending ? (
    <Cost cost={ending.cost} />
  ) : (
    <>
      <StartClock />
      <Edge />
    </>
  );
}
