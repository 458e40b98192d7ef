/** The facts of the open datacenter as a form. */
import { useQuery } from '@tanstack/react-query';
import { useClient } from '../../../console/api-hooks/client.tsx';
import { useAnswering } from '../../inventory-facts/views/use-answering.ts';
import { useNotify } from '../../../console/ui/layout/notices.tsx';
import { AnswerForm } from '../../inventory-facts/views/answer-form.tsx';
import { fetchJob } from '../../risks/views/fetch-job.ts';
import type { AnsweringTools } from './use-options.ts';

export function ImportAnswers({ findQuestions, giveAnswers }: AnsweringTools) {
  const { apiFetch, view, scope } = useClient();
  const { give, disabled } = useAnswering(giveAnswers, useNotify());
  const { data, error } = useQuery({
    queryKey: [scope, 'facts'],
    queryFn: async ({ signal }) =>
      findQuestions(
        {
          job: await fetchJob({ apiFetch, view }, signal),
          onlyFacts: true,
        },
        { signal, onProgress: () => {} },
      ),
    staleTime: 'static',
  });
  if (error) return <p role="alert">The facts could not be listed. {error.message}</p>;
  if (data === undefined) return <p className="ui-muted">Listing the facts…</p>;
  return (
    data && <AnswerForm facts={data.facts} disabled={disabled} onAnswers={(answers) => void give(answers)} />
  );
}
