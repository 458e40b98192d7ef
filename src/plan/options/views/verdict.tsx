/** The top of the Cost view: the recommendation, and the button that acts on it. */
import { useRunAction } from '../../../console/api-hooks/run-action.tsx';
import type { Recommendation } from '../model/recommend.ts';
import { attainableText } from '../model/text.ts';
import { useReadOnly } from '../../../console/store/selectors/rows.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import type { Action } from '../../../console/ui/menus/action.ts';
import { PlanHeadline } from '../../components/plan-page/plan-page.tsx';
import { StoreOffer } from '../../inventory-facts/views/store-offer.tsx';
import { verdictSoFar } from './so-far.ts';

type VerdictProps = {
  decision: Recommendation;
  action: Action | undefined;
  onQuote: (() => void) | undefined;
  /** The questions of an import are shown, and come first. */
  isAsking: boolean;
};

export function Verdict({ decision, action, onQuote, isAsking }: VerdictProps) {
  const [runAction, readOnly] = [useRunAction(), useReadOnly()];
  const { attainable } = decision;
  const { headline, detail } = verdictSoFar(decision);
  const button = action && (
    <Button look="primary" disabled={action.disabled !== undefined} title={readOnly} onClick={action.run}>
      {action.label}
    </Button>
  );
  return (
    <div aria-live="polite">
      <PlanHeadline sentence={headline} button={button}>
        {detail}{' '}
        {attainable && !readOnly && (
          <LinkButton onClick={() => void runAction('setTargets', attainable)}>
            {attainableText(decision)}
          </LinkButton>
        )}
        {onQuote && (
          <>
            VMware’s price is our estimate.{' '}
            <LinkButton onClick={onQuote}>Enter your renewal quote</LinkButton>
          </>
        )}
        {!isAsking && <StoreOffer />}
      </PlanHeadline>
    </div>
  );
}
