import type { ReplicaHealth } from '../../../../simulation/domain/replica/replica.ts';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';

const TONES = { Normal: 'ok', Warning: 'warning', Critical: 'error' } as const;

export function HealthBadge({ health }: { health: ReplicaHealth }) {
  return <StatusBadge status={TONES[health]} text={health} />;
}
