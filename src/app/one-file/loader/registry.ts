/** Links the chunks of the code pack, which are CommonJS. */

type Exports = Record<string, unknown>;
type Require = (path: string) => Exports | Promise<Exports>;
type ChunkBody = (exports: Exports, require: Require, url: string) => void;

/**
 * Gives this thread `defineChunk`, and returns its `require`. `define` runs the scripts that define a chunk and its imports.
 * A worker gets this function as text, so it may use nothing outside itself.
 */
export const startRegistry = (define: (name: string) => Promise<unknown>): Require => {
  const bodies = new Map<string, (exports: Exports) => void>();
  const started = new Map<string, Exports>();
  const run = (name: string): Exports => {
    if (started.has(name)) return started.get(name)!;
    const exports = {};
    started.set(name, exports);
    try {
      bodies.get(name)!(exports);
    } catch (error) {
      // The next import must fail too, and not get half of the exports.
      started.delete(name);
      throw error;
    }
    return exports;
  };
  // Only a former `import()` can ask for a chunk that is not defined yet, and it takes a promise.
  const requireChunk: Require = (path) => {
    const name = path.split('/').at(-1)!;
    return bodies.has(name) ? run(name) : define(name).then(() => run(name));
  };
  const defineChunk = (name: string, url: string, body: ChunkBody) =>
    bodies.set(name, (exports) => body(exports, requireChunk, url));
  Object.assign(globalThis, { defineChunk });
  return requireChunk;
};
