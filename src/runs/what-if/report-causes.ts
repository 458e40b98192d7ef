/** Which events had a part in some outages. The records name suspects, and a play without each decides. */
import { periodOf, type Effect, type Trial } from './report-trials.ts';
import { weaknessesAt, type Weakness } from './report-weakened.ts';
import type { Fact } from '../../domain/facts.ts';
import { explanationIn } from '../../engine/answers/outage-list.ts';
import type { World } from '../../engine/kernel/world.ts';
import { repairBefore } from './report-endings.ts';
import { isAction } from '../../engine/answers/moments.ts';
import type { VmOutage } from './replay.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';

/** Explaining an outage is costly, and those of one cause are much alike. */
const MOST_EXPLAINED = 32;

export type Inquiry = { world: World; facts: readonly Fact[]; trial: Trial };

export type Verdict = {
  /** The events besides the root that made the outages larger or longer, in order. */
  harmed: Effect[];
  /** The repairs and actions that shortened them. */
  helped: Effect[];
  /** The states that the major ones among the earlier events had left. */
  weaknesses: Weakness[];
};

const isInput = ({ kind, cause }: Fact): boolean =>
  cause === 0 && (kind === 'faultInjected' || kind === 'faultHealed' || kind === 'ordered');

export const verdictOn = (
  { world, facts, trial }: Inquiry,
  root: Fact | null | undefined,
  outages: readonly VmOutage[],
): Verdict => {
  if (!root) return { harmed: [], helped: [], weaknesses: [] };
  const explain = explanationIn(world);
  const recordedFor = (it: VmOutage) => {
    const { circumstances, setbacks } = explain(it);
    return [...circumstances, ...setbacks].filter(isInput);
  };
  const recorded = outages.slice(0, MOST_EXPLAINED).map(recordedFor);
  const weaknesses = weaknessesAt(world, root, facts);
  // Its node is back, but its data or its vote are not.
  for (const event of recorded[0])
    if (
      event.id < root.id &&
      faultOf(event) === 'nodePowerLoss' &&
      weaknesses.every((it) => it.event !== event)
    )
      weaknesses.push({
        event,
        name: nameIn(world)(event.ids.host!),
        state: 'was recovering from a power loss',
      });
  const { to } = periodOf(outages, world.now);
  const running = new Set(
    Object.values(world.jobs).flatMap(({ because, endedAt }) =>
      (endedAt ?? Infinity) > root.at ? because : [],
    ),
  );
  const during = facts.filter((it) => isInput(it) && it.at <= to && (it.id > root.id || running.has(it.id)));
  const suspects = [
    ...new Set([...recorded.flat(), ...weaknesses.map(({ event }) => event), ...during]),
  ].filter(({ id }) => id !== root.id);
  const asRecorded = (): Effect[] => {
    const repairs = [root, ...recorded[0]].flatMap((it) => repairBefore(outages, it, facts) ?? []);
    return suspects
      .toSorted((a, b) => a.id - b.id)
      .flatMap((event): Effect[] => {
        if (recorded.some((it) => it.includes(event)))
          return [{ event, did: 'harmed', isMajor: recorded[0].includes(event) }];
        return isAction(event) ? [{ event, did: 'helped', isMajor: repairs.includes(event) }] : [];
      });
  };
  const effects = trial(outages, suspects, root) ?? asRecorded();
  const harmed = effects
    .filter(({ did, event }) => did === 'harmed' && event.kind !== 'faultHealed')
    // The loss of one controller only makes guests boot more slowly.
    .map((it) => ({
      ...it,
      isMajor:
        it.isMajor && (faultOf(it.event) !== 'controllerFailover' || faultOf(root) === 'controllerFailover'),
    }));
  return {
    harmed,
    helped: effects.filter(({ did, event }) => did === 'helped' && during.includes(event)),
    weaknesses: weaknesses.filter((it) => harmed.some(({ event, isMajor }) => isMajor && event === it.event)),
  };
};
