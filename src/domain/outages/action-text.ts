/** An action among sentences. Its event has only the label of its command, which reads like an instruction. */
import { jobLabel } from '../actions.ts';
import type { Fact } from '../facts.ts';
import { factText, type NameOf } from './fact-text.ts';

const NOUNS = [
  ['restartHost', 'restart'],
  ['shutDownHost', 'shutdown'],
  ['evictNode', 'eviction'],
  ['evacuateNode', 'evacuation'],
  ['updateCluster', 'update'],
  ['quickMigrate', 'quick migration'],
  ['liveMigrate', 'live migration'],
] as const;

/** A clause for an `ordered` event. It claims only the beginning, because the job can fail. */
export const actionText = (order: Fact, nameOf: NameOf): string => {
  const noun = NOUNS.find(([kind]) => jobLabel(kind) === order.data!.command)?.[1];
  return noun
    ? `the ${noun} of ${order.data!.subject} began`
    : `the action "${factText(order, nameOf)}" was started`;
};
