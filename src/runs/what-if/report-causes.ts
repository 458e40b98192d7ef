/** Which events had a part in some outages. The records name suspects, and a play without each decides. */
import { jobLabel } from '../../domain/actions/job-labels.ts';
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
import { factOf, chainOf } from '../../engine/kernel/history.ts';
import { MINUTE } from '../../domain/units.ts';
import { actionNoun } from '../../domain/outages/action-text.ts';
import { poolsIn } from '../../engine/hardware/pools.ts';
import { rejoinOf } from '../../engine/answers/comebacks.ts';
import { LONGEST_PAUSE_MS } from '../../domain/outages/chronicle.ts';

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
  /** Another event of the same minute would have done the same harm alone. */
  isRootIdle: boolean;
};

const isInput = ({ kind, cause }: Fact): boolean =>
  cause === 0 && (kind === 'faultInjected' || kind === 'faultHealed' || kind === 'ordered');

/** Such a fault takes down every machine, however many nodes there are. */
export const isTotal = ({ arrays }: World, fact: Fact): boolean =>
  faultOf(fact) === 'sitePowerLoss' || (faultOf(fact) === 'arrayDown' && Object.keys(arrays).length === 1);

const isCause = (
  world: World,
  { event, vms, isMajor }: Effect,
  root: Fact,
  outages: readonly VmOutage[],
): boolean => {
  // The loss of one controller only makes guests boot more slowly.
  if (faultOf(event) === 'controllerFailover' && faultOf(root) !== 'controllerFailover') return false;
  if (isTotal(world, root) && event.id < root.id && event.kind === 'ordered') return false;
  // An earlier event often changes only which machines run on the host that fails.
  const hit = outages.filter(
    ({ vm, because }) =>
      vms.includes(vm) && (event.id > root.id || factOf(world.history, because)?.ids.host !== root.ids.host),
  );
  return isMajor || 3 * hit.length >= outages.length;
};

const recoveryState = (world: World, event: Fact, root: Fact, facts: readonly Fact[]): string => {
  const kind = faultOf(event);
  if (kind === 'driveFailure') return 'was still rebuilding the data of a failed drive';
  if (poolsIn(world).length > 0 && (rejoinOf(world, event, facts)?.id ?? Infinity) < root.id)
    return 'was still catching up on data';
  return `was still recovering from ${kind === 'partition' ? 'its isolation' : kind ? 'a power loss' : 'its restart'}`;
};

export const verdictOn = (
  { world, facts, trial }: Inquiry,
  root: Fact | null | undefined,
  outages: readonly VmOutage[],
): Verdict => {
  if (!root) return { harmed: [], helped: [], weaknesses: [], isRootIdle: false };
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
      (faultOf(event) === 'nodePowerLoss' ||
        faultOf(event) === 'driveFailure' ||
        faultOf(event) === 'partition' ||
        event.data!.command === jobLabel('restartHost')) &&
      weaknesses.every((it) => it.event !== event)
    )
      weaknesses.push({
        event,
        name: nameIn(world)(event.ids.host!),
        state: recoveryState(world, event, root, facts),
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
          return [{ event, did: 'harmed', vms: [], isMajor: recorded[0].includes(event) }];
        return isAction(event) ? [{ event, did: 'helped', vms: [], isMajor: repairs.includes(event) }] : [];
      });
  };
  // An attempt to recover can cost time, but is no cause.
  const isBlamable = (it: Fact) =>
    it.kind === 'faultInjected' ||
    (it.kind === 'ordered' &&
      (it.id < root.id || actionNoun(it) !== undefined || recorded.flat().includes(it)));
  // What came in the last moment has begun another outage.
  const isInTime = ({ at }: Fact) =>
    at <= root.at || outages.some((it) => at + LONGEST_PAUSE_MS < (it.to ?? Infinity));
  const effects = trial(outages, suspects, root) ?? asRecorded();
  // The reset of a machine has ended its outage, however little time that saved.
  const enders = new Set(
    outages.slice(0, MOST_EXPLAINED).map(({ endedBy }) => chainOf(world.history, endedBy ?? 0).at(0)),
  );
  for (const event of during)
    if (
      event.id > root.id &&
      event.ids.vm &&
      isAction(event) &&
      enders.has(event) &&
      effects.every((it) => it.event !== event)
    )
      effects.push({ event, did: 'helped', vms: [event.ids.vm], isMajor: outages.length === 1 });
  const cure = root.ids.vm && repairBefore(outages, root, facts);
  const isCured =
    cure && outages.every(({ vm }) => vm === root.ids.vm) && !effects.some(({ did }) => did === 'helped');
  if (isCured) effects.push({ event: cure, did: 'helped', vms: [root.ids.vm!], isMajor: true });
  const harmed = effects
    .filter(({ did, event }) => did === 'harmed' && isBlamable(event) && isInTime(event))
    .map((it) => ({ ...it, isMajor: isCause(world, it, root, outages) }));
  const isOvertaken = harmed.some(({ event, isMajor }) => isMajor && Math.abs(event.at - root.at) < MINUTE);
  return {
    isRootIdle: isOvertaken && trial(outages, [root], root)?.every(({ did }) => did !== 'harmed') === true,
    harmed,
    helped: effects.filter(
      ({ did, event }) =>
        did === 'helped' &&
        during.includes(event) &&
        !harmed.some((it) => it.event === event && it.isMajor && !root.ids.vm),
    ),
    weaknesses: weaknesses.filter((it) => harmed.some(({ event, isMajor }) => isMajor && event === it.event)),
  };
};
