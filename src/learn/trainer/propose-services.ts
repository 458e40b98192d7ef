/** Proposes the checks of the business services that a drill affects: available again, downtime, and lost work. */
import { HOUR, MINUTE, type SimMs } from '../../simulation/domain/units.ts';
import { presentServices } from '../../simulation/engine/business/services/defined.ts';
import { ofNamedService } from '../../simulation/replay/conditions/service-readings.ts';
import type { DrillRun } from '../drill/run.ts';
import type { CheckProposal } from '../model/draft.ts';

const MAX_SERVICES = 12;
const MAX_TICKED = 3;
/** Our own assumption of what a learner needs beyond the trainer. */
const SPARE = { share: 0.15, ms: 3 * MINUTE };

const withSpare = (ms: SimMs): SimMs => {
  const step = ms > HOUR ? 5 * MINUTE : MINUTE;
  return Math.ceil((ms + Math.max(SPARE.ms, ms * SPARE.share)) / step) * step;
};

const checksOf = (service: string, solution: DrillRun, idle: DrillRun): CheckProposal[] => {
  const [solved, left] = [solution, idle].map(({ world, tally }) => ofNamedService(world, tally, service));
  // The figures of a service that stays down only reflect the length of the drill.
  if (!solved?.available() || !left) return [];
  const [downtime, lost] = [solved.downtime(), solved.workLost()];
  if (downtime === 0 && lost === 0 && left.available()) return [];
  const common = { service, fixed: null, isOn: false };
  const limit = (
    field: 'downtime' | 'workLost',
    text: string,
    reached: SimMs,
    value: SimMs,
  ): CheckProposal => ({
    ...common,
    id: `${field} of ${service}`,
    kind: 'limit',
    text,
    conditions: [{ service }],
    figure: { field, value, reached, isEdited: false },
  });
  const goal: CheckProposal = {
    ...common,
    id: `service ${service}`,
    kind: 'goal',
    text: `The service ${service} is available`,
    conditions: [{ service, available: true }],
    figure: null,
  };
  return [
    ...(left.available() ? [] : [goal]),
    limit('downtime', `${service} is down for {} at most`, downtime, withSpare(downtime)),
    ...(lost < Infinity
      ? [limit('workLost', `${service} loses {} of work at most`, lost, lost && withSpare(lost))]
      : []),
  ];
};

/**
 * Services come in their order of recovery. The first ones are ticked only after a disaster: in other drills, the checks
 * of the virtual machines already cover them.
 */
export const serviceChecksOf = (solution: DrillRun, idle: DrillRun, isDisaster: boolean): CheckProposal[] =>
  presentServices(solution.world)
    .map(({ name }) => checksOf(name, solution, idle))
    .filter((checks) => checks.length > 0)
    .slice(0, MAX_SERVICES)
    .flatMap((checks, index) =>
      checks.map((check) => ({ ...check, isOn: isDisaster && index < MAX_TICKED })),
    );
