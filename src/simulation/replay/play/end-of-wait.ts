import type { ScriptWait } from '../../domain/replay/script-wait.ts';
import type { World } from '../../engine/kernel/world.ts';

/**
 * Returns the test of whether a wait that begins now is over. The worker and the command line both apply it after each
 * instant, so they wake a script at the same times.
 */
export const endOfWait = (world: World, { until, endsWith }: ScriptWait): (() => boolean) => {
  const { nextFact: nextEvent } = world;
  const hasEnded = () =>
    endsWith === 'event'
      ? world.nextFact !== nextEvent
      : endsWith !== null && world.jobs[endsWith]?.state !== 'running';
  return () => world.now >= (until ?? Infinity) || hasEnded();
};
