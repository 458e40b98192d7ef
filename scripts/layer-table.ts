/** The only tables of who may import whom. They list what is allowed, so that a folder without a row is refused, too. */

export const CORE = ['lib', 'simulation', 'api', 'console'];
export const PARTS = ['plan', 'present', 'learn', 'powershell'];

/** What each folder of `src`, and `mocks`, may import besides itself. */
export const FOLDERS: Record<string, readonly string[]> = {
  lib: [],
  simulation: ['lib'],
  api: ['lib', 'simulation'],
  mocks: ['lib', 'simulation', 'api'],
  console: ['lib', 'simulation', 'api'],
  plan: CORE,
  present: [...CORE, 'plan'],
  learn: [...CORE, 'present'],
  powershell: CORE,
  app: [...CORE, ...PARTS, 'mocks'],
  cli: [...CORE, ...PARTS, 'mocks'],
};

/** The folders of Plan, lowest first. Each may import only from those before it. */
export const PLAN_FOLDERS = [
  'components',
  'inventory-facts',
  'import',
  'bill',
  'risks',
  'runbook',
  'options',
  'years',
  'assessment',
  'pages',
  'index.tsx',
];

/** The only files of `app` that import a part: for the page, for the workers, and for the loader of the one file. */
export const JOINING_FILES = [
  'src/app/parts.tsx',
  'src/app/workers/subjects.ts',
  'src/app/one-file/loader/files.ts',
];

type Layer = {
  /** Its folders in `src`, or `mocks`. `*` stands for any one name. A file belongs to the longest path that it has. */
  paths: readonly string[];
  /** The layers that it may import besides itself and `lib`. */
  imports: readonly string[];
  packages?: readonly string[];
};

const DRAWING = ['react', 'react-dom', '@base-ui/react', 'recharts'];
const VIEWS = [...DRAWING, '@tanstack/react-query', 'zustand', 'zod'];
const PLAYING = ['play', 'engine', 'scenario', 'protocol', 'domain'];
const SHOWING = ['components', 'view-models', 'store', 'api-hooks', 'api/client', 'ui', 'domain'];

