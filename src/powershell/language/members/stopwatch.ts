/** The stopwatch with which scripts limit their waits. It measures simulated time. */
import type { InterpreterHost } from '../host.ts';
import { TimeSpan } from '../values.ts';
import { method, objectType } from './builtin.ts';

/** `since` is null while it is stopped. `earlierMs` is what it measured before it was last started. */
type Stopwatch = { host: InterpreterHost; since: number | null; earlierMs: number };

const elapsedMs = async ({ host, since, earlierMs }: Stopwatch): Promise<number> =>
  earlierMs + (since === null ? 0 : (await host.now()) - since);

const button = (isRunning: boolean, keepsTime: boolean) =>
  method<Stopwatch>(0, 0, async (it) => {
    it.earlierMs = keepsTime ? await elapsedMs(it) : 0;
    it.since = isRunning ? await it.host.now() : null;
    return undefined;
  });

export const STOPWATCH = objectType<Stopwatch>({
  name: 'System.Diagnostics.Stopwatch',
  properties: {
    IsRunning: ({ since }) => since !== null,
    Elapsed: async (it) => new TimeSpan(await elapsedMs(it)),
    ElapsedMilliseconds: elapsedMs,
  },
  methods: {
    Start: button(true, true),
    Stop: button(false, true),
    Restart: button(true, false),
    Reset: button(false, false),
  },
});
