/** Gives components access to the API: how to send requests, and which branch and time they ask about. */
import { createContext, useContext, type ReactNode } from 'react';
import { QueryClient } from '@tanstack/react-query';
import type { View } from '../../api/contract/query.ts';
import type { ApiFetch } from '../../api/client/call.ts';
import { isRefusal, type ApiProblem } from '../../api/client/problem.ts';

/** An action's operation, with its path parameters and the fields of its body. */
export type ActionRequest = { name: string; fields: object };

export type Client = {
  apiFetch: ApiFetch;
  view: View;
  run: number;
  epoch?: number;
  /** Awaited before each action. It may ask the user, such as whether to continue from the past, and rejects on a no. */
  beforeAction?: (action?: ActionRequest) => Promise<void>;
  /** Shows the user a failed request that no form can show. */
  report?: (problem: ApiProblem) => void;
};

const ClientContext = createContext<Client | null>(null);

export const ClientProvider = ({ client, children }: { client: Client; children: ReactNode }) => (
  <ClientContext value={client}>{children}</ClientContext>
);

export const queryScopeOf = ({ run, epoch }: Pick<Client, 'run' | 'epoch'>): string => `${run} ${epoch}`;

/**
 * Returns the client and its `scope`, which changes with the datacenter and with every jump in time. A response is
 * shown only in the scope that requested it.
 */
export const useClient = (): Client & { scope: string } => {
  const client = useContext(ClientContext);
  if (!client) throw new Error('no ClientProvider above this component');
  return { ...client, scope: queryScopeOf(client) };
};

/**
 * Creates the client for queries. It works offline, because the simulation runs on this computer, and it does not
 * repeat refused requests.
 */
export const createQueryClient = (): QueryClient =>
  new QueryClient({
    defaultOptions: {
      queries: {
        networkMode: 'always',
        retry: (count, error) => !isRefusal(error) && count < 2,
        refetchOnWindowFocus: false,
        staleTime: 0,
        // Keys change with every jump in time, and old ones are not asked for again.
        gcTime: 5_000,
      },
      mutations: { networkMode: 'always', retry: false },
    },
  });
