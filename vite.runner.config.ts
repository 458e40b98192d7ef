/** Bundles the headless runner and the server with their packages for Node, for the package of Failover Lab. The engine and `shell` load on demand. */
import { defineConfig } from 'vite';

export default defineConfig({
  publicDir: false,
  ssr: { noExternal: true },
  build: {
    ssr: true,
    outDir: 'dist-lab',
    target: 'node26',
    license: { fileName: 'licenses.md' },
    // Code that is shared with the page loads on demand what the runner has anyway.
    rolldownOptions: {
      input: { runner: 'src/cli/terminal.ts', server: 'scripts/serve-lab.mjs' },
      output: { entryFileNames: '[name].js' },
      checks: { ineffectiveDynamicImport: false },
    },
  },
});
