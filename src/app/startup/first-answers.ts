/**
 * A first visit shows figures that were calculated at build time, and does not wait for the API and the rest of the
 * engine.
 */
import type { QueryClient } from '@tanstack/react-query';
import { queryScopeOf } from '../../console/api-hooks/client.tsx';
import { provideAnswers, type KnownAnswer } from '../../console/api-hooks/use-current.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { DatacenterStore } from '../../console/store/datacenter-store.ts';

type First = { default: Scenario; answers: readonly KnownAnswer[] };

/** Returns the datacenter to open, and seeds the query cache with its answers when its first frame arrives. */
export const withFirstAnswers = (first: First, store: DatacenterStore, queries: QueryClient): Scenario => {
  const stop = store.subscribe(({ datacenter, epoch }) => {
    if (!datacenter) return;
    stop();
    if (datacenter.name === first.default.name)
      provideAnswers(queries, queryScopeOf({ run: datacenter.run, epoch }), first.answers);
  });
  return first.default;
};
