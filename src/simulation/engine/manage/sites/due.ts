/** What the rest of the engine needs to know of automatic site failover, whose rules are loaded on demand (R-1330). */
import type { ArrayId, SiteId } from '../../../domain/ids.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { pending } from '../../kernel/queue.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { can } from '../../../domain/versions/versions.ts';

export const TAKES_OVER = 'sites.takesOver';

const when = ({ arrays, clusters }: World): boolean =>
  allOf(arrays).some(({ replication }) => replication?.kind === 'synchronous') &&
  allOf(clusters).some(({ os }) => can(os, 'siteAwareness'));

export const awaitsCopies = { rule: 'sites.awaitCopies', class: PRIORITY.action, when } as const;

/** Returns the site whose copies of an array the cluster is about to make writable. */
export const takingOver = (world: ReadWorld, array: ArrayId): SiteId | null =>
  pending(world.queue).find(({ rule, ids }) => rule === TAKES_OVER && ids.array === array)?.ids.site ?? null;
