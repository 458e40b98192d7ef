import { useState } from 'react';
import type { CauseProof } from '../../../simulation/domain/outages/contributors.ts';
import type { WhatIf } from './comparison-player.ts';
import { useWhatIf, type StartWhatIf } from './use-what-if.ts';

/** `proof` is null until the replays are done. Without `progress` or `failure`, none was wanted. */
export type CauseProofState = {
  proof: CauseProof | null;
  progress?: number;
  /** Why the replays have not ended. Empty if the user canceled them. */
  failure?: string;
  cancel: () => void;
  retry: () => void;
};

/** Tests the causes of outages whenever `key` changes, unless it is null. Canceling lasts until `retry`. */
export const useCauseProof = (
  start: StartWhatIf,
  key: string | null,
  prove: (whatIf: WhatIf, onProgress: (fraction: number) => void) => Promise<CauseProof>,
): CauseProofState => {
  const [isCanceled, setCanceled] = useState(false);
  const wanted = isCanceled ? null : key;
  const state = useWhatIf(start, String(wanted), async (whatIf, onProgress) =>
    wanted === null ? null : prove(whatIf, onProgress).finally(whatIf.close),
  );
  const idle = {
    proof: null,
    cancel: () => setCanceled(true),
    retry: () => {
      setCanceled(false);
      state.retry();
    },
  };
  if (key === null) return idle;
  if (isCanceled) return { ...idle, failure: '' };
  if ('error' in state) return { ...idle, failure: state.error.message };
  return 'value' in state ? { ...idle, proof: state.value } : { ...idle, progress: state.progress };
};
