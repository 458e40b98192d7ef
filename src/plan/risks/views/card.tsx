/** The card beside the picture: the chosen failure, its fix, and the actions for both. */
import type { RiskCardData, CardFigure, CardFix } from '../model/page/card.ts';
import { spelled } from '../model/page/wording.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FixScript, type FixControls } from './applying.tsx';
import { Answers } from './imported.tsx';
import { Price } from './prices.tsx';
import type { WatchFailure } from './risk-list.tsx';
import { wholeFigures } from '../../../console/ui/text/whole-figures.ts';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';

type CardProps = {
  card: RiskCardData;
  /** No target requires the fix, so its button is not the primary one. */
  isOptional: boolean;
  watch: WatchFailure;
  applying: FixControls;
  onImport: () => void;
  /** Set if Continuity has the verdict on this failure. */
  onContinuity: (() => void) | undefined;
};

function Figure({ title, value, unit, note }: CardFigure & { title: string }) {
  return (
    <div>
      <dt>{title}</dt>
      <dd data-time={unit === '' || undefined}>
        <b>{value}</b> {unit}
        {note && <small>{note}</small>}
      </dd>
    </div>
  );
}

function Fix({ fix: { heading, text, change, trial, script } }: { fix: CardFix }) {
  return (
    <div className="risks-part">
      <h4>{heading}</h4>
      {text && <p>{text}</p>}
      {change && (
        <dl className="risks-change">
          <Figure title="Today" {...change.today} />
          <Figure title="With the fix" {...change.fixed} />
        </dl>
      )}
      <Price trial={trial} isShort />
      <FixScript text={script} />
    </div>
  );
}

export function RiskCard({ card, isOptional, watch, applying, onImport, onContinuity }: CardProps) {
  const { parts, place, fix, needsFiles, question } = card;
  return (
    <section className="risks-card" aria-label="The chosen failure">
      {parts.map(({ heading, texts }) => (
        <div key={heading} className="risks-part">
          <h4>{heading}</h4>
          {texts.map((text) => (
            <p key={text}>{wholeFigures(text)}</p>
          ))}
        </div>
      ))}
      {fix && <Fix fix={fix} />}
      <div className="risks-buttons" data-follows-text={needsFiles ? '' : undefined}>
        {needsFiles && applying && (
          <Button look="primary" onClick={onImport}>
            Import again…
          </Button>
        )}
        {fix && applying && (
          <Button
            look={isOptional ? undefined : 'primary'}
            data-fix
            disabled={applying.isPending}
            onClick={() => applying.start(fix.trial)}
          >
            {fix.button}
          </Button>
        )}
        {place !== null && <Button onClick={() => watch(place)}>Watch it fail</Button>}
        {place !== null && fix?.remedy && <Button onClick={() => watch(place, fix.remedy)}>Compare</Button>}
        {onContinuity && <LinkButton onClick={onContinuity}>See Continuity</LinkButton>}
      </div>
      {question && (
        <div className="risks-part risks-question">
          <small>
            {question.of > 1 ? `One of ${spelled(question.of)} open questions` : 'One open question'}
          </small>
          <p title={question.hint}>{question.text}</p>
          {!question.takesNo && <small>{question.hint}</small>}
          <Answers question={question} applying={applying} />
        </div>
      )}
    </section>
  );
}
