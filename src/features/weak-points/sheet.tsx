/** The result of an analysis, on screen and on paper: first the sentence, then the weak points, then every failure. */
import { useEffect, useRef, type ReactNode } from 'react';
import { sentences } from '../../domain/diagnosis/wording.ts';
import type { Analysis } from '../../domain/weak-points/analysis.ts';
import { footnotesOf } from '../../domain/weak-points/footnotes.ts';
import { doublesText, headlineOf, restOfHeadline } from '../../domain/weak-points/headline.ts';
import { clusterSummaries, supportLines, verdictsSummary } from '../../domain/weak-points/summary.ts';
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
  picture: ReactNode;
  applying: Applying;
};

function Remarks({ id, title, texts }: { id: string; title: string; texts: readonly string[] }) {
  return (
    texts.join('') !== '' && (
      <section aria-labelledby={id}>
        <h4 id={id}>{title}</h4>
        {texts.map((text) => (
          <p key={text} className="ui-muted">
            {text}
          </p>
        ))}
      </section>
    )
  );
}

export function Sheet({ name, analysis, isRunning, watch, status, picture, applying }: SheetProps) {
  const clusters = clusterSummaries(analysis);
  const isImport = clusters.length > 0;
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
          {isImport ? verdictsSummary(analysis) : headlineOf(analysis)}
        </h3>
        {isImport && <Verdicts clusters={clusters} />}
        <p>
          {isImport ? sentences(restOfHeadline(analysis), ...supportLines(analysis)) : doublesText(analysis)}
        </p>
        {status}
      </header>
      {picture}
      <WeakPointList which="known" {...list} />
      <OtherWeaknesses analysis={analysis} applying={applying} />
      <WeakPointList which="double" {...list} />
      <Questions analysis={analysis} applying={applying} />
      <WeakPointList which="assumed" {...list} />
      {analysis.cases.length > 0 && <SingleFailures analysis={analysis} watch={watch} />}
      {isImport && doublesText(analysis) !== '' && <p className="ui-muted">{doublesText(analysis)}</p>}
      <DoubleFailures kind="pair" analysis={analysis} watch={watch} />
      <DoubleFailures kind="maintenance" analysis={analysis} watch={watch} />
      <Remarks id="weak-footnotes" title="Footnotes" texts={footnotesOf(analysis)} />
      <Remarks id="weak-notes" title="Limits of this analysis" texts={[analysis.notes.join(' ')]} />
    </article>
  );
}
