/** Texts about shortages of memory and disk space. */
import { formatMB } from '../../../lib/format/format.ts';
import { listed } from '../text/listed.ts';
import { withDetail, type ProblemPredicate } from './predicate.ts';

/** `lost`: the nodes without which the memory is not enough. */
export const overCommittedLine = (lost: readonly string[]): ProblemPredicate => {
  const when =
    lost.length === 0
      ? 'even with all nodes'
      : `if, for example, ${listed(lost)} ${lost.length > 1 ? 'are' : 'is'} lost`;
  return withDetail('is over-committed', `${when}, there is not enough memory for all virtual machines`);
};

export const spaceLeftText = ({ sizeMB, usedMB }: { sizeMB: number; usedMB: number }): string =>
  `has ${formatMB(sizeMB - usedMB)} of free space left`;
