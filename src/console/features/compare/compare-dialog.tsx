/** The Compare dialog shows two branches, or a branch with and without one change, side by side on one clock. */
import { useState, type ReactNode } from 'react';
import { changePhrase, CHANGES } from '../../../simulation/domain/replay/changes.ts';
import type { CompareRequest, Comparison } from '../../../simulation/domain/replay/comparison.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useOpeningState } from '../../store/hooks.tsx';
import type { StartWhatIf } from '../../store/compare/use-what-if.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { Icon } from '../../ui/controls/icons.tsx';
import { BothSides, Pending } from './both-sides.tsx';
import { Choices, type ComparisonChoice } from './choices.tsx';
import { Offers } from './offers.tsx';
import { refusedCountText, UNFAITHFUL } from './result-text.ts';
import { useComparison, useOfferedChanges } from './use-comparison.ts';
import './compare.css';

export type CompareDialogProps = {
  request: CompareRequest;
  start: StartWhatIf;
  /** The Map, which reads the store of the nearest `DatacenterProvider`. */
  map: ReactNode;
  onClose: () => void;
};

/**
 * Returns the initial choice. Of two branches, the older is on the left, so that the result says what the newer one
 * changed. Both sides run on after the history, so that a failover that is under way has its result.
 */
const firstChoice = (request: CompareRequest, { branch, branches }: DatacenterState): ComparisonChoice => {
  const extraMs = request.until === undefined ? 10 * MINUTE : null;
  const others = branches.filter(({ id }) => id !== branch);
  if (request.change || others.length === 0) return { left: branch, right: request.change ?? null, extraMs };
  const other = others.find(({ id }) => id === request.branch) ?? others[0];
  const [left, right] = branches.filter(({ id }) => id === branch || id === other.id);
  return { left: left.id, right: right.id, extraMs };
};

/** Returns the second line of the band: what is different, and whatever puts the verdict in doubt. */
const detailOf = (difference: string, comparison: Comparison | undefined): string => {
  if (!comparison) return difference;
  const { left, right, isFaithful } = comparison;
  if (left.downtimeMs + right.downtimeMs + left.bar.ms === 0)
    return `${difference} Inject a fault, then compare again.`;
  if (!isFaithful) return `${difference} ${UNFAITHFUL}`;
  return right.refused.length > 0 ? `${difference} ${refusedCountText(right.refused.length)}` : difference;
};

/** Returns the words for the right side. */
const wordsOf = ({ left, right }: ComparisonChoice, nameOf: (branch: string) => string) => {
  if (right === null) return { name: '', label: '', phrase: '', summary: '' };
  if (typeof right === 'string') {
    const name = nameOf(right);
    return {
      name,
      label: name,
      phrase: `In “${name}”`,
      summary: `“${name}” is compared with “${nameOf(left)}”.`,
    };
  }
  const [{ label, summary }, phrase] = [CHANGES[right.kind], changePhrase(right)];
  return { name: 'With the change', label, phrase, summary: `${phrase}. ${summary}` };
};

/** `label` is that of the chosen change. Until one is chosen, `state` is that of the offers. */
function NoResult({
  state,
  label,
}: {
  state: ReturnType<typeof useComparison | typeof useOfferedChanges>;
  label: string;
}) {
  if (!('value' in state)) return <Pending state={state} />;
  return state.value && 'reason' in state.value ? (
    <EmptyState icon="info" title={`“${label}” does not apply`}>
      {state.value.reason}
    </EmptyState>
  ) : (
    <EmptyState icon="info" title="No common change applies here">
      Choose one under More changes.
    </EmptyState>
  );
}

export function CompareDialog({ request, start, map, onClose }: CompareDialogProps) {
  const opening = useOpeningState();
  const { branches } = opening;
  const [chosen, choose] = useState(() => firstChoice(request, opening));
  const [hasMore, showMore] = useState(false);
  const offering = useOfferedChanges(start, chosen, request);
  const offers = 'value' in offering ? offering.value : [];
  if (chosen.right === null && offers.length > 0) choose({ ...chosen, right: offers[0].change });
  const state = useComparison(start, chosen, request);

  const { left, right } = chosen;
  const nameOf = (branch: string) => branches.find(({ id }) => id === branch)?.name ?? branch;
  const { name, label, phrase, summary } = wordsOf(chosen, nameOf);
  const result = 'value' in state && state.value && 'comparison' in state.value ? state.value : null;
  const comparison = result?.comparison;

  return (
    <Dialog title="Compare" open onClose={onClose}>
      <BothSides
        result={result}
        otherwise={<NoResult state={right === null ? offering : state} label={label} />}
        title="Compare"
        detail={detailOf(summary, comparison)}
        names={{ left: branches.length > 1 ? nameOf(left) : 'As it happened', right: name }}
        opening={phrase}
        map={map}
        close={{ label: 'Close', run: onClose }}
      >
        <Offers
          offers={offers}
          chosen={right === null ? null : { right, label, verdict: comparison?.verdict }}
          onChoose={(change) => choose({ ...chosen, right: change })}
        />
        <Button aria-expanded={hasMore} onClick={() => showMore(!hasMore)}>
          More changes <Icon name="chevron-down" />
        </Button>
        {hasMore && (
          <div className="compare-choices">
            <Choices choice={chosen} branches={branches} until={request.until} onChange={choose} />
          </div>
        )}
      </BothSides>
    </Dialog>
  );
}
