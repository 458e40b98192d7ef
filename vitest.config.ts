import { defineConfig } from 'vitest/config';
import app from './vite.config.ts';

/**
 * Folders without JSX or styles, which import only each other. Node loads them itself, once for each process: in Vite's module
 * runner each use of an import calls a getter, which slows the engine down.
 */
const LOADED_BY_NODE = [
  /\/src\/(format|threads|domain|protocol|engine)\/.*(?<!\.test)\.ts$/,
  /\/src\/(scenario|api|runs|import|worker)\/(?!(.*\/)?testing\/).*(?<!\.test)\.ts$/,
  /\/src\/testing\/(?!scripts\/).*(?<!\.test)\.ts$/,
];

/** Tests that replace a module need the module runner for all files, and a process of their own. */
const REPLACING_MODULES = ['src/testing/{planted-modules,switched-off,what-always-holds}.test.ts'];

const everywhere = {
  // A limit for tests that never end, not for how fast they are: the machine may have other things to do.
  testTimeout: 120_000,
  hookTimeout: 120_000,
  expect: { poll: { timeout: 30_000 } },
  // The default leaves one core unused, which is half of a small computer.
  maxWorkers: '100%',
  // The engine makes many objects that live for a moment: with more room for them, fewer are copied.
  execArgv: ['--min-semi-space-size=32'],
};

const sharedProcess = { isolate: false, server: { deps: { external: LOADED_BY_NODE } } };

export default defineConfig({
  ...app,
  test: {
    ...everywhere,
    projects: [
      // Projects run in the order of their names, and this one has the longest file.
      // Those that extend this file share a Vite server, and with it the decision who loads a module.
      { extends: false, test: { ...everywhere, name: 'altered engine', include: REPLACING_MODULES } },
      {
        extends: true,
        test: {
          ...sharedProcess,
          name: 'node',
          setupFiles: ['scripts/unit/each-file.ts'],
          include: ['{src,mocks,scripts,bench}/**/*.test.ts'],
          exclude: ['**/node_modules/**', 'src/ui/**', ...REPLACING_MODULES],
        },
      },
      {
        extends: true,
        test: {
          ...sharedProcess,
          name: 'dom',
          environment: 'happy-dom',
          // Wide enough for panes to start unfolded.
          environmentOptions: { happyDOM: { width: 1280, height: 720 } },
          setupFiles: [
            'scripts/unit/each-file.ts',
            'scripts/unit/no-devtools.ts',
            'scripts/unit/dom.ts',
            'src/ui/testing/load-the-rest.ts',
          ],
          include: ['src/**/*.test.tsx', 'src/ui/**/*.test.ts'],
        },
      },
    ],
  },
});
