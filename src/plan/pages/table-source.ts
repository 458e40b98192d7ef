import { startDraft } from '../../console/datacenters/drafts.ts';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import type { TableSource } from '../risks/views/table/use-table.ts';
import { askTable } from '../risks/worker/table/client.ts';
import { createDatacenterStore } from '../../console/store/datacenter-store.ts';
import { applySideFrame } from '../../console/store/compare/comparison-player.ts';

/** Connects the table, the runbooks and the paper to the open datacenter and to the pool. */
export const tableSourceOf = (files: LazyFiles): TableSource => ({
  readSetup: async () => (await files()).setup(),
  play: (job, { onProgress, onPicture, ...watch }) =>
    askTable('playTable', [job], {
      ...watch,
      onProgress: (news) => {
        if (!news) return;
        if ('services' in news) return onProgress?.(news);
        const store = createDatacenterStore();
        applySideFrame(store, news);
        onPicture(store);
      },
    }),
  startDraft,
});
