/** Test files share a process, so that libraries and the engine load once. None inherits the mocks or module state of another. */
import * as fc from 'fast-check';
import { afterAll, vi } from 'vitest';
import '../../src/testing/pool.ts';
import { IS_THOROUGH } from '../../src/testing/sample-size.ts';

// The same commit gets the same result. Only the thorough run looks for new cases.
if (!IS_THOROUGH) fc.configureGlobal({ seed: 1 });

afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.resetModules();
});
