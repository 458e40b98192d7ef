/** Sends what the user enters for the bills and the proposal. Each entry shows at once, so that the next one builds on it. */
import { useState } from 'react';
import { type ProposalEntries, tidyProposal } from '../../../simulation/domain/targets/proposal.ts';
import { useRunAction } from '../../../console/api-hooks/run-action.tsx';
import { useReadOnly } from '../../../console/store/selectors/rows.ts';
import { isEqualJson } from '../../../lib/merge.ts';

export type Entries = {
  entries: ProposalEntries;
  change: (change: ProposalEntries) => void;
  disabled: string | undefined;
};

type Sent = { entries: ProposalEntries; pending: number };

export const useEntries = (stored: ProposalEntries = {}): Entries => {
  const [runAction, disabled] = [useRunAction(), useReadOnly()];
  const [sent, setSent] = useState<Sent | null>(null);
  const [known, setKnown] = useState(stored);
  if (!isEqualJson(stored, known)) {
    setKnown(stored);
    if (sent?.pending === 0) setSent(null);
  } else if (sent?.pending === 0 && isEqualJson(tidyProposal(sent.entries) ?? {}, stored)) setSent(null);
  const entries = sent?.entries ?? stored;
  const change = (given: ProposalEntries) => {
    const next = { ...entries, ...given };
    if (isEqualJson(tidyProposal(next) ?? {}, tidyProposal(entries) ?? {})) return;
    setSent((last) => ({ entries: next, pending: (last?.pending ?? 0) + 1 }));
    void runAction('setProposal', given).then((isAccepted) =>
      setSent((last) => (isAccepted && last ? { ...last, pending: last.pending - 1 } : null)),
    );
  };
  return { entries, change, disabled };
};
