/** Shows how far the work is that this window has been waiting for. */
import { useEffect, useState } from 'react';
import { formatCount } from '../../lib/format/format.ts';
import { useLongQuery, useSentActions } from '../store/window/long-work.ts';
import { ProgressBar } from '../ui/controls/progress-bar.tsx';

/** Most gestures are over by then. */
const QUIET_MS = 500;
/** After the play that reports its progress, the texts remain. */
const PLAYED_SHARE = 0.9;

function SentActions({ sent, count }: { sent: number; count: number }) {
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setShown(true), QUIET_MS);
    return () => clearTimeout(timer);
  }, []);
  const text = `Starting actions: ${formatCount(sent)} of ${formatCount(count)}`;
  return isShown && <ProgressBar label="Starting actions" fraction={sent / count} text={text} />;
}

/** The actions of one gesture. */
export function ActionProgress() {
  const actions = useSentActions();
  return actions && actions.count > 1 && <SentActions {...actions} />;
}

export function QueryProgress() {
  const query = useLongQuery();
  if (!query) return null;
  const label = query.isPlan ? 'Planning the recovery' : 'Calculating an answer';
  const fraction = query.fraction && query.fraction * PLAYED_SHARE;
  return (
    <ProgressBar
      {...{ label, fraction }}
      text={fraction === null ? `${label}…` : `${label}: ${Math.round(100 * fraction)} %`}
    />
  );
}
