/**
 * Subscriptions of array replication. Every action and fault is emitted before it changes anything, so that is when the
 * backlog is updated.
 */
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';

const when = ({ arrays }: World): boolean => allOf(arrays).some(({ replication }) => replication !== null);

export const settles = {
  rule: 'replication.settle',
  class: PRIORITY.fault,
  when,
  synchronous: true,
} as const;
export const replication = [
  settles,
  { rule: 'replication.follows', class: PRIORITY.bookkeeping, when },
] as const;
