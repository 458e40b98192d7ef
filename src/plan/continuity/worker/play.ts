/** Plays one failure with the engine's recovery plan, and reads the result by names. */
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Play, ServiceResult } from '../model/table.ts';
import type { ServiceRow } from '../../../simulation/domain/runbook/judge.ts';
import { fatesIn } from './copies.ts';
import type { StagedFailure } from '../../../simulation/replay/play/failures/stage.ts';
import { readRecovery } from './steps.ts';
import { playStaged, hopelessIn } from '../../../simulation/replay/play/failures/course.ts';

export const playFailure = (world: World, failure: StagedFailure, rows: readonly ServiceRow[]): Play => {
  const result = playStaged(world, failure);
  const { machines, services, copies } = result.outcome;
  const impacts = new Map(services.map((it) => [it.name, it]));
  const { steps, waits } = readRecovery(world, result, failure, rows);
  return {
    strike: failure.strike,
    services: rows.map(({ name }): ServiceResult => {
      const { downtimeMs, worstLostWorkMs: lostWorkMs } = impacts.get(name)!;
      const { waitsFor = downtimeMs === null ? 'staysDown' : 'nothing', lastMachine = null } =
        waits.get(name) ?? {};
      return { downtimeMs, lostWorkMs, waitsFor: lostWorkMs === null ? 'noCopy' : waitsFor, lastMachine };
    }),
    steps,
    withoutCopy: machines.flatMap(({ vm, lostWorkMs }) => (lostWorkMs === null ? world.vms[vm].name : [])),
    ...(hopelessIn(world, result.outcome, rows).length > 0 && { isHopeless: true }),
    fates: fatesIn(world, copies),
  };
};
