/**
 * Keeps the code of a worker out of the file that the worker is started with. WebKit runs that file a second time if
 * another chunk imports it. The worker then has each module twice, and the second copy takes over its messages: a second
 * simulation, locked out by the first.
 */
import type { Plugin } from 'vite';

export const separateWorkerEntry = (): Plugin => ({
  name: 'separate-worker-entry',
  apply: 'build',
  // An entry may then export nothing for other chunks, so the code that they share moves into a chunk of its own.
  // Vite overwrites this option in `worker.rolldownOptions`.
  options: (options) => ({ ...options, preserveEntrySignatures: 'strict' }),
  generateBundle(_, bundle) {
    const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
    const entry = chunks.find(({ isEntry }) => isEntry)!.fileName;
    for (const { fileName, imports, dynamicImports } of chunks)
      if ([...imports, ...dynamicImports].includes(entry))
        this.error(`${fileName} imports ${entry}, which WebKit would run twice.`);
  },
});
