/** The result of an analysis, on screen and on paper: first the sentence, then the weak points, then every failure. */
import { useEffect, useRef, type ReactNode } from 'react';
import { sentences } from '../../domain/diagnosis/wording.ts';
import type { Analysis } from '../../domain/weak-points/analysis.ts';
import { doublesText, headlineOf, restOfHeadline } from '../../domain/weak-points/headline.ts';
import { verdictsOf, verdictsSummary } from '../../domain/weak-points/verdicts.ts';
import { useClockText } from '../../store/clock.ts';
import { Applied, type Applying } from './applying.tsx';
import { DoubleFailures } from './double-failures.tsx';
import { OtherWeaknesses, Questions, Verdicts } from './imported.tsx';
import { SingleFailures } from './single-failures.tsx';
import { WeakPointList, type Watch } from './weak-point-list.tsx';
import '../../ui/print.css';

type SheetProps = {
  name: string;
  analysis: Analysis;
  isRunning: boolean;
  watch: Watch;
  status: ReactNode;
  applying: Applying;
};

export function Sheet({ name, analysis, isRunning, watch, status, applying }: SheetProps) {
  const verdicts = verdictsOf(analysis);
  const isShort = verdicts.length === 0 || (verdicts.length === 1 && verdicts[0].survives === true);
  const list = { analysis, isRunning, watch, applying };
  const clock = useClockText();
  const sentence = useRef<HTMLHeadingElement>(null);
  // The button that led here, in the import or on this page, may have left with the focus.
  useEffect(() => {
    if (document.activeElement === document.body) sentence.current?.focus();
  }, []);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <article className="weak ui-printed" aria-labelledby="weak-sentence" tabIndex={0}>
      <header>
        <p className="ui-muted">
          {name}, as it was at {clock(analysis.at)}
        </p>
        <Applied survey={analysis} applying={applying} />
        <h3 id="weak-sentence" ref={sentence} tabIndex={-1}>
          {isShort ? headlineOf(analysis) : verdictsSummary(analysis, verdicts)}
        </h3>
        {!isShort && <Verdicts verdicts={verdicts} />}
        <p>{sentences(!isShort && restOfHeadline(analysis), doublesText(analysis))}</p>
        {status}
      </header>
      <WeakPointList which="known" {...list} />
      <OtherWeaknesses analysis={analysis} applying={applying} />
      <Questions analysis={analysis} applying={applying} />
      <WeakPointList which="assumed" {...list} />
      {analysis.cases.length > 0 && <SingleFailures analysis={analysis} watch={watch} />}
      <DoubleFailures kind="pair" analysis={analysis} watch={watch} />
      <DoubleFailures kind="maintenance" analysis={analysis} watch={watch} />
      {analysis.notes.length > 0 && (
        <section aria-labelledby="weak-notes">
          <h4 id="weak-notes">Limits of this analysis</h4>
          <p className="ui-muted">{analysis.notes.join(' ')}</p>
        </section>
      )}
    </article>
  );
}
