import type { CaseCell, CaseVerdict } from '../model/analysis.ts';
import { verdictLabel } from '../model/text.ts';
import { StatusBadge, type Status } from '../../../console/ui/controls/status-badge.tsx';

/** `sign` replaces the verdict's text where a cell has no room for it. */
export const VERDICT_APPEARANCES: Record<CaseVerdict, { status: Status; sign: string }> = {
  down: { status: 'error', sign: '×' },
  unprotected: { status: 'warning', sign: '!' },
  losesDisks: { status: 'error', sign: '×' },
  recovers: { status: 'ok', sign: '•' },
  unaffected: { status: 'ok', sign: '–' },
  unknown: { status: 'idle', sign: '?' },
};

export const CALCULATED_SIGN = '=';

export const NOT_YET = 'Not played yet';

export function VerdictBadge({ cell, text }: { cell: CaseCell; text?: string }) {
  return <StatusBadge status={VERDICT_APPEARANCES[cell.verdict].status} text={text ?? verdictLabel(cell)} />;
}
