/**
 * What was refused, why, and what to do next, in an administrator's words. `next` begins with a verb for something that
 * the console offers; it is empty where there is nothing to do. `{word}` is filled from the refusal's values (`facts`),
 * and `{count|disk|disks}` becomes "1 disk" or "3 disks". `{LUN}` becomes "LUN", or "volume" in a pool. A
 * value `next` replaces the usual next step, where the state of the datacenter needs another.
 */
export type RefusalInfo = { title: string; reason: string; next: string };

/** Returns "is in {state}" for "Saved State", the only state that is a noun. */
const stateClause = ({ state }: Record<string, string | number>): string =>
  state === 'Saved State' ? 'is in {state}' : 'is {state}';

const fill = (text: string, facts: Record<string, string | number>) =>
  text
    .replaceAll('is {state}', stateClause(facts))
    .replace(/\{(\w+)(?:\|([^|}]+)\|([^|}]+))?\}/g, (_, word: string, one?: string, many?: string) => {
      const value = facts[word] ?? (word === 'LUN' ? word : '?');
      return one === undefined ? String(value) : `${value} ${Number(value) === 1 ? one : many}`;
    });

export const fillRefusal = (info: RefusalInfo, facts: Record<string, string | number>): RefusalInfo => ({
  title: fill(info.title, facts),
  reason: fill(info.reason, facts),
  next: String(facts.next ?? fill(info.next, facts)),
});

/** Joins the reason and the next step, for places that show them as one text. */
export const reasonAndNext = ({ reason, next }: Pick<RefusalInfo, 'reason' | 'next'>): string =>
  next === '' ? reason : `${reason} ${next}`;
