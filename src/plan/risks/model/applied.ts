/** The texts for the changes and answers that were applied to a datacenter. */
import type { Survey } from './analysis.ts';
import { isTried, type AppliedChange } from '../../../simulation/domain/replay/applied-change.ts';
import { questionText } from './in-risks.ts';
import { fixCandidateText } from './risk-text.ts';

export const triedText = ({ fixes = [], edited, ...rest }: AppliedChange): string =>
  `With ${edited ? 'edits of the datacenter file' : fixCandidateText({ ...rest, fixes: fixes.filter(({ kind }) => kind !== 'answer') })}.`;

const answerTexts = ({ fixes = [] }: AppliedChange): string[] =>
  fixes.flatMap((fix) =>
    fix.kind === 'answer' ? `${questionText(fix.assumption)} ${fix.isYes ? 'Yes' : 'No'}.` : [],
  );

export type AppliedList = { title: string; items: string[] };

/** Lists the changes, then the answers, each in the order in which they were applied. Empty lists are left out. */
export const appliedLists = ({
  applied = [],
  imported,
}: Pick<Survey, 'applied' | 'imported'>): AppliedList[] =>
  [
    {
      title: imported ? 'Changes that were only tried here, not in your files' : 'Applied changes',
      items: applied.filter(isTried).map(triedText),
    },
    { title: 'Your answers', items: applied.flatMap(answerTexts) },
  ].filter(({ items }) => items.length > 0);
