/** Opens sessions of the pool that replay histories. */
import type { CauseProof, OutageSelection } from '../domain/outages/contributors.ts';
import type { SavedHistory } from '../domain/replay/comparison.ts';
import { sharedPool } from '../../lib/workers/shared-pool.ts';
import type { Questions, WhatIf } from '../protocol/what-if.ts';

/** Each question of `WhatIf` is a task that yields its progress. */
type WhatIfTasks = Record<string, (args: object) => Generator<number, never>>;

export const openWhatIf = <Q extends Questions>(subject: string): WhatIf<Q> => {
  const closing = new AbortController();
  const ask = sharedPool().open<WhatIfTasks>(subject, closing.signal);
  let previous: Promise<unknown> = Promise.resolve();
  return {
    close: () => closing.abort(),
    ask: (name, args, onProgress) =>
      new Promise((resolve, reject) => {
        previous = previous
          .then(() => ask(name, [args], { onProgress }))
          .then(resolve, (error: Error) => closing.signal.aborted || reject(error));
      }),
  };
};

export const startWhatIf = (): WhatIf => openWhatIf('whatIf');

/** Tests the causes of some outages in a saved datacenter, without progress reports or cancellation. */
export const causesOfSaved = (saved: object, only: OutageSelection): Promise<CauseProof> => {
  const whatIf = startWhatIf();
  return whatIf.ask('causes', { history: saved as SavedHistory, only }).finally(whatIf.close);
};
