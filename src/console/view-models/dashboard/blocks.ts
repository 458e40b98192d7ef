/** An amount as blocks in a row: the memory of a host, or the capacity of an array. */
import type { AppKey } from '../../../simulation/domain/machines/guests.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { formatCount, formatMB } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';

export type Block = {
  id: string;
  name: string;
  sizeMB: number;
  /**
   * `reserved` is space used by something other than a virtual machine or LUN. The last four take no memory on their
   * host.
   */
  look:
    | 'plain'
    | 'reserved'
    | 'restarted'
    | 'moving'
    | 'failed'
    | 'chosen'
    | 'free'
    | 'former'
    | 'awaited'
    | 'down'
    | 'left';
  /** The tooltip: name, size, and the meaning of `look`. */
  tip: string;
  app?: AppKey;
  /** The number of copies that the block is divided into. */
  copies?: number;
};

/** Merges adjacent blocks that have the same `look` and are each smaller than `minMB`. */
export const mergedBlocks = (blocks: readonly Block[], minMB: number): Block[] => {
  const runs: Block[][] = [];
  for (const block of blocks) {
    const last = runs.at(-1)?.[0];
    if (last?.look === block.look && last.sizeMB < minMB && block.sizeMB < minMB) runs.at(-1)!.push(block);
    else runs.push([block]);
  }
  return runs.map((run) => {
    if (run.length === 1) return run[0];
    const [{ id, look }] = run;
    const sizeMB = sumOf(run, (block) => block.sizeMB);
    return {
      id: `from ${id}`,
      name: formatCount(run.length),
      sizeMB,
      look,
      tip: `${listed(
        run.map(({ name }) => name),
        3,
      )}: ${formatMB(sizeMB)}`,
    };
  });
};

/** Returns the prefix, such as "VM-", that all names with a prefix share, or an empty string. */
export const prefixOfPrefixedNames = (names: Iterable<string>): string => {
  const parts = Array.from(names, (name) => name.split(/(?<=[-_])(?=\D)/).slice(0, -1)).filter(
    ({ length }) => length > 0,
  );
  if (parts.length < 2) return '';
  const differs = parts[0].findIndex((part, i) => parts.some((other) => other[i] !== part));
  return (differs < 0 ? parts[0] : parts[0].slice(0, differs)).join('');
};
