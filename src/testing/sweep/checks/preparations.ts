/** Checks the preparations of an upgrade: a required one that is missing refuses it, and any other is in its warnings. */
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import { UPGRADE_GENERATORS } from '../../../simulation/engine/testing/random-upgrades.ts';
import { judged, skipped } from '../counts.ts';
import { differs } from './forecasts.ts';

export const untruePreparations = (engine: Engine, dice: Dice): string[] => {
  const { name, args } = UPGRADE_GENERATORS[dice.pick(['upgradeHost', 'upgradeCluster'] as const)](
    engine,
    dice,
  );
  const host = 'host' in args ? args.host : undefined;
  const cluster = 'host' in args ? engine.world.hosts[args.host].cluster : args.cluster;
  const preparations = cluster && answer(engine, 'upgradePreparations', { cluster, host });
  if (!Array.isArray(preparations) || preparations.length === 0) return skipped('nothing to upgrade');
  const missing = preparations.filter(({ problem }) => problem !== null);
  const reply = fork(engine).order<typeof name>(name, args);
  if (missing.some(({ isRequired }) => isRequired))
    return judged('refused', differs(`preparations of ${name}: acceptance`, false, reply.ok));
  if (!reply.ok) return skipped('refused for another reason');
  const [told, warned] = [missing.map(({ problem }) => problem), reply.value.warnings ?? []];
  return judged('accepted', differs(`preparations of ${name}: the warnings`, told.join(), warned.join()));
};
