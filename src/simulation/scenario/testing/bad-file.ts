import type { Change } from './small-file.ts';

/** A test case: changes that make the small file invalid, and the first expected problem. */
export type BadFile = { given: string; changes: Change[]; field: string; says: string };
