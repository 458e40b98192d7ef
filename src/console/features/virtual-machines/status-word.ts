/** The glossary terms for statuses that a newcomer may misunderstand. */
import type { VmStatus } from '../../../simulation/domain/machines/vm-status.ts';
import type { ExplainedWord } from '../../ui/text/explained.tsx';

export const STATUS_WORDS: Partial<Record<VmStatus, ExplainedWord>> = {
  'Saved State': 'savedState',
  Paused: 'paused',
  'Paused-Critical': 'pausedCritical',
};
