import { useEffect, useEffectEvent, useState } from 'react';
import type { WhatIf } from './comparison-player.ts';

export type StartWhatIf = () => WhatIf;

export type WhatIfState<T> = { progress: number } | { value: T } | { error: Error };

/** Delays every question but the first, so that nothing runs for options that the user skips past with the arrow keys. */
const SETTLE_MS = 200;

/** Runs `work` in its own worker, which is stopped when `key` changes or the component unmounts. */
export const useWhatIf = <Session extends Pick<WhatIf, 'close'>, T>(
  start: () => Session,
  key: string,
  work: (whatIf: Session, onProgress: (fraction: number) => void) => Promise<T>,
): WhatIfState<T> & { retry: () => void } => {
  const [attempt, setAttempt] = useState(0);
  const [known, setKnown] = useState<{ id: string; state: WhatIfState<T> } | null>(null);
  const id = `${attempt} ${key}`;
  const [firstId] = useState(id);
  const settleMs = id === firstId ? 0 : SETTLE_MS;
  const begin = useEffectEvent(work);
  useEffect(() => {
    const whatIf = start();
    let isCurrent = true;
    const report = (state: WhatIfState<T>) => isCurrent && setKnown({ id, state });
    const timer = setTimeout(() => {
      begin(whatIf, (progress) => report({ progress })).then(
        (value) => report({ value }),
        (error: Error) => report({ error }),
      );
    }, settleMs);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
      whatIf.close();
      setKnown(null);
    };
  }, [start, id, settleMs]);
  return { ...(known?.id === id ? known.state : { progress: 0 }), retry: () => setAttempt(attempt + 1) };
};
