/** An error of the API that a view can show, with the reason and the next step. */
import type { ProblemDocument } from '../api/contract/problem.ts';
import type { z } from '../api/contract/schema.ts';

export class ApiProblem extends Error {
  readonly status: number;
  readonly type: string;
  readonly title: string;
  readonly detail: string;
  readonly field: string | null;
  readonly next: string;

  constructor(document: ProblemDocument) {
    super(`${document.detail} ${document.next}`);
    this.name = 'ApiProblem';
    this.status = document.status;
    this.type = document.type;
    this.title = document.title;
    this.detail = document.detail;
    this.field = document.field;
    this.next = document.next;
  }
}

const notOfTheLab = (status: number): ApiProblem =>
  new ApiProblem({
    type: '/problems/internal-error',
    title: 'Unexpected response',
    status,
    detail: `The response, with status ${status}, did not come from Failover Lab.`,
    field: null,
    next: 'Reload the page.',
  });

/**
 * The problem if there was no response at all, for example because a newer version of the app has replaced the file
 * that was requested.
 */
export const noAnswer = (): ApiProblem =>
  new ApiProblem({
    type: '/problems/internal-error',
    title: 'No response',
    status: 0,
    detail: 'There was no response, because a part of the app could not be loaded or has stopped.',
    field: null,
    next: 'Reload the page. Your datacenter will not be lost.',
  });

/** Creates the problem from a response that reports an error. */
export const problemFrom = async (response: Response): Promise<ApiProblem> => {
  const { problemSchema } = await import('../api/contract/problem.ts');
  const read = problemSchema.safeParse(await response.json().catch(() => null));
  return read.success ? new ApiProblem(read.data) : notOfTheLab(response.status);
};

/** Returns the content of a successful response, checked against the contract. */
export const contentOf = async (response: Response, schema: z.ZodType): Promise<unknown> => {
  const read = schema.safeParse(await response.json().catch(() => undefined));
  if (!read.success) throw notOfTheLab(response.status);
  return read.data;
};