/** The layers, which hold inside the core and inside each part alike. */
export const LAYERS: Record<string, Layer> = {
  lib: { paths: ['lib'], imports: [] },
  pool: { paths: ['lib/workers'], imports: [] },
  parsing: { paths: ['lib/parsing'], imports: [], packages: ['@exodus/bytes', 'jsonc-parser'] },
  domain: {
    paths: ['simulation/domain', 'plan/*/model', 'present/tabletop/model', 'learn/model'],
    imports: [],
  },
  protocol: { paths: ['simulation/protocol'], imports: ['domain'] },
  engine: { paths: ['simulation/engine'], imports: ['domain', 'protocol'] },
  scenario: {
    paths: ['simulation/scenario'],
    imports: ['parsing', 'domain'],
    packages: ['zod', 'jsonc-parser'],
  },
  play: { paths: ['simulation/replay/play'], imports: ['engine', 'protocol', 'domain'] },
  repairs: { paths: ['simulation/replay/play/repairs'], imports: ['engine', 'domain'] },
  conditions: { paths: ['simulation/replay/conditions'], imports: PLAYING },
  setup: { paths: ['simulation/replay/setup'], imports: ['scenario', 'engine', 'domain'] },
  timeline: { paths: ['simulation/replay/timeline'], imports: ['play', 'engine', 'protocol', 'domain'] },
  files: {
    paths: ['simulation/replay/files'],
    imports: ['pool', 'tables', 'timeline', 'setup', 'scenario', 'engine', 'protocol', 'domain'],
    packages: ['idb'],
  },
  'what-if': { paths: ['simulation/what-if'], imports: ['pool', ...PLAYING] },
  worker: {
    paths: ['simulation/worker', 'learn/worker'],
    imports: ['drill', 'files', 'timeline', 'setup', 'play', 'engine', 'protocol', 'domain'],
  },
  'worker/client': { paths: ['simulation/worker/client'], imports: ['protocol', 'domain'] },

  api: { paths: ['api'], imports: ['domain'], packages: ['zod'] },
  'api/client': { paths: ['api/client'], imports: ['api', 'domain'], packages: ['zod'] },
  mocks: {
    paths: ['mocks'],
    imports: ['parsing', 'worker/client', 'api', 'protocol', 'domain'],
    packages: ['msw', 'zod', 'node:'],
  },

  ui: { paths: ['console/ui'], imports: [], packages: [...DRAWING, 'papaparse', 'zustand'] },
  store: { paths: ['console/store'], imports: ['protocol', 'domain'], packages: ['react', 'zustand'] },
  'api-hooks': {
    paths: ['console/api-hooks'],
    imports: ['api/client', 'api', 'store', 'domain'],
    packages: ['react', '@tanstack/react-query', 'zod'],
  },
  'view-models': { paths: ['console/view-models'], imports: ['store', 'ui', 'domain'], packages: ['react'] },
  components: {
    paths: ['console/components', 'plan/components'],
    imports: ['view-models', 'store', 'ui', 'domain'],
    packages: ['react', 'zustand'],
  },
  'setup-draft': {
    paths: ['console/features/setup/draft', 'console/features/setup/tables'],
    imports: ['tables', 'parsing', 'scenario', 'domain'],
  },
  views: {
    paths: [
      'console/features',
      'plan/*/views',
      'present/views',
      'present/tabletop/views',
      'learn/views',
      'powershell/views',
      'powershell/view-script',
    ],
    imports: [...SHOWING, 'api', 'parsing', 'tables', 'setup-draft', 'assessment', 'inventory', 'shell'],
    packages: VIEWS,
  },

  tables: {
    paths: ['lib/tables', 'simulation/tables'],
    imports: ['parsing'],
    packages: ['papaparse', '@zip.js/zip.js', 'fflate', 'saxen'],
  },
  inventory: {
    paths: ['plan/import/inventory'],
    imports: ['pool', 'files', 'scenario', 'tables', 'engine', 'protocol', 'domain'],
    packages: ['zod'],
  },
  years: {
    paths: ['plan/years/worker'],
    imports: ['pool', 'bill', 'options', 'setup', 'repairs', 'play', 'engine', 'scenario', 'domain'],
  },
  bill: { paths: ['plan/bill/worker'], imports: ['engine', 'domain'] },
  risks: {
    paths: ['plan/risks/worker'],
    imports: ['pool', 'bill', 'what-if', 'repairs', 'setup', ...PLAYING],
  },
  options: {
    paths: ['plan/options/worker'],
    imports: [
      'pool',
      'bill',
      'risks',
      'what-if',
      'inventory',
      'setup',
      'repairs',
      'play',
      'scenario',
      'engine',
      'domain',
    ],
  },
  assessment: {
    paths: ['plan/assessment/worker'],
    imports: ['pool', 'bill', 'options', 'files', 'scenario', 'tables', 'engine', 'domain'],
    packages: ['idb'],
  },
  story: {
    paths: ['present/story', 'present/tabletop/worker'],
    imports: ['pool', 'years', 'bill', 'options', 'risks', 'what-if', 'files', 'conditions', ...PLAYING],
    packages: ['zod'],
  },
  drill: { paths: ['learn/drill'], imports: ['conditions', ...PLAYING], packages: ['zod'] },
  lesson: { paths: ['learn/lesson'], imports: ['story', 'drill', 'conditions', ...PLAYING] },
  practice: { paths: ['learn/practice'], imports: ['lesson', 'engine', 'scenario', 'domain'] },
  trainer: {
    paths: ['learn/trainer'],
    imports: ['pool', 'drill', 'files', 'timeline', 'conditions', 'setup', ...PLAYING],
    packages: ['zod'],
  },
  shell: {
    paths: ['powershell'],
    imports: ['api-hooks', 'api/client', 'api', 'domain'],
    packages: ['chevrotain', 're2js', 'papaparse'],
  },

  // Code that joins views to workers. It reaches the engine only through them.
  joins: {
    paths: [
      'app',
      'console/datacenters',
      'console/routing',
      'console/sharing',
      'plan',
      'present',
      'learn',
      'powershell/index.tsx',
    ],
    imports: [
      ...SHOWING,

      'views',
      'setup-draft',
      'pool',
      'protocol',
      'scenario',
      'files',
      'what-if',
      'worker',
      'worker/client',
      'api',
      'mocks',
      'repairs',
      'years',
      'risks',
      'options',
      'assessment',
      'inventory',
      'story',
      'drill',
      'lesson',
      'practice',
      'trainer',
      'shell',
    ],
    // What the build makes of a file is the app's to load.
    packages: [...VIEWS, 'idb', 'comlink', 'fflate', 'virtual:'],
  },
  manual: { paths: ['app/manual'], imports: ['ui'] },
  loader: { paths: ['app/one-file'], imports: ['joins', 'manual', 'ui', 'domain'] },
  'service-worker': {
    paths: ['app/service-worker'],
    imports: ['protocol'],
    packages: ['workbox-precaching', 'workbox-strategies'],
  },
  cli: {
    paths: ['cli'],
    imports: [
      ...PLAYING,

      'parsing',
      'pool',
      'conditions',
      'files',
      'timeline',
      'what-if',
      'worker/client',
      'api/client',
      'mocks',
      'years',
      'risks',
      'options',
      'setup',
      'inventory',
      'story',
      'drill',
      'shell',
    ],
    packages: ['node:', 'comlink'],
  },
};

/** The levels of the engine, lowest first. Each may import only from those before it. */
export const LEVELS = [
  'kernel',
  'records',
  'hardware',
  'cluster',
  'hyperv',
  'guests',
  'vmm',
  'build',
  'faults',
  'load',
  'checks',
  'manage',
  'business',
  'wiring',
  'answers',
];

/** These folders share the highest level with the files directly in `src/simulation/engine`. */
export const TOP_FOLDERS = ['invariants', 'stored'];
