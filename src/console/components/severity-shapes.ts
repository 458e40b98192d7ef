/** The icon shown before a problem, by severity. */
import type { Severity } from '../../simulation/domain/diagnosis/warning-kinds/row.ts';
import type { Status } from '../ui/controls/status-badge.tsx';

export const SEVERITY_SHAPES: Record<Severity, { status: Status; title: string }> = {
  serious: { status: 'error', title: 'Critical' },
  warning: { status: 'warning', title: 'Warning' },
  note: { status: 'info', title: 'Information' },
};
