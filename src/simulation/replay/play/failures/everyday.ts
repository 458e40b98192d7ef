/** What an administrator does after an everyday failure: wait for an assumed repair, or fail over if data cannot be reached. */
import { type Strike, isOfRunbook } from '../../../domain/failures/strike.ts';
import type { World } from '../../../engine/kernel/world.ts';
import type { StagedFailure } from './cases.ts';
import { type SimMs, HOUR } from '../../../domain/units.ts';
import { figureMs } from '../../../domain/business-figures/figures.ts';
import { figuresIn } from '../../../engine/business/figures/figures.ts';
import { type Schedule, hostScheduleIn } from '../../../engine/answers/recovery/disaster-steps.ts';
import { type Rehearsal, CALM_MS } from '../../../engine/answers/recovery/rehearsal.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { recoverFromDisaster } from '../../../engine/answers/recovery/disaster-play.ts';
import { patchHost } from '../../../engine/answers/recovery/patching.ts';
import { recoveryMsOf } from '../../../domain/backup/equipment.ts';
import { named } from '../../../engine/checks/names.ts';
import type { Fault } from '../../../domain/faults.ts';
import { decisionAfter } from '../../../engine/answers/recovery/failover-decision.ts';

const REPAIRS = {
  switch: 'switchFailsMinutes',
  adapter: 'networkPathMinutes',
  path: 'networkPathMinutes',
  controller: 'controllerFailsMinutes',
  drive: 'arrayReplaceHours',
  host: 'serverStopsMinutes',
  storage: 'arrayFailsMinutes',
  patching: 'restartMinutes',
  array: 'arrayReplaceHours',
  site: 'siteDestroyedMinutes',
  ransomware: 'containHours',
} as const;

/** Returns the assumed time until what has failed works again. Equipment has a time of its own. */
export const repairFigureOf = ({ failure, part }: Strike) =>
  REPAIRS[part && part !== 'equipment' ? part : failure];

export const repairMsOf = (world: World, strike: Strike): SimMs =>
  figureMs(figuresIn(world), repairFigureOf(strike));

/** Without a copy to fail over to, nobody acts before the repair of a part: that would only move the problem. */
const scheduleOf = (before: World, strike: Strike, fault: Fault): Schedule => {
  const decision = decisionAfter(before, fault);
  if (isOfRunbook(strike)) return { ...hostScheduleIn(before), decision };
  const repairedAt = before.now + repairMsOf(before, strike);
  const decidedAt = decision ? before.now + decision.afterMs : Infinity;
  return { beginsAt: Math.min(decidedAt, repairedAt), decidedAt, repairedAt, decision };
};

function* awaitRepair(play: Rehearsal, before: World, strike: Strike, schedule: Schedule): Sliced<void> {
  const { world } = play;
  if (isOfRunbook(strike)) return yield* recoverFromDisaster(play, schedule);
  play.runUntil(Math.min(world.now + CALM_MS, schedule.beginsAt));
  const isApplicationDown = () =>
    Object.values(before.guestClusters).some(({ id, outage }) => !outage && world.guestClusters[id].outage);
  // Hours in which nothing waits need not be played.
  if (play.down.size > 0 || play.endsAt > world.now + CALM_MS) yield* recoverFromDisaster(play, schedule);
  else if (isApplicationDown())
    yield* recoverFromDisaster(play, { ...schedule, beginsAt: schedule.repairedAt });
  // A guest cluster that has given up tries again within an hour.
  for (const end = world.now + HOUR + CALM_MS; isApplicationDown() && world.now < end;)
    play.runUntil(world.now + CALM_MS);
}

export const everydayRecoveryOf = (
  before: World,
  { strike, fault }: StagedFailure,
  onWaiting?: Schedule['onWaiting'],
) =>
  function* (play: Rehearsal): Sliced<void> {
    if (fault === null)
      return yield* patchHost(
        play,
        named(before, 'hosts', strike.subject!)!.id,
        repairMsOf(before, strike),
        onWaiting,
      );
    if (fault.kind === 'equipmentFailure')
      return play.runUntil(before.now + recoveryMsOf(before.servers[fault.server].equipment!) + CALM_MS);
    // All drives of the node fail.
    if (fault.kind === 'driveFailure') while (play.order('injectFault', { fault }));
    yield* awaitRepair(play, before, strike, { ...scheduleOf(before, strike, fault), onWaiting });
  };
