/**
 * Turns the scenario of a played story into frames. Seeking back reruns it from the start, which gives the same state.
 * The story has its own engine in the page and its own store, so it never changes the open datacenter. It was checked
 * before, so no action is refused.
 */
import { hasRealNames } from '../../simulation/domain/import/real-names.ts';
import { businessImpactIn } from '../../simulation/engine/answers/business-impact.ts';
import { servicesOfDesign } from '../../simulation/engine/answers/design-services.ts';
import { workIn } from '../../simulation/engine/answers/work.ts';
import { updateTally } from '../../simulation/replay/conditions/tally.ts';
import type { HostId } from '../../simulation/domain/ids.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { StoryAmounts } from '../../simulation/domain/replay/story.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { runToCompletion } from '../../lib/slices.ts';
import { diagnose, forFrames } from '../../simulation/engine/answers/diagnosis/diagnose.ts';
import { filmOf } from '../../simulation/engine/answers/film/film.ts';
import { forecastAction } from '../../simulation/engine/answers/forecast/actions.ts';
import { onSnapshot } from '../../simulation/engine/kernel/snapshot.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import type { Frame } from '../../simulation/protocol/frames.ts';
import type { SeekableRun } from '../../simulation/protocol/seekable-run.ts';
import { fullContent, replayedInfo } from '../../simulation/replay/play/frames.ts';
import { createPlayer, type Step } from '../../simulation/replay/play/player.ts';
import { measuredNow } from './figures.ts';
import { newTake } from './take.ts';

/** A run from the start. `marks` are the instants so far that had events. */
const newRun = (scenario: Scenario, money: StoryAmounts | null) => {
  const take = newTake(scenario, money);
  const { engine, tally } = take;
  const marks: SimMs[] = [];
  const steps = scenario.orders.map((action): Step => ({
    at: action.at,
    take: () => void runTimedAction(engine, action),
  }));
  const afterInstant = () => {
    if (updateTally(tally, engine).length > 0) marks.push(engine.world.now);
  };
  return { take, marks, player: createPlayer(engine, steps, { afterInstant }) };
};

/** Without `marks`, it first plays the scenario to its end to find them. */
export const createSeekableRun = (
  scenario: Scenario,
  money: StoryAmounts | null,
  marks?: readonly SimMs[],
): SeekableRun => {
  let run = newRun(scenario, money);
  const homes = Object.values(run.take.engine.world.vms).map(({ id, lastHost }) => ({ id, home: lastHost }));
  const vmsOf = (hosts: readonly HostId[]) =>
    new Set(homes.flatMap(({ id, home }) => (hosts.includes(home) ? id : [])));
  if (!marks) run.player.runUntil(scenario.untilMs);
  const marked = hasRealNames(scenario) && { realNames: true as const };
  let seq = 0;
  const frameAt = (at: SimMs): Frame => {
    const isBack = at < run.take.engine.world.now;
    if (isBack) run = newRun(scenario, money);
    const full = seq === 0 || isBack || (run.player.nextAt() ?? Infinity) <= at;
    run.player.runUntil(at);
    seq += 1;
    const { world } = run.take.engine;
    // The engine changes its records in place, so the store gets copies.
    return structuredClone<Frame>({
      branch: 'main',
      seq,
      full,
      at,
      transport: { mode: 'paused', speed: 1, reached: 0 },
      ...(full ? fullContent(world) : { changed: {}, removed: {}, events: [] }),
      ...(full && { diagnosis: forFrames(diagnose(world)) }),
      datacenter: full ? { ...replayedInfo(world, seq), ...marked } : null,
    });
  };
  return {
    frameAt,
    measure: (figure, since) => measuredNow(figure, run.take, since),
    businessImpact: () => runToCompletion(businessImpactIn(run.take.engine.world)),
    work: () => runToCompletion(workIn(run.take.engine.world)),
    servicesOn: (hosts) => runToCompletion(servicesOfDesign(run.take.engine.world, vmsOf(hosts))),
    powerLoss: (host) =>
      onSnapshot(run.take.engine.world, (world) => forecastAction(world, { action: 'nodePowerLoss', host })),
    film: () => onSnapshot(run.take.engine.world, (world) => filmOf(world, {})),
    marks: marks ?? [...run.marks],
  };
};
