/** Loads a forecast and keeps it up to date. The simulation waits while one is made, so it is requested sparingly. */
import { useQuery } from '@tanstack/react-query';
import { useClient } from './client.tsx';

/** Nothing is requested for a row, an instant or a value that the user only passes. */
export const SETTLE_MS = 200;
const AGAIN_MS = 3_000;
/** A slow forecast is repeated only after this many times its own duration. */
const REST = 20;

type Request<T> = {
  /** When this changes, the old answer is dropped at once. */
  key: readonly unknown[];
  /** What the answer depends on. From time to time it is compared, and the answer is renewed if it has changed. */
  records: () => readonly unknown[];
  load: (signal: AbortSignal) => Promise<T>;
};
type Known<T> = { answer: T; records: readonly unknown[]; tookMs: number };

let lastRequest: Promise<unknown> = Promise.resolve();

/** One at a time, so that an action of the user never waits for several forecasts. */
const inTurn = <T>(request: () => Promise<T>): Promise<T> => {
  const answer = lastRequest.then(request);
  lastRequest = answer.catch(() => {});
  return answer;
};

/** Returns undefined until the answer is there, and null if the request failed. */
export const usePacedForecast = <T>(request: Request<T>): T | null | undefined => {
  const { scope } = useClient();
  const { data, isError } = useQuery<Known<T>>({
    queryKey: [scope, ...request.key],
    queryFn: async ({ signal, client, queryKey }) => {
      await new Promise((goOn) => setTimeout(goOn, SETTLE_MS));
      return inTurn(async () => {
        signal.throwIfAborted();
        const known = client.getQueryData<Known<T>>(queryKey);
        const records = request.records();
        if (known?.records.length === records.length && records.every((one, i) => one === known.records[i]))
          return known;
        const from = performance.now();
        const answer = await request.load(signal);
        return { answer, records, tookMs: performance.now() - from };
      });
    },
    refetchInterval: ({ state }) => Math.max(AGAIN_MS, REST * (state.data?.tookMs ?? 0)),
    staleTime: AGAIN_MS,
    gcTime: 0,
    structuralSharing: false,
  });
  return isError ? null : data?.answer;
};
