/** The scripts of the one file: its loader, and the chunks of the finished build as classic scripts. */
import { basename, join } from 'node:path';
import { build, type InlineConfig, type Rolldown } from 'vite';
import type { ChunkIndex } from '../../src/lib/one-file/format.ts';
import { ORIGIN } from '../../src/lib/one-file/place.ts';

const chunksOf = async (config: InlineConfig, rolldownOptions: Rolldown.RolldownOptions) => {
  const built = await build({
    ...config,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    // For this target, Vite adds nothing that needs a document.
    ssr: { target: 'webworker', noExternal: true },
    build: {
      ssr: true,
      write: false,
      target: 'es2022',
      rolldownOptions: { ...rolldownOptions, checks: { bundlerTimings: false } },
    },
  });
  return (built as Rolldown.RolldownOutput).output.filter((file) => file.type === 'chunk');
};

export const bundleLoader = async (root: string, firstFiles: object): Promise<string> => {
  const [{ code }] = await chunksOf(
    { root, define: { FIRST_FILES: JSON.stringify(firstFiles) } },
    {
      input: join(root, 'src/app/one-file/loader/main.ts'),
      // Leaves React out, which the console's module for stored settings imports.
      treeshake: { moduleSideEffects: (id) => !id.includes('node_modules') },
      output: { format: 'iife', strict: true, minify: true },
    },
  );
  return code;
};

/** Converts each chunk into CommonJS, under its own name. Its address is left to the variable `chunkUrl`. */
const asCommonJs = (dist: string, paths: readonly string[]) =>
  chunksOf(
    { root: dist, define: { 'import.meta.url': 'chunkUrl', 'import.meta.resolve': 'undefined' } },
    {
      input: Object.fromEntries(paths.map((path) => [basename(path), join(dist, path)])),
      preserveEntrySignatures: 'strict',
      treeshake: false,
      output: {
        format: 'cjs',
        preserveModules: true,
        exports: 'named',
        esModule: true,
        strict: true,
        entryFileNames: '[name]',
        // The chunks are compressed already, so only the names that the conversion adds are shortened.
        minify: { compress: false, mangle: { toplevel: true }, codegen: true },
      },
    },
  );

/** Returns the code pack before compression. `paths` are those of all chunks. */
export const packCode = async (dist: string, paths: readonly string[]): Promise<Buffer> => {
  const index: ChunkIndex = {};
  let end = 0;
  const scripts = (await asCommonJs(dist, paths)).map(({ fileName, code, imports, dynamicImports }) => {
    const name = basename(fileName);
    const body = `(exports,require,chunkUrl)=>{${code}\n}`;
    const script = Buffer.from(`defineChunk("${name}","${ORIGIN}/assets/${name}",${body});\n`);
    index[name] = {
      bytes: [end, (end += script.length)],
      imports: imports.map((path) => basename(path)),
      lazyImports: dynamicImports.map((path) => basename(path)),
    };
    return script;
  });
  return Buffer.concat([Buffer.from(`${JSON.stringify(index)}\n`), ...scripts]);
};
