/** What Options hands to the stage, from which a story is written. `key` is that of the option to propose. */
import type { OptionComparison } from './comparison.ts';

export type DecisionToPresent = { decision: OptionComparison; key: string };
