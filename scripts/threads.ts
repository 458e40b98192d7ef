/** The threads of the swarm and of the exhaustive walk. */
import { threadsOf } from '../src/cli/thread-pool.ts';
import type { SmallWorld } from '../src/simulation/engine/testing/exhaust.ts';
import type { Share, ShareResult } from '../src/testing/random-runs/swarm-share.ts';

const tasks = {
  exhaust: async (world: SmallWorld, first: number) =>
    (await import('../src/simulation/engine/testing/exhaust.ts')).exhaust({
      world,
      first: (place) => place === first,
    }),
  runShare: async (share: Share): Promise<ShareResult> => {
    if (share.size !== 'sweep')
      return (await import('../src/testing/random-runs/swarm-share.ts')).runShare(share);
    // The sweep reads the code of views, which the other runs need not wait for.
    await import('./load-views.ts');
    return (await import('../src/testing/sweep/share.ts')).sweepShare(share.seeds, share.checks);
  },
};

export type RunTasks = typeof tasks;

export const withThreads = threadsOf(import.meta.url, { runs: async () => tasks });
