import type { AnswerOf } from '../../api-hooks/use-current.ts';

/** A measured quantity as the API returns it: a step function in which `values[i]` holds from `at[i]` on. */
export type Series = AnswerOf<'performance'>['items'][number];
export type SeriesKey = Series['key'];
