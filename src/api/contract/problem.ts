/** Errors of the API: problem documents (RFC 9457). */
import type { RefusalCode } from '../../simulation/domain/refusals.ts';
import { z } from './schema.ts';

export const PROBLEM_MEDIA_TYPE = 'application/problem+json';

/** Codes for problems with the request or the lab itself, as opposed to refusals by the simulated datacenter. */
export type RequestProblemCode =
  | 'not-found'
  | 'method-not-allowed'
  | 'invalid-query'
  | 'invalid-body'
  | 'invalid-header'
  | 'malformed-json'
  | 'body-too-large'
  | 'unsupported-media-type'
  | 'idempotency-key-reused'
  | 'changed-meanwhile'
  | 'unknown-view'
  | 'branch-refused'
  | 'plan-refused'
  | 'gesture-undone'
  | 'exercise-refused'
  | 'no-datacenter'
  | 'read-only'
  | 'crashed'
  | 'storage-failed'
  | 'not-loaded'
  | 'hidden'
  | 'internal-error';

export type ProblemCode = RefusalCode | RequestProblemCode;

export const problemSchema = z
  .object({
    type: z.string().meta({
      description: 'Identifies the kind of problem; never changes',
      example: '/problems/vm-not-running',
    }),
    title: z.string().meta({ description: 'Short description of the kind of problem' }),
    status: z.int(),
    detail: z.string().meta({ description: 'What is wrong with this request, and why' }),
    field: z.string().nullable().meta({ description: 'The part of the request that cannot be accepted' }),
    next: z.string().meta({ description: 'What to do next; empty if there is nothing to do' }),
    facts: z.record(z.string(), z.union([z.string(), z.number()])).optional(),
    errors: z
      .array(z.object({ field: z.string(), reason: z.string() }))
      .optional()
      .meta({ description: 'The first errors in the request, if there are several' }),
  })
  .meta({ id: 'Problem' });

export type ProblemDocument = z.infer<typeof problemSchema>;
