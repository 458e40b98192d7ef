/** The top of Cost: the recommendation, and the one step that follows from it. */
import { useReplacement } from '../../client/commands.ts';
import { useOrder } from '../../client/order.tsx';
import { amountText } from '../../domain/money/amount-text.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { evidenceAfter } from '../../domain/targets/platforms.ts';

import type { Bill, Source } from '../../domain/targets/table.ts';
import { attainableText, verdictOf } from '../../domain/targets/text.ts';
import { upgradeIn } from '../../domain/targets/upgrade.ts';
import { useReadOnly } from '../../store/rows.ts';
import { Button } from '../../ui/controls/button.tsx';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { useNotify } from '../../ui/layout/notices.tsx';
import { PlanHeadline } from '../../widgets/plan-page/plan-page.tsx';
import { withHour, type Compared } from './compared.ts';

type OtherDesign = Exclude<Source, { kind: 'open' }>;

/** Rejects with the reason if nothing was opened. */
export type OpenDesign = (source: OtherDesign) => Promise<unknown>;

/** An owner's design opens as it is after the work, because a file cannot tell which of its parts were there before. */
const isAfterWork = ({ decision }: Compared): boolean =>
  decision.alreadyOwned && !decision.yours.design.isProposed;

const withWishes = (scenario: Scenario, run: Compared): Scenario => ({
  ...withHour(scenario, run.money),
  targets: run.decision.targets!,
  targetsAssumed: run.targetsAssumed,
  alreadyOwned: scenario.alreadyOwned ?? false,
  ...(isAfterWork(run) && {
    name: `${scenario.name.slice(0, 60)}, after the change`,
    alreadyOwned: true,
    ownedHardware: undefined,
    applied: undefined,
    evidence: evidenceAfter(run.decision.recommended!, scenario),
  }),
});

const paidText = (bill: Bill, currency: string): string =>
  `The ${amountText(bill.now - upgradeIn(bill), currency)} for the change count as paid here${upgradeIn(bill) > 0 ? ', and the upgrade is still due' : ''}. The decision stays with the earlier datacenter.`;

type VerdictProps = { run: Compared; openDesign: OpenDesign; onQuote: () => void };

export function Verdict({ run, openDesign, onQuote }: VerdictProps) {
  const [order, notify, readOnly] = [useOrder(), useNotify(), useReadOnly()];
  const opening = useReplacement(openDesign);
  const { decision, money } = run;
  const { recommended, attainable, columns } = decision;
  const { headline, detail } = verdictOf(decision);
  const open = (other: OtherDesign) =>
    void opening
      .mutateAsync(other.scenario ? { ...other, scenario: withWishes(other.scenario, run) } : other)
      .then(
        () =>
          other.scenario &&
          isAfterWork(run) &&
          notify({
            kind: 'info',
            title: 'Opened as it is after the change',
            text:
              paidText(recommended!.bill, money.currency) +
              (recommended!.key === 'stay' && other.kind === 'new' ? ' This one runs Hyper-V.' : ''),
          }),
      )
      .catch(({ message }: Error) =>
        notify({ kind: 'error', title: 'The design was not opened', text: message }),
      );
  const source = recommended?.design.source;
  const button = source && source.kind !== 'open' && (
    <Button
      look="primary"
      disabled={readOnly !== undefined || opening.isPending || run.isBusy}
      title={readOnly}
      onClick={() => open(source)}
    >
      {opening.isPending ? 'Opening the design…' : 'Use this design'}
    </Button>
  );
  return (
    <div aria-live="polite">
      <PlanHeadline sentence={headline} button={button}>
        {detail}{' '}
        {attainable && !readOnly && (
          <LinkButton onClick={() => void order('setTargets', attainable)}>
            {attainableText(decision)}
          </LinkButton>
        )}
        {recommended && columns[0].key === 'stay' && money.renewalQuote === 0 && (
          <>
            VMware’s price is our estimate.{' '}
            <LinkButton onClick={onQuote}>Enter your renewal quote</LinkButton>
          </>
        )}
      </PlanHeadline>
    </div>
  );
}
