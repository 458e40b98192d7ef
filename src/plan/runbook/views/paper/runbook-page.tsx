/** The page of one failure: what it takes, and who does what until the services are back. */
import { Footer, type PageNumber } from '../../../../console/components/paper/footer.tsx';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { damageOf } from '../../model/damage.ts';
import { adviceText } from '../../../risks/model/table/purchase-text.ts';
import type { Runbook } from '../../model/runbook.ts';
import { DamagePicture } from './damage-picture.tsx';
import { Pairs } from './parts.tsx';
import { Steps } from './steps.tsx';
import { VerdictKey, VerdictMark } from './verdict.tsx';
import { PlanSheet } from './plan-sheet.tsx';
import type { PlayedTable } from '../../../risks/model/table/table.ts';

const MAX_NAMED = 8;

/** The steps end where no copy survives, with the purchase that helps. */
function Stranded({ stranded, withoutCopy, helps }: Runbook) {
  const services = listed(
    stranded.map(({ service }) => service),
    MAX_NAMED,
  );
  return (
    stranded.length + withoutCopy.length > 0 && (
      <p className="plan-paper-stranded">
        <VerdictMark verdict="noCopy" />
        <span>
          {stranded.length > 0 && <b>No step brings back {services}. </b>}
          {sentences(
            withoutCopy.length > 0 && `No copy of ${listed(withoutCopy, MAX_NAMED)} survives.`,
            helps !== null && `${adviceText(helps)} would help.`,
          )}
        </span>
      </p>
    )
  );
}

function Key({ steps }: Runbook) {
  return (
    <p className="plan-paper-key">
      <span>
        <i /> Simulated
      </span>
      {steps.some(({ own }) => own !== null) && (
        <span>
          <i data-own /> Our own step
        </span>
      )}
      <VerdictKey verdicts={steps.flatMap(({ returns }) => returns.map(({ verdict }) => verdict))} />
      {steps.some(({ isAssumed }) => isAssumed) && <span>~ assumed</span>}
    </p>
  );
}

/** What follows the last step. */
function Ending(runbook: Runbook) {
  const { steps, caveat, notes, otherNumbers } = runbook;
  return (
    <>
      {steps.length > 0 && <Key {...runbook} />}
      <Stranded {...runbook} />
      {caveat && <p>{caveat}</p>}
      {(notes || otherNumbers.length > 0) && (
        <div className="plan-paper-two">
          {notes && (
            <section className="plan-paper-pairs">
              <h4>Our notes</h4>
              <p>{notes}</p>
            </section>
          )}
          {otherNumbers.length > 0 && (
            <Pairs
              title="Other numbers"
              rows={otherNumbers.map(({ name, phone }) => ({ label: name, value: phone }))}
            />
          )}
        </div>
      )}
    </>
  );
}

/** `shown` has the indexes of the steps on this sheet. */
type Props = PlayedTable & PageNumber & { runbook: Runbook; shown: readonly number[] };

export function RunbookPage({ table, setup, runbook, shown, ...number }: Props) {
  const { strike, title, headline, cause, steps } = runbook;
  const [from, to] = [shown.at(0) ?? 0, (shown.at(-1) ?? -1) + 1];
  const heading = `Runbook: ${title}${from > 0 ? `, from step ${from + 1}` : ''}`;
  return (
    <PlanSheet
      table={table}
      label={heading}
      headline={heading}
      detail={from > 0 ? headline : sentences(headline, cause)}
    >
      {from === 0 && <DamagePicture {...damageOf(table, setup, strike)} isRuin={strike.failure !== 'host'} />}
      {steps.length > 0 && <Steps steps={steps} shown={shown} />}
      {to === steps.length ? <Ending {...runbook} /> : <p>The steps continue on the next page.</p>}
      <Footer {...number}>
        All times are simulated, not measured. Keep a printed copy outside the building.
      </Footer>
    </PlanSheet>
  );
}
