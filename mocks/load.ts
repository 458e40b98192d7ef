/** Handles the queries of load over time. */
import type { LoadSubject } from '../src/domain/load/history.ts';
import type { Call, Handlers } from './handling.ts';
import { linkProblem, refused } from './problem.ts';

const history = async (
  { link, query: { period }, view }: Pick<Call<'vmLoad'>, 'link' | 'query' | 'view'>,
  field: 'vm' | 'host' | 'lun',
  id: LoadSubject,
) => {
  const found = await link.ask('loadHistory', { of: id, period }, view);
  if (!found.ok) return linkProblem(found, view);
  return found.value
    ? { body: found.value }
    : refused({ ok: false, because: `unknown-${field}`, field, facts: { id } });
};

export const load = {
  vmLoad: (call) => history(call, 'vm', call.params.vm),
  hostLoad: (call) => history(call, 'host', call.params.host),
  lunLoad: (call) => history(call, 'lun', call.params.lun),
} satisfies Partial<Handlers>;
