/**
 * The details that only an imported datacenter has: a verdict for each cluster, weaknesses that no simulation shows,
 * and questions.
 */
import type { Analysis } from '../model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { evidenceText, evidenceFixText } from '../model/evidence-text.ts';
import { isOverloaded } from '../model/margin.ts';
import { questionsOf, type OpenQuestion } from '../model/in-risks.ts';
import { fixScriptOf } from '../model/script.ts';
import type { ClusterSummary, VerdictLine } from '../model/summary.ts';
import { fixFor, otherWeaknesses } from '../model/risk-text.ts';
import { StatusShape } from '../../../console/ui/controls/status-badge.tsx';
import { ApplyButton, FixScript, type FixControls } from './applying.tsx';
import { Price } from './prices.tsx';

const appearanceOf = ({ survives }: VerdictLine, { margin }: ClusterSummary) => {
  if (survives === null) return { status: 'warning', title: 'Cannot tell' } as const;
  if (!survives) return { status: 'error', title: 'Does not survive' } as const;
  return margin && isOverloaded(margin)
    ? ({ status: 'warning', title: 'Survives, overloaded' } as const)
    : ({ status: 'ok', title: 'Survives' } as const);
};

export function Verdicts({ clusters }: { clusters: readonly ClusterSummary[] }) {
  return (
    <ul className="weak-verdicts" aria-label="Verdicts">
      {clusters.map((cluster) => (
        <li key={cluster.title}>
          <p>
            <b>{cluster.title}.</b> {cluster.margin?.text}
          </p>
          {cluster.lines.map((line) => (
            <div key={line.label} className="weak-line">
              <StatusShape {...appearanceOf(line, cluster)} />
              <p>
                {line.label && `${line.label}: `}
                {line.text}
                {line.ifAssumed && (
                  <span className="ui-muted"> As simulated, with our assumptions: {line.ifAssumed}</span>
                )}
              </p>
            </div>
          ))}
          {cluster.checks.map((text) => (
            <small key={text}>{text}</small>
          ))}
        </li>
      ))}
    </ul>
  );
}

type PartProps = { analysis: Analysis; applying: FixControls };

export function OtherWeaknesses({ analysis, applying }: PartProps) {
  const all = analysis.isComplete ? otherWeaknesses(analysis) : [];
  return (
    all.length > 0 && (
      <section aria-labelledby="weak-shown">
        <h4 id="weak-shown">Also in your files</h4>
        <ul className="weak-list">
          {all.map((evidence, place) => (
            <li key={place}>
              <StatusShape status="warning" title="Warning" />
              <div>
                <h5>
                  {evidence.cluster}: {evidenceText(evidence)}
                </h5>
                <p className="weak-remedy">This ends with {evidenceFixText(evidence)}.</p>
                <Price trial={fixFor(evidence)} />
                <FixScript text={fixScriptOf(fixFor(evidence), analysis, evidence.cluster ?? null)} />
              </div>
              <div className="weak-buttons">
                <ApplyButton applying={applying} trial={fixFor(evidence)} of={evidenceFixText(evidence)} />
              </div>
            </li>
          ))}
        </ul>
      </section>
    )
  );
}

const answerOf = ({ assumption }: OpenQuestion, isYes: boolean): FixCandidate => ({
  repairs: false,
  changes: [],
  fixes: [{ kind: 'answer', assumption, isYes }],
});

export function Answers({ question, applying }: { question: OpenQuestion; applying: FixControls }) {
  return (
    <div className="weak-buttons weak-answers">
      <ApplyButton applying={applying} trial={answerOf(question, true)} of={question.text}>
        Yes
      </ApplyButton>
      {question.takesNo && (
        <ApplyButton applying={applying} trial={answerOf(question, false)} of={question.text}>
          No
        </ApplyButton>
      )}
    </div>
  );
}

export function ImportQuestions({ analysis, applying }: PartProps) {
  const questions = questionsOf(analysis);
  return (
    questions.length > 0 && (
      <section aria-labelledby="weak-questions">
        <h4 id="weak-questions">Questions that your files leave open</h4>
        <ul className="weak-list">
          {questions.map((question, place) => (
            <li key={place}>
              <StatusShape status="info" title="Question" />
              <div>
                <h5>{question.text}</h5>
                <p className="ui-muted">{question.hint}</p>
              </div>
              <Answers question={question} applying={applying} />
            </li>
          ))}
        </ul>
      </section>
    )
  );
}
