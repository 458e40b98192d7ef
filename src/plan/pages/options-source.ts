/** Connects Options and the proposal to the open datacenter and to the pool. */
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import type { OptionsSource } from '../options/views/use-options.ts';
import { askOptions } from '../options/worker/client.ts';
import { todayOf } from '../../simulation/domain/targets/options.ts';
import { answeringToolsOf } from './answering-tools.ts';
import { PRESETS } from '../../simulation/domain/targets/targets.ts';

const MAX_PLAYED_AHEAD = 50;

export const optionsSourceOf = (files: LazyFiles): OptionsSource => ({
  readSetup: async () => (await files()).setup(),
  suggest: async (setup, { onProgress, ...watch }) => {
    const today = todayOf(setup);
    const table = await askOptions('suggest', [{ setup: today }], {
      ...watch,
      onProgress: (it) => it && onProgress?.(it),
    });
    // While the user reads the presets, the worker plays what the likeliest one needs, and keeps the plays.
    if (!table.hasTargets && today.vms.length <= MAX_PLAYED_AHEAD)
      askOptions('suggest', [{ setup: { ...today, targets: PRESETS.standard.targets } }], watch).catch(
        () => {},
      );
    return table;
  },
  playOwn: (setup, { signal, whenSeen }) => askOptions('playOwn', [setup], { signal, whenSeen }),
  findQuestions: answeringToolsOf(files).findQuestions,
});
