import type { Transport } from '../protocol/frames.ts';
import type { LinkError, QueryMessage } from '../protocol/messages.ts';
import type { Answer, HistoryQueryName, QueryName } from '../protocol/queries.ts';
import type { EngineParts } from './environment.ts';
import type { Standing } from './session.ts';

type Reply = { ok: true; value: Answer<QueryName> } | LinkError;

const no = (error: LinkError['error'], message: string): Reply => ({ ok: false, error, message });

/** Answers a query. Queries change nothing, so read-only windows can send them too. */
export const answerQuery = (
  parts: EngineParts,
  standing: Standing | null,
  transport: Transport,
  { name, args }: Exclude<QueryMessage, { name: HistoryQueryName }>,
): Reply => {
  if (!standing) return no('no-datacenter', 'No datacenter is open.');
  const { engine, info, entries, crash } = standing;
  if (!engine) return no('crashed', crash?.message ?? 'The simulation stopped.');
  if (name === 'summary') return { ok: true, value: { datacenter: info, at: engine.world.now, transport } };
  try {
    if (name !== 'state') return { ok: true, value: parts.answer(engine, name, args) };
    return {
      ok: true,
      value: {
        datacenter: info,
        at: engine.world.now,
        hash: parts.stateHash(engine.world),
        transport,
        commands: entries.map(({ entry }) => entry),
      },
    };
  } catch (cause) {
    return no('crashed', cause instanceof Error ? cause.message : String(cause));
  }
};
