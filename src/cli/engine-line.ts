/**
 * Serves the management API from an engine in this process. Simulated time passes only while a command waits. The
 * file's timed actions run meanwhile, and a refused one is skipped.
 */
import { createApiFetch } from '../../mocks/handlers.ts';
import type { ApiEnvironment } from '../../mocks/http/resolver.ts';
import { ROUTES } from '../api/client/routes.ts';
import type { JobId } from '../simulation/domain/ids.ts';
import type { SimMs } from '../simulation/domain/units.ts';
import type { Engine } from '../simulation/engine/engine.ts';
import { answer } from '../simulation/engine/answers/queries.ts';
import type { Link } from '../simulation/worker/client/link.ts';
import type { JournalEntry } from '../simulation/protocol/commands.ts';
import type { Answer, QueryArgs, QueryName, WorldQueryName } from '../simulation/protocol/queries.ts';
import { replayedInfo } from '../simulation/replay/play/frames.ts';
import { endOfWait } from '../simulation/replay/play/end-of-wait.ts';
import { createPlayer, type Step } from '../simulation/replay/play/player.ts';
import type { DatacenterLink } from '../powershell/connection/connection.ts';
import { NotSimulated } from '../powershell/language/errors.ts';

const BASE = new URL('http://failover-lab.invalid/');

const linkTo = (engine: Engine): Pick<Link, 'ask' | 'send' | 'timeline'> => {
  const { world } = engine;
  const transport = { mode: 'paused', speed: 1, reached: 0 };
  const started = new Map<JobId, Answer<'jobAction'>>();
  const valueOf = (name: QueryName, args: unknown) => {
    if (name === 'jobAction') return started.get((args as QueryArgs<'jobAction'>).job) ?? null;
    return name === 'summary'
      ? { datacenter: replayedInfo(world, 1), at: world.now, transport }
      : answer(engine, name as WorldQueryName, args as QueryArgs<WorldQueryName>);
  };
  return {
    // The cast is needed because the compiler cannot match the answer to the query's name.
    ask: async (name, args) => ({ ok: true, value: valueOf(name, args) as never }),
    // Cmdlets ask only whether a drill is open.
    timeline: async () => ({ ok: true, value: { exercise: null } as never }),
    send: async (name, args) => {
      const reply = engine.order(name, args);
      const { job } = (reply.ok ? reply.value : {}) as { job?: JobId };
      if (job) started.set(job, { at: world.now, name, args } as JournalEntry);
      return reply;
    },
  };
};

type Options = {
  /** The timed steps to run as time passes. */
  steps?: readonly Step[];
  /** The time beyond which no command waits, and the error message for reaching it. */
  limit: { at: SimMs; message: string };
};

export const engineLine = (engine: Engine, { steps = [], limit }: Options): DatacenterLink => {
  const player = createPlayer(engine, steps);
  player.runUntil(engine.world.now);
  // Cmdlets read and act. They open no files, and use neither the clock nor the history.
  const environment = { link: linkTo(engine), base: BASE } as ApiEnvironment;
  return {
    apiFetch: createApiFetch(environment),
    routes: () => ROUTES,
    pass: async ({ until, endsWith }) => {
      if (engine.world.now >= limit.at) throw new NotSimulated(limit.message);
      const end = Math.min(until ?? Infinity, limit.at);
      const isOver = endOfWait(engine.world, { until: end, endsWith });
      while (!isOver()) player.runUntil(Math.min(end, player.nextAt() ?? end));
    },
    jumps: () => 0,
    realMs: () => 0,
  };
};
