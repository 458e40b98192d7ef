/** Connects Options and the proposal to the open datacenter and to the pool. */
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import type { OptionsSource } from '../options/views/use-options.ts';
import { askOptions } from '../options/worker/client.ts';
import { todayOf } from '../../simulation/domain/targets/options.ts';
import { answeringToolsOf } from './answering-tools.ts';

export const optionsSourceOf = (files: LazyFiles): OptionsSource => ({
  readSetup: async () => (await files()).setup(),
  suggest: (setup, { onProgress, ...watch }) =>
    askOptions('suggest', [{ setup: todayOf(setup) }], {
      ...watch,
      onProgress: (table) => table && onProgress?.(table),
    }),
  playOwn: (setup, { signal, whenSeen }) => askOptions('playOwn', [setup], { signal, whenSeen }),
  findQuestions: answeringToolsOf(files).findQuestions,
});
