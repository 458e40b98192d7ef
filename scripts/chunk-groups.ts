/** Chunks that hold a module with all that it imports, unless an earlier chunk has it. They save requests, and compress better. */
import { resolve } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

/** `chunks`: the file of each chunk, by its name. The groups are for `codeSplitting`, and the plugin fills them. */
export function chunkGroups(root: string, chunks: Record<string, string>) {
  const groups = Object.entries(chunks).map(([name, file]) => ({ name, file, modules: new Set<string>() }));
  const plugin: Plugin = {
    name: 'chunk-groups',
    apply: 'build',
    buildEnd() {
      for (const { file, modules } of groups) {
        modules.add(normalizePath(resolve(root, file)));
        for (const id of modules) this.getModuleInfo(id)?.importedIds.forEach((next) => modules.add(next));
      }
    },
  };
  return {
    plugin,
    // The code that starts a worker stays in its entry, because others import these chunks.
    groups: groups.map(({ name, modules }) => ({
      name,
      test: (id: string) => modules.has(id) && !id.endsWith('.worker.ts'),
    })),
  };
}
