/** Finds the questions that decide the recommendation for an import. Cost and the decision paper share one search. */
import { hashKey, skipToken, useQuery, useQueryClient, type QueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import type { FindQuestions, InquiryJob } from '../model/questions/inquiry.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { Audience } from '../../../lib/browser/audience.ts';
import type { GiveAnswers } from '../../inventory-facts/views/use-answering.ts';

export type AnsweringTools = { findQuestions: FindQuestions; giveAnswers: GiveAnswers };

/** `inputs` identifies the datacenter of `job`. */
type Asked = InquiryJob & { inputs: string };

type Search = { id: string; audience: Audience; canceling: AbortController };

const searches = new WeakMap<QueryClient, Search>();

/** Returns the search with this id, and cancels the one before it, which would otherwise hold its worker. */
const searchOf = (client: QueryClient, id: string): Search => {
  const last = searches.get(client);
  if (last?.id === id) return last;
  if (last) void client.cancelQueries({ predicate: ({ queryHash }) => queryHash === last.id });
  last?.canceling.abort();
  return searches
    .set(client, { id, audience: new Audience(), canceling: new AbortController() })
    .get(client)!;
};

/** Without both arguments, nothing is tried. A search that no component waits for is paused. */
export const useInquiry = (find: FindQuestions | undefined, wanted: Asked | undefined) => {
  const asked = find && wanted;
  const key = ['inquiry', asked?.inputs, asked?.requirements];
  const progressKey = [...key, 'progress'];
  const client = useQueryClient();
  const id = asked && hashKey(key);
  useEffect(() => (id ? searchOf(client, id).audience.join() : undefined), [client, id]);
  const { data, error, isLoading, refetch } = useQuery({
    queryKey: key,
    queryFn: asked
      ? () => {
          const { audience, canceling } = searchOf(client, hashKey(key));
          const onProgress = (share: number) => client.setQueryData(progressKey, share);
          const watch = { onProgress, signal: canceling.signal, whenSeen: audience.whenSeen };
          return find({ job: asked.job, requirements: asked.requirements }, watch);
        }
      : skipToken,
    staleTime: 'static',
    // The user may return from another view, or to earlier targets.
    gcTime: 5 * MINUTE,
    structuralSharing: false,
    retry: false,
  });
  const share = useQuery<number>({ queryKey: progressKey, queryFn: skipToken }).data ?? 0;
  return {
    inquiry: data ?? undefined,
    /** From 0 to 1 while answers are being tried, and otherwise null. */
    progress: isLoading ? share : null,
    error,
    retry: () => error && void refetch(),
  };
};
