/** Describes why a job failed. The event texts are loaded on demand. */
import { useCallback } from 'react';
import type { JobRow } from '../../store/selectors/job-rows.ts';
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import { lazyValue } from '../../ui/loading/lazy.tsx';

export type ErrorText = (error: JobRow['error']) => string | null;

const [useEventTexts] = lazyValue(() => import('../../../simulation/domain/outages/event-text.ts'));

export const useErrorText = (): ErrorText => {
  const texts = useEventTexts();
  const nameOf = useNameOf();
  const isRedacted = useDatacenter((state) => state.isRedacted);
  return useCallback(
    (error) => {
      if (error === null) return null;
      if (error.fact === null)
        return isRedacted ? HIDDEN.cause : 'The event that ended this job is no longer stored.';
      if (texts === null) return '…';
      // The cause names the host and what happened to it, which the failure alone often does not.
      return [error.fact, error.cause]
        .flatMap((event) => (event === null ? [] : `${texts.eventSentence(event, nameOf)}.`))
        .join(' ');
    },
    [texts, nameOf, isRedacted],
  );
};
