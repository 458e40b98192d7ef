/** The address of the workers' script. In a build, `scripts/shared-engine.ts` provides it. */
export { default as workerUrl } from './engine.worker.ts?worker&url';
