import { useNow } from '../../store/hooks.tsx';
import { formatDuration } from '../../../lib/format/format.ts';

/** The duration, or the time so far. Only a running duration re-renders with every frame. */
export function TimeSpent({ since, until }: { since: number; until: number | null }) {
  if (until === null) return <SoFar since={since} />;
  return until === since ? '0 s' : formatDuration(until - since);
}

function SoFar({ since }: { since: number }) {
  return formatDuration(Math.max(0, useNow() - since));
}
