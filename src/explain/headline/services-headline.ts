/** The headline while all virtual machines run, and services are still not as they should be. */
import { sentences } from '../../domain/diagnosis/wording.ts';
import { serviceSentence, type TroubledService } from '../../domain/services/status.ts';
import { formatQuantity } from '../../format/format.ts';
import type { Headline } from './headline.ts';

/** Tells the services in the worst state, and the cause of the first. `calm`: the headline that it replaces. */
export const servicesHeadline = (troubled: readonly TroubledService[], calm: Headline): Headline => {
  const [worst] = troubled;
  const count = troubled.filter(({ state }) => state === worst.state).length;
  return {
    tone: 'warning',
    sentence: `${formatQuantity(count, 'service is', 'services are')} ${worst.state.toLowerCase()}.`,
    detail: sentences(serviceSentence(worst), calm.detail),
  };
};
