/** The card beside the picture: the chosen case, its cause, and the smallest fix. */
import { type Strike, isOfRunbook } from '../../../../simulation/domain/failures/strike.ts';
import { cardOf, type CardFix } from '../../model/table/card.ts';
import type { RiskTable } from '../../model/table/table.ts';
import type { FixControls } from '../applying.tsx';
import { Outcome } from './outcome.tsx';
import type { SetupStart } from '../../../../console/features/setup/editor.ts';
import { wholeFigures } from '../../../../console/ui/text/whole-figures.ts';
import { Button } from '../../../../console/ui/controls/button.tsx';
import { isMiss } from '../../../../simulation/domain/failures/judge.ts';
import { LinkButton } from '../../../../console/ui/controls/link-button.tsx';
import { Answers } from '../imported.tsx';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';

export type CardActions = {
  applying: FixControls;
  onWatch: (strike: Strike) => void;
  onRunbook: (strike: Strike) => void;
  onSetup: (start: SetupStart) => void;
  onImport: () => void;
  onDesigns: () => void;
};

function Fix({
  fix,
  applying,
  options,
}: Pick<CardActions, 'applying'> & Pick<Scenario, 'options'> & { fix: CardFix }) {
  const { heading, price, before, after, remark, purchase } = fix;
  const showsLoss =
    before.misses.lostWork ||
    (before.verdict !== 'noCopy' && Boolean(after.lostWorkMs)) ||
    after.misses.lostWork;
  return (
    <div className="risks-part">
      <h4>
        {heading} <span>{wholeFigures(price)}</span>
      </h4>
      <p className="risks-change" title={before.service}>
        <Outcome cell={before} />
        <span role="img" aria-label="becomes">
          →
        </span>
        <Outcome cell={after} showsLoss={showsLoss} />
      </p>
      {remark && <small>{wholeFigures(remark)}</small>}
      {applying && (
        <Button
          look="primary"
          data-fix
          disabled={applying.isPending}
          onClick={() => applying.openOption(purchase, options)}
        >
          Open as an option
        </Button>
      )}
    </div>
  );
}

export function Card({
  table,
  strike,
  options,
  ...actions
}: CardActions & Pick<Scenario, 'options'> & { table: RiskTable; strike: Strike }) {
  const { title, cause, cell, canWatch, fix, advice, question, needsFiles, lacking } = cardOf(table, strike);
  const { applying, onWatch, onRunbook, onSetup, onImport, onDesigns } = actions;
  return (
    <section className="risks-card" aria-label="The chosen failure">
      <div className="risks-part">
        <h4>{title}</h4>
        <p>{wholeFigures(cause)}</p>
        <div className="risks-buttons">
          {canWatch && (
            <Button icon="play" onClick={() => onWatch(strike)}>
              Watch it
            </Button>
          )}
          {isOfRunbook(strike) && canWatch && (
            <Button icon="jobs" onClick={() => onRunbook(strike)}>
              Runbook
            </Button>
          )}
        </div>
      </div>
      {fix && <Fix {...{ fix, applying, options }} />}
      {!fix && !table.isComplete && isMiss(cell) && <p className="risks-part">Testing fixes…</p>}
      {advice && (
        <p className="risks-part">
          {advice} <LinkButton onClick={onDesigns}>Compare the options</LinkButton>
        </p>
      )}
      {lacking && (
        <div className="risks-part">
          <p>{lacking.sentence}</p>
          <Button look="primary" onClick={() => onSetup({ section: lacking.section })}>
            {lacking.button}
          </Button>
        </div>
      )}
      {needsFiles && applying && (
        <div className="risks-part">
          <Button look="primary" onClick={onImport}>
            Import again…
          </Button>
        </div>
      )}
      {question && !needsFiles && (
        <div className="risks-part risks-question">
          <p title={question.hint}>{question.text}</p>
          {!question.takesNo && <small>{question.hint}</small>}
          <Answers question={question} applying={applying} />
        </div>
      )}
    </section>
  );
}
