/** Page 1 of the proposal, which stands alone: why there is a project, what improves, and what it costs. */
import type { PlanOption } from '../../model/option.ts';
import { type OptionComparison, conditionsFor, findOutFor } from '../../model/comparison.ts';
import type { Entries } from '../../../bill/views/use-entries.ts';
import { EnteredText } from '../../../bill/views/entered-text.tsx';
import { PROPOSAL_LIMITS } from '../../../../simulation/domain/targets/proposal.ts';
import {
  FAILURE_KINDS,
  FAILURE_LABELS,
  type FailureKind,
} from '../../../../simulation/domain/failures/strike.ts';
import { Icon } from '../../../../console/ui/controls/icons.tsx';
import { allowedRangeText, proposalHeadlineOf } from '../../model/text.ts';
import { Outcome } from '../../../risks/views/table/outcome.tsx';
import {
  pricesBeside,
  paymentsText,
  estimatesText,
  remainingRisksOf,
  reasonsText,
  claimText,
} from '../../model/proposal-text.ts';
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { sentences } from '../../../../simulation/domain/diagnosis/wording.ts';
import { priceRangeText } from '../../model/questions/text.ts';
import { NOT_COUNTED } from '../../../bill/model/bill.ts';
import { wholeFigures } from '../../../../console/ui/text/whole-figures.ts';
import { PaperPage } from '../../../../console/components/paper/page.tsx';
import { OptionPicture, platformOf } from '../picture.tsx';
import { spelled } from '../../../risks/model/wording.ts';
import { Footer } from '../../../../console/components/paper/footer.tsx';
import { termText } from '../../../../simulation/domain/business-figures/plan-text.ts';
import { isMiss } from '../../../../simulation/domain/failures/judge.ts';
import { billedNameOf } from '../../../../simulation/domain/targets/options.ts';
import { LinkButton } from '../../../../console/ui/controls/link-button.tsx';
import { FAILURE_ICONS } from '../../../components/failure-icons.ts';

export type ProposalProps = { option: PlanOption; comparison: OptionComparison };

/** The others follow on the page of the bill. */
export const FIRST_CONDITIONS = 3;

/** It is typed in the preview, and left out of the print while it is empty or about another option. */
function Summary({ entries, change, disabled, option, comparison }: Entries & ProposalProps) {
  const [{ description = '', author = '', option: about }, own] = [entries, billedNameOf(option)];
  if (description !== '' && about && about !== own)
    return (
      <blockquote className="proposal-summary" data-empty>
        Your summary is about {comparison.options.find((it) => billedNameOf(it) === about)?.name ?? about}, so
        it is not printed here.{' '}
        {!disabled && <LinkButton onClick={() => change({ option: own })}>Move it here</LinkButton>}
      </blockquote>
    );
  return (
    <blockquote className="proposal-summary" data-empty={description + author === '' || undefined}>
      <EnteredText
        label="Your summary"
        placeholder="Your summary, in two or three sentences"
        rows={2}
        value={description}
        maxLength={PROPOSAL_LIMITS.summary}
        disabled={disabled}
        onApply={(text) => change({ description: text, option: text && own })}
      />
      <EnteredText
        label="Your name"
        placeholder="Your name"
        value={author}
        maxLength={PROPOSAL_LIMITS.author}
        disabled={disabled}
        onApply={(text) => change({ author: text })}
      />
      <p>{description}</p>
      <cite>{author}</cite>
    </blockquote>
  );
}

