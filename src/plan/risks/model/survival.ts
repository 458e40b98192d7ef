/** The one answer to "Does it survive the loss of a host?", for a program that reads no sentences. */
import { playedOf, type Analysis } from './analysis.ts';
import { hostVerdictOf } from './host-verdict.ts';
import { verdictsOf } from './verdicts.ts';

/**
 * Returns the worst of the verdicts that the headline prints; null for "cannot tell". Stand-alone hosts always lose
 * their machines, so they count only if there is no cluster.
 */
export const survivesOneHost = (analysis: Analysis): boolean | null => {
  if (!analysis.imported) {
    const played = playedOf(analysis, ({ kind }) => kind === 'host');
    return hostVerdictOf(played, played.length).survives;
  }
  const all = verdictsOf(analysis);
  const ofClusters = all.filter(({ cluster }) => cluster !== null);
  const answers = (ofClusters.length > 0 ? ofClusters : all).map(({ survives }) => survives);
  if (answers.includes(false)) return false;
  return answers.length === 0 || answers.includes(null) ? null : true;
};
