/**
 * Options of a query that does not ask the API. Every action waits until the queries on screen were made again, and
 * must not wait for a drill to be played.
 */
export const OWN_QUERY = { staleTime: 'static', gcTime: 0, retry: false } as const;
