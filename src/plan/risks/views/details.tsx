/** The details of an analysis beyond its tiles, as collapsible sections of the page. The Report prints them open. */
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { isSingle, type Analysis } from '../model/analysis.ts';
import { caveatsText } from '../model/caveats.ts';
import { footnotesOf } from '../model/footnotes.ts';
import { doublesText, restOfHeadline } from '../model/headline.ts';
import { clusterSummaries, supportLines, verdictsSummary } from '../model/summary.ts';
import { analysisProgressOf } from '../model/text.ts';
import { useClockText } from '../../../console/store/clock.ts';
import { useAll, useDatacenter } from '../../../console/store/hooks.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import type { ViewProps } from '../../../console/ui/layout/view-props.ts';
import { Applied, type FixControls } from './applying.tsx';
import { DoubleFailures } from './double-failures.tsx';
import { OtherWeaknesses, ImportQuestions, Verdicts } from './imported.tsx';
import { SingleFailures } from './single-failures.tsx';
import { RiskList, type WatchFailure } from './risk-list.tsx';
import './risks.css';

type DetailsProps = { analysis: Analysis; isRunning: boolean; watch: WatchFailure; applying: FixControls };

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

/** Says what was analyzed: the datacenter, the time, and the applied changes. */
export function Analyzed({ analysis, isRunning }: Pick<DetailsProps, 'analysis' | 'isRunning'>) {
  const name = useDatacenter(({ datacenter }) => datacenter?.name ?? '');
  const clock = useClockText();
  return (
    <div>
      <p className="ui-muted">
        {name}, as it was at {clock(analysis.at)}: {analysisProgressOf(analysis).text}
        {!analysis.isComplete && !isRunning && ', then canceled'}
      </p>
      <Applied survey={analysis} />
    </div>
  );
}

export function AllFailures(props: DetailsProps) {
  const { analysis, watch, applying } = props;
  return (
    <>
      <RiskList which="known" {...props} />
      <OtherWeaknesses analysis={analysis} applying={applying} />
      <RiskList which="double" {...props} />
      <RiskList which="assumed" {...props} />
      {analysis.cases.length > 0 && <SingleFailures analysis={analysis} watch={watch} />}
      <Remarks id="weak-footnotes" title="Footnotes" texts={footnotesOf(analysis)} />
      <Remarks id="weak-notes" title="Limits of this analysis" texts={[analysis.notes.join(' ')]} />
    </>
  );
}

export function Pairs({ analysis, watch, isPaper = false }: DetailsProps & { isPaper?: boolean }) {
  return (
    <>
      <p>{analysis.cases.every(isSingle) ? 'There is no pair of hosts to play.' : doublesText(analysis)}</p>
      <DoubleFailures kind="pair" analysis={analysis} watch={watch} isPaper={isPaper} />
      <DoubleFailures kind="maintenance" analysis={analysis} watch={watch} isPaper={isPaper} />
    </>
  );
}

/** For an import: the full verdicts with their margins and checks, all questions, and each assumption once. */
export function CheckedAndAssumed({ analysis, applying }: DetailsProps) {
  const topics = new Set(analysis.cells.flatMap((cell) => cell?.caveats ?? []));
  return (
    <>
      <section aria-labelledby="weak-verdicts">
        <h4 id="weak-verdicts">{verdictsSummary(analysis)}</h4>
        <Verdicts clusters={clusterSummaries(analysis)} />
        <p>{sentences(restOfHeadline(analysis), ...supportLines(analysis))}</p>
      </section>
      <ImportQuestions analysis={analysis} applying={applying} />
      <Remarks id="weak-assumptions" title="What we assumed" texts={[caveatsText([...topics])]} />
    </>
  );
}

export function ValidationLinks({ goTo }: Pick<ViewProps, 'goTo'>) {
  const clusters = useAll('clusters');
  return (
    clusters.length > 0 && (
      <p className="weak-validation">
        {clusters.map(({ id, name }) => (
          <LinkButton key={id} onClick={() => goTo('hosts', null, 'findings', id)}>
            Validation warnings of {name}
          </LinkButton>
        ))}
      </p>
    )
  );
}
