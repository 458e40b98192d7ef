/** The runbook of one failure: what is done when, by whom, and when each service is back. */
import { useState } from 'react';
import { useStore } from 'zustand';
import { typedDrafts } from '../../../console/store/window/typed-drafts.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { EMPTY_RUNBOOK, type OwnRunbook, type OwnStep } from '../../../simulation/domain/failures/runbook.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { Folds } from '../../components/plan-page/folds.tsx';
import { PlanHeadline } from '../../components/plan-page/plan-page.tsx';
import { purchaseText } from '../../risks/model/table/purchase-text.ts';
import { runbookOf, type Runbook } from '../model/runbook.ts';
import { isSameStrike, type RunbookStrike, isOfRunbook } from '../../../simulation/domain/failures/strike.ts';
import type { RiskTable, Purchase } from '../../risks/model/table/table.ts';
import { IN_CONTACTS, ContactsDialog } from './contacts-dialog.tsx';
import { FailurePicker } from './failure-picker.tsx';
import { OwnStepDialog, STEP_FIELD } from './own-step-dialog.tsx';
import { RunbookTable } from './runbook-table.tsx';
import type { EditRunbook } from './use-runbook-edits.ts';
import { playIn } from '../../risks/model/table/cause.ts';
import { testsFold } from './tests-fold.tsx';
import { Assumptions } from '../../risks/views/table/fold-contents.tsx';
import './runbook.css';

type Props = {
  table: RiskTable;
  strike: RunbookStrike;
  own: OwnRunbook | undefined;
  edit: EditRunbook;
  /** A strike without a subject stands for the worst of its kind. */
  onOpen: (strike: RunbookStrike) => void;
  onBack: () => void;
  onWatch: () => void;
  onPractice: (() => void) | undefined;
  onTabletop: (() => void) | undefined;
  onPurchase: (purchase: Purchase) => void;
  onFigures: () => void;
  onTests: () => void;
};

const LEGEND = (
  <small className="runbook-legend">
    {[
      ['step-simulated', 'Simulated'],
      ['step-own', 'Your own step'],
    ].map(([look, label]) => (
      <span key={look}>
        <svg width={20} height={12} aria-hidden="true">
          <rect className={look} x={0.5} y={0.5} width={19} height={11} rx={2} />
        </svg>
        {label}
      </span>
    ))}
    <span>✓ Within target</span>
    <span>~ assumed</span>
  </small>
);

/** Where a service does not come back, the steps end with the purchase that helps. */
function DeadEnd({
  runbook: { stranded, helps },
  table,
  onPurchase,
}: Pick<Props, 'table' | 'onPurchase'> & { runbook: Runbook }) {
  if (stranded.length === 0) return null;
  return (
    <p className="runbook-dead-end">
      <Icon name="warning" /> No way back for {listed(stranded.map(({ service }) => service))}.{' '}
      {helps && (
        <>
          This helps:{' '}
          <LinkButton onClick={() => onPurchase(helps)}>{purchaseText(helps, table).heading}</LinkButton>
        </>
      )}
    </p>
  );
}

export function RunbookPage({
  table,
  strike,
  own = EMPTY_RUNBOOK,
  edit,
  onOpen,
  onBack,
  onWatch,
  onPractice,
  onTabletop,
  onPurchase,
  onFigures,
  onTests,
}: Props) {
  const runbook = runbookOf(table, strike, own);
  const play = playIn(table, strike);
  const { isHopeless, isAutomatic, unknown } = play;
  const strikes = table.columns[strike.failure]!.plays.map((it) => it.strike).filter(isOfRunbook);
  /** The own step whose dialog is open. Without a step, it adds one. */
  const [changing, setChanging] = useState<{ step?: OwnStep } | null>(null);
  const [showsContacts, setShowsContacts] = useState(false);
  // A draft that is continued needs the dialog of its field.
  const field = useStore(typedDrafts, ({ continued }) => continued?.field ?? '');
  if (field === STEP_FIELD && !changing) setChanging({});
  if (field.startsWith(IN_CONTACTS) && !showsContacts) setShowsContacts(true);
  const closeContacts = () => {
    // A draft whose contact is gone would open the dialog again.
    typedDrafts.setState({ continued: null });
    setShowsContacts(false);
  };
  return (
    <>
      <PlanHeadline
        sentence={runbook.headline}
        button={
          <div className="planning-buttons">
            {onPractice &&
              !unknown &&
              (isHopeless ? (
                <small className="ui-muted">No way back, so nothing to practice</small>
              ) : (
                !isAutomatic && <Button onClick={onPractice}>Practice it</Button>
              ))}
            {onTabletop && strike.failure !== 'host' && (
              <Button onClick={onTabletop}>Tabletop exercise</Button>
            )}
            <Button look="primary" icon="play" onClick={onWatch}>
              Watch it
            </Button>
          </div>
        }
      >
        {runbook.cause}
      </PlanHeadline>
      <Folds
        folds={[
          {
            id: 'assumptions',
            title: 'Assumptions',
            content: <Assumptions table={table} onChange={onFigures} />,
          },
          testsFold(table, play, onTests),
        ]}
        note={LEGEND}
      >
        <div className="runbook-choice">
          <LinkButton onClick={onBack}>‹ Risks</LinkButton>
          <FailurePicker chosen={strike.failure} onChoose={(failure) => onOpen({ failure, subject: null })} />
          {strikes.length > 1 && (
            <select
              aria-label="Failed part"
              value={strikes.findIndex((it) => isSameStrike(it, strike))}
              onChange={({ target }) => onOpen(strikes[target.selectedIndex])}
            >
              {strikes.map((it, index) => (
                <option key={it.subject} value={index}>
                  {it.subject}
                </option>
              ))}
            </select>
          )}
        </div>
        <RunbookTable
          steps={runbook.steps}
          {...{ own, edit }}
          onChangeStep={(index) => setChanging({ step: own.steps[index] })}
        />
        <DeadEnd {...{ runbook, table, onPurchase }} />
        <div className="runbook-foot">
          <LinkButton onClick={() => setChanging({})}>+ Add a step</LinkButton>
          <LinkButton onClick={() => setShowsContacts(true)}>Contacts and notes</LinkButton>
          {runbook.caveat && <small className="ui-muted">{runbook.caveat}</small>}
        </div>
        {runbook.notes && <p className="runbook-notes">{runbook.notes}</p>}
      </Folds>
      {changing && (
        <OwnStepDialog
          {...{ ...changing, own, edit }}
          failure={strike.failure}
          onClose={() => setChanging(null)}
        />
      )}
      {showsContacts && <ContactsDialog {...{ own, edit }} onClose={closeContacts} />}
    </>
  );
}
