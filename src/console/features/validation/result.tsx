import type { ValidationFinding, ValidationResult } from '../../../simulation/domain/validation.ts';
import { StatusBadge, type Status } from '../../ui/controls/status-badge.tsx';

export const STATUSES: Record<ValidationResult | ValidationFinding['level'], Status> = {
  Failed: 'error',
  Warning: 'warning',
  Note: 'info',
  Success: 'good',
  'Not applicable': 'idle',
};

export function TestResult({ result }: { result: keyof typeof STATUSES }) {
  return <StatusBadge status={STATUSES[result]} text={result} />;
}
