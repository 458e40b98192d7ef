/**
 * Checks "All is well" and a green ending against the simulated failure tolerance, because the listed warnings do not cover every reason
 * why a failover can go wrong.
 */
import type { Tolerance } from '../../../simulation/domain/clusters/tolerance.ts';
import { lowered } from '../../../simulation/domain/diagnosis/wording.ts';
import type { NameOf } from '../../../simulation/domain/outages/event-text.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import type { Headline } from './headline.ts';
import { fitting, MAX_DETAIL_LENGTH, MAX_SENTENCE_LENGTH } from './forms.ts';
import { ALL_IS_WELL } from './problem-rows.ts';

/** Completes "Losing HVNODE01 would …". */
export const lossEffectOf = ({ keepsQuorum, down }: NonNullable<Tolerance['limit']>): string =>
  keepsQuorum ? `leave ${formatQuantity(down, 'virtual machine')} down` : 'stop the cluster';

/** Whether a headline reassures, so that the tolerance must confirm it. */
export const reassures = ({ tone }: Headline): boolean => tone === 'calm' || tone === 'good';

/** Replaces "All is well", or the second sentence of good news, with a warning if the loss of one node is not survived. */
export const withTolerance = (
  headline: Headline,
  tolerance: Tolerance | undefined,
  nameOf: NameOf,
): Headline => {
  const limit = tolerance?.limit;
  const isGood = headline.tone === 'good';
  if (!(isGood || headline.sentence === ALL_IS_WELL) || limit?.hosts.length !== 1) return headline;
  const forms = [nameOf(limit.hosts[0]), 'one node'].map(
    (host) => `Losing ${host} would ${lossEffectOf(limit)}`,
  );
  const text = isGood
    ? {
        detail: fitting(
          forms.map((form) => `But ${lowered(form)}`),
          MAX_DETAIL_LENGTH,
        ),
      }
    : { sentence: fitting(forms, MAX_SENTENCE_LENGTH) };
  return { ...headline, tone: 'warning', ...text };
};
