/** What all comparisons show: the verdict, the two bars, the two pictures, and the machines that differ. */
import { useState, type ReactNode } from 'react';
import { Band } from '../../components/headline-band.tsx';
import { SIDES, type Comparison, type Pair } from '../../../simulation/domain/replay/comparison.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { useClockText } from '../../store/clock.ts';
import type { Player } from '../../store/compare/comparison-player.ts';
import { DatacenterProvider } from '../../store/hooks.tsx';
import type { useWhatIf } from '../../store/compare/use-what-if.ts';
import { Button } from '../../ui/controls/button.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { Icon } from '../../ui/controls/icons.tsx';
import { ProgressBar } from '../../ui/controls/progress-bar.tsx';
import { Bars } from './bars.tsx';
import { Differences } from './differences.tsx';
import { comparisonCaveatsOf, resultSentence } from './result-text.ts';
import { ComparedSide } from './side.tsx';
import './versus.css';

const COMPARING = {
  running: 'Running both sides…',
  progress: 'Comparison progress',
  failed: 'The comparison failed',
};

type PendingProps = { state: ReturnType<typeof useWhatIf>; words?: typeof COMPARING };

export function Pending({ state, words = COMPARING }: PendingProps) {
  if ('progress' in state)
    return (
      <EmptyState icon="clock" title={words.running}>
        <div aria-live="off">
          <ProgressBar fraction={state.progress} label={words.progress} />
        </div>
      </EmptyState>
    );
  return (
    'error' in state && (
      <EmptyState icon="error" title={words.failed} action={{ label: 'Try again', run: state.retry }}>
        {state.error.message}
      </EmptyState>
    )
  );
}

const TONES = { better: 'good', worse: 'error', mixed: 'warning', same: 'info' } as const;

export type ComparisonResult = { comparison: Comparison; player: Player };

type BothSidesProps = {
  /** Null while `otherwise` is shown. */
  result: ComparisonResult | null;
  otherwise: ReactNode;
  /** The first line of the band until there is a verdict, and its second line. */
  title: string;
  detail: string;
  names: Pair<string>;
  /** Starts the sentence about the machines: "With one more node". */
  opening: string;
  map: ReactNode;
  close: { label: string; run: () => void };
  /** The foot of the dialog. */
  children: ReactNode;
};

export function BothSides(props: BothSidesProps) {
  const { result, otherwise, title, detail, names, opening, map, close, children } = props;
  const clock = useClockText();
  const [isUnfolded, unfold] = useState(false);
  const [shown, show] = useState<keyof Pair<unknown>>('right');
  const comparison = result?.comparison;
  const headline = comparison
    ? { tone: TONES[comparison.verdict.outcome], sentence: comparison.verdict.sentence, detail }
    : { tone: 'info' as const, sentence: title, detail };
  return (
    <div className="compare versus">
      <div className="versus-head">
        <div role="status" aria-label="Result">
          <Band headline={headline} />
        </div>
        <Button onClick={close.run}>{close.label}</Button>
      </div>
      {result ? (
        <>
          <Bars {...result} names={names} />
          <div className="versus-switch" role="group" aria-label="Picture">
            {SIDES.map((side) => (
              <Button key={side} aria-pressed={side === shown} onClick={() => show(side)}>
                {names[side]}
              </Button>
            ))}
          </div>
          <div className="compare-sides" data-shown={shown}>
            {SIDES.map((side) => (
              <DatacenterProvider key={side} store={result.player.stores[side]}>
                <ComparedSide side={side} name={names[side]} map={map} />
              </DatacenterProvider>
            ))}
          </div>
        </>
      ) : (
        <div role="status" className="compare-no-result">
          {otherwise}
        </div>
      )}
      <div className="versus-foot">
        {children}
        {comparison && (
          <button
            type="button"
            className="versus-fold"
            aria-expanded={isUnfolded}
            onClick={() => unfold(!isUnfolded)}
          >
            <Icon name={isUnfolded ? 'chevron-down' : 'chevron-right'} />
            {formatQuantity(comparison.differences.length, 'machine differs', 'machines differ')}
          </button>
        )}
      </div>
      {comparison && isUnfolded && (
        <Differences
          comparison={comparison}
          sentences={[
            resultSentence(comparison, opening),
            ...comparisonCaveatsOf(comparison, names, clock),
          ].join(' ')}
          goTo={result.player.goTo}
        />
      )}
    </div>
  );
}
