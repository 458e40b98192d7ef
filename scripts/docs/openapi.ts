/** The OpenAPI document, written from the table of operations. For the build and for tests; the app serves the file. */
import { createDocument, type ZodOpenApiOperationObject, type ZodOpenApiPathsObject } from 'zod-openapi';
import type { Operation } from '../../src/api/contract/operation.ts';
import { OPERATIONS } from '../../src/api/contract/operations.ts';
import { PROBLEM_MEDIA_TYPE, problemSchema } from '../../src/api/contract/problem.ts';
import { z } from '../../src/api/contract/schema.ts';
import { GESTURE } from '../../src/api/contract/timeline-operations.ts';
import { ACTIONS } from '../../src/simulation/domain/actions.ts';

const view = {
  branch: z
    .string()
    .optional()
    .meta({ description: 'Id of a branch of the simulated history. Default: `current`', example: 'main' }),
  asOf: z.string().optional().meta({
    description: '`live`, simulated milliseconds, or `shown` for the time that this window shows',
    example: 'live',
  }),
};

const HEADERS = {
  key: z.string().max(100).optional().meta({
    description: 'If a request is repeated with the same key, it gets the first response and changes nothing',
  }),
  gesture: z
    .string()
    .regex(GESTURE.pattern)
    .optional()
    .meta({ description: 'Actions with the same value are one Undo' }),
  match: (what: string) =>
    z
      .string()
      .optional()
      .meta({ description: `The request is carried out only if this is still the ETag of ${what}` }),
};

const problemResponse = (description: string) => ({
  description,
  content: { [PROBLEM_MEDIA_TYPE]: { schema: problemSchema } },
});

const headersOf = (name: string, { method, ifMatch }: Operation) =>
  z.object({
    ...(method !== 'GET' && { 'Idempotency-Key': HEADERS.key }),
    ...((name in ACTIONS || name === 'carryOutPlan') && { Gesture: HEADERS.gesture }),
    ...(ifMatch !== null && { 'If-Match': HEADERS.match(ifMatch) }),
  });

const described = (name: string, operation: Operation): ZodOpenApiOperationObject => {
  const { tag, summary, params, query, body, answer } = operation;
  return {
    operationId: name.replace(':', '-'),
    tags: [tag],
    summary,
    requestParams: {
      path: params,
      query: z.object({ ...(query as z.ZodObject).shape, ...view }),
      header: headersOf(name, operation),
    },
    // No body is read as an empty one.
    ...(body && {
      requestBody: {
        ...(!body.safeParse({}).success && { required: true }),
        content: { 'application/json': { schema: body } },
      },
    }),
    responses: {
      [`${answer.status}` as '200']: {
        description: answer.status === 202 ? 'Accepted; a job carries out the action' : 'Done',
        content: { 'application/json': { schema: answer.schema } },
      },
      '4XX': problemResponse('The request is invalid, or the datacenter does not allow it at the moment'),
      '5XX': problemResponse('Failover Lab cannot process the request'),
    },
  };
};

export const openApiDocument = (version: string) => {
  const paths: ZodOpenApiPathsObject = {};
  for (const [name, operation] of Object.entries(OPERATIONS) as [string, Operation][]) {
    const path = (paths[operation.path] ??= {});
    path[operation.method.toLowerCase() as 'get'] = described(name, operation);
  }
  return createDocument({
    openapi: '3.1.0',
    info: {
      title: 'Failover Lab management API',
      version,
      description:
        'The management server of a simulated datacenter. It runs in the browser tab that shows it. If a field appears twice in an object of a body, the last one counts; a query parameter that is not a list is refused the second time.',
    },
    servers: [{ url: './api/v1' }],
    paths,
  });
};