function SixFailures({ option, comparison }: ProposalProps) {
  const [today] = comparison.options;
  const columns = option === today || comparison.isAssumed ? [option] : [today, option];
  const headOf = (it: PlanOption) =>
    it === today ? (comparison.isOwned ? 'Today' : 'As set up') : 'With this proposal';
  const differ = FAILURE_KINDS.some(
    (failure) => new Set(option.services.map(({ allowed }) => allowed[failure].downtimeMs)).size > 1,
  );
  // A time that meets the target of its service can exceed that of another.
  const namesServices = (failure: FailureKind) => {
    const after = option.results[failure]!.cell;
    const limits = option.services.flatMap(({ allowed }) => allowed[failure].downtimeMs ?? []);
    return !isMiss(after) && (after.downtimeMs ?? 0) > Math.min(...limits);
  };
  return (
    <div>
      <table className="proposal-failures" aria-label="Longest downtime">
        <thead>
          <tr>
            <th scope="col">
              <h4>Longest downtime</h4>
            </th>
            <th scope="col">Allowed</th>
            {columns.map((it) => (
              <th key={it.key} scope="col">
                {headOf(it)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {FAILURE_KINDS.map((failure) => (
            <tr key={failure}>
              <th scope="row">
                <Icon name={FAILURE_ICONS[failure]} /> {FAILURE_LABELS[failure]}
              </th>
              <td>{allowedRangeText(option.services, failure)}</td>
              {columns.map(({ key, results }) => (
                <td key={key}>
                  <Outcome
                    cell={results[failure]!.cell}
                    showsLoss={Boolean(results[failure]!.cell.lostWorkMs)}
                    marksMet
                  />
                  {namesServices(failure) && (
                    <small className="proposal-service">{results[failure]!.cell.service}</small>
                  )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p className="proposal-note">
        Simulated, not measured; ~ includes an assumed wait.{' '}
        {differ && 'Targets differ by service; a time is that of the worst miss, or else the longest.'}{' '}
        “Loses” is the most work lost. Real recoveries from ransomware take half to three times as long; some
        take months.
      </p>
    </div>
  );
}

function Price({ option, comparison, isBudget }: ProposalProps & { isBudget: boolean }) {
  const [{ bill, key }, { currency, inquiry }] = [option, comparison];
  const prices = pricesBeside(option, comparison);
  const range = inquiry?.questions.length ? inquiry.ranges[key] : undefined;
  return (
    <section className="proposal-price" aria-label="Price">
      <div>
        {isBudget ? 'Budget' : 'Total'} over {termText(comparison)} <b>{amountText(bill.total, currency)}</b>{' '}
        {paymentsText(bill, currency)}
      </div>
      <dl>
        {prices.map(({ label, total, isProposed }) => (
          <div key={label} data-proposed={isProposed}>
            <dt>{label}</dt>
            <dd>
              <i style={{ width: `${(100 * total) / Math.max(1, ...prices.map((it) => it.total))}%` }} />
            </dd>
            <dd>{amountText(total, currency)}</dd>
          </div>
        ))}
      </dl>
      <p>
        {sentences(
          range && range.low < range.high && `Other answers give ${priceRangeText(range, currency)}.`,
          NOT_COUNTED,
          estimatesText(bill),
        )}
      </p>
    </section>
  );
}

export function Points({ title, items }: { title: string; items: readonly string[] }) {
  return (
    items.length > 0 && (
      <section className="proposal-points">
        <h4>{title}</h4>
        <ul>
          {items.map((text) => (
            <li key={text}>{wholeFigures(text)}</li>
          ))}
        </ul>
      </section>
    )
  );
}

export function FirstPage({ entries, pages, ...props }: ProposalProps & { entries: Entries; pages: number }) {
  const { option, comparison } = props;
  const [conditions, findOut, risks] = [
    conditionsFor(option, comparison),
    findOutFor(option, comparison),
    remainingRisksOf(option),
  ];
  const textsOf = (isWanted: boolean) =>
    risks.flatMap(({ isMissed, text }) => (isMissed === isWanted ? text : []));
  const more = conditions.length - FIRST_CONDITIONS;
  return (
    <PaperPage
      title="Proposal"
      headline={proposalHeadlineOf(option, comparison)}
      detail={sentences(reasonsText(option, comparison), claimText(option, comparison))}
    >
      <Summary {...entries} {...{ option, comparison }} />
      <SixFailures {...props} />
      <section className="proposal-picture">
        <h4>{option.bill.now > 0 ? 'What we buy' : 'What we have'}</h4>
        <OptionPicture option={option} platform={platformOf(option, comparison)} isNumbered={false} />
      </section>
      <Price {...props} isBudget={findOut.length > 0} />
      <Points
        title={more > 0 ? `This holds if (${spelled(more)} more on page ${pages})` : 'This holds if'}
        items={conditions.slice(0, FIRST_CONDITIONS)}
      />
      <Points title="Targets that it misses" items={textsOf(true)} />
      {textsOf(false).length > 0 && (
        <p>
          <b>We accept:</b> {wholeFigures(textsOf(false).join(' '))}
        </p>
      )}
      <Points title="This is a budget. Find out before ordering" items={findOut} />
      {findOut.length === 0 && option !== comparison.closest && (
        <div className="decision-signed">
          <span>Approved by</span>
          <span>Date</span>
          <span>Signature</span>
        </div>
      )}
      <Footer page={1} pages={pages}>
        Simulated by Failover Lab. The other options, each service and the bill follow.
      </Footer>
    </PaperPage>
  );
}
