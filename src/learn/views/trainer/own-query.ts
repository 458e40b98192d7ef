/**
 * Options for a query that does not call the API, which exempt it from refetching. Every action waits for the on-screen
 * queries to refetch, and must not wait for a drill to be played.
 */
export const OWN_QUERY = { staleTime: 'static', gcTime: 0, retry: false } as const;
