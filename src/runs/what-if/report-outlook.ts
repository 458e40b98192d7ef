/** How the virtual machines that are down at the end of a report come back, from the recovery plan. */
import { jobLabel } from '../../domain/actions/job-labels.ts';
import { replicaWayText, siteWayText } from '../../domain/diagnosis/outlook-text.ts';
import { stagesOf } from '../../domain/diagnosis/plan-text.ts';
import { MINUTE, type SimMs, SECOND } from '../../domain/units.ts';

import { nameIn } from '../../engine/checks/names.ts';
import { withSeed } from '../../engine/engine.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Report } from '../../domain/outages/report.ts';
import { namesFor } from '../../engine/answers/recovery/told.ts';
import { aboutText, leftText, sentences } from '../../domain/diagnosis/wording.ts';
import type { VmId } from '../../domain/ids.ts';
import { atOnce } from '../../domain/slices.ts';
import { formatCount, formatQuantity } from '../../format/format.ts';
import { diagnose, frozenIn } from '../../engine/answers/diagnosis/diagnose.ts';
import type { RecoveryPlan, PlanStep, AnyStep } from '../../domain/outages/recovery-plan.ts';
import { replicaWayIn, siteWayIn, blockedWayText } from '../../engine/answers/recovery/other-site.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { listed } from '../../domain/text/listed.ts';
import { obstacleOn } from '../../engine/checks/obstacles.ts';
import { allFacts, factsSince } from '../../engine/kernel/history.ts';
import { toDoIn } from './report-to-do.ts';
import { shownStages } from '../../engine/answers/recovery/stages.ts';
import { withProtection } from '../../engine/answers/recovery/protection.ts';
import { keptText, movedText } from './report-kept-down.ts';
import { follow } from '../../engine/answers/recovery/plays.ts';
import { Rehearsal } from '../../engine/answers/recovery/rehearsal.ts';
import { moveWayText } from './report-moves.ts';
import { vmHost } from '../../domain/machines/vm-status.ts';
import { vmsOf } from '../../engine/cluster/resources/resource.ts';
import { same } from '../../domain/same.ts';

const MOST_STEPS = 5;
/** A step only counts more machines than this. */
const NAMED_IN_STEP = 4;
const MOST_STARTS = 6;
const SOON_MS = 10 * MINUTE;

const stepsText = (stages: ReturnType<typeof stagesOf>, now: SimMs): string => {
  // A long plan is mostly the starts of single machines.
  const first = stages.filter(({ steps: [{ args }] }) => !('vm' in args || 'group' in args));
  const isLong = stages.length > MOST_STEPS;
  const named = isLong ? (first.length > 0 ? first : stages).slice(0, 3) : stages;
  const rest =
    named.length === first.length
      ? 'start the machines, moving those that cannot start where they are'
      : `take ${stages.length - named.length} more steps of the recovery plan`;
  // Repairs of one instant have no order.
  const jointOf = (i: number) =>
    named.length > 3
      ? '; '
      : named[i].steps[0].fault && named[i].steps[0].at === named[i - 1].steps[0].at
        ? named[i + 1]?.steps[0].fault && named[i + 1].steps[0].at === named[i].steps[0].at
          ? ', '
          : ', and '
        : ', then ';
  const waitBefore = (i: number) => {
    const last = i > 0 ? named[i - 1].steps[0].at : now;
    const ms = named[i].steps[0].at - last;
    return ms < MINUTE / 2 ? '' : ` after ${last - now < MINUTE / 2 ? 'about' : 'another'} ${aboutText(ms)}`;
  };
  const steps = named
    .map(
      ({ text }, i) => `${i > 0 ? jointOf(i) : ''}${text[0].toLowerCase()}${text.slice(1)}${waitBefore(i)}`,
    )
    .join('');
  return `${steps}${isLong ? `, then ${rest}` : ''}.`;
};

const withJoinedVolumes = (
  world: World,
  stages: ReturnType<typeof stagesOf>,
): ReturnType<typeof stagesOf> => {
  const own = stages.filter(
    ({ steps: [it] }) => it.name === 'onlineGroup' && world.groups[it.args.group]?.kind === 'csv',
  );
  if (own.length < 2 || own.at(-1)!.steps[0].at > own[0].steps[0].at) return stages;

  return stages.flatMap((it) =>
    it === own[0]
      ? {
          ...it,
          text: `Bring the ${formatCount(own.flatMap(({ steps }) => steps).length)} shared volumes online`,
        }
      : own.includes(it)
        ? []
        : it,
  );
};

/** A step can be about a group that a move with the files has yet to create. */
const movedBy = (world: World, steps: readonly AnyStep[]): VmId[] =>
  steps.flatMap((it) =>
    it.name === 'moveGroup' && Object.hasOwn(world.groups, it.args.group) ? vmsOf(world, it.args.group) : [],
  );

/** A count is enough only if all machines need a start. */
const reworded = (
  world: World,
  stage: ReturnType<typeof stagesOf>[number],
  { steps, back }: RecoveryPlan,
  all: number,
) => {
  const moved = movedBy(world, stage.steps);
  const starts = steps.flatMap((it) => (it.name === 'startVm' ? it.args.vm : []));
  // Beside the starts of others, they would seem to stay off.
  if (
    moved.length > 0 &&
    starts.length > 0 &&
    moved.every((vm) => vmHost(world.vms[vm].phase) === null && !starts.includes(vm))
  )
    return { ...stage, text: `${stage.text}, which starts ${moved.length > 1 ? 'them' : 'it'}` };
  const names = stage.steps.flatMap((it) => (it.name === 'startVm' ? nameIn(world)(it.args.vm) : []));
  const before = steps.slice(0, steps.indexOf(stage.steps[0] as PlanStep)).slice(-names.length);
  const areMoved = before.length > 0 && same(movedBy(world, before).map(nameIn(world)), names);
  if (names.length > 1 && areMoved) return { ...stage, text: 'Start them' };
  if (names.length > NAMED_IN_STEP && starts.length === all && names.length < all)
    return {
      ...stage,
      text: `Start ${stage.steps.at(-1) === steps.findLast(({ name }) => name === 'startVm') ? 'the other ' : ''}${formatCount(names.length)} machines`,
    };
  const others = back.filter((vm) => !starts.includes(vm) && world.vms[vm].outage);
  if (names.length > MOST_STARTS && names.length === starts.length && others.length > 0 && others.length <= 3)
    return {
      ...stage,
      text: `Start the ${formatCount(names.length)} machines other than ${listed(others.map(nameIn(world)))}`,
    };
  return names.length > NAMED_IN_STEP && names.length < all
    ? { ...stage, text: `Start ${listed(names, MOST_STARTS)}` }
    : stage;
};

/** The plan repairs what has failed, which is no help if a site is gone for good. */
const otherWay = (world: World, plan: RecoveryPlan): string => {
  const [site, words] = [atOnce(siteWayIn(world, plan)), wordsIn(world)];
  if (site) {
    const left = plan.back.filter((vm) => !site.back.includes(vm));
    const out = Object.values(world.hosts).filter(
      (it) => it.site === site.to && it.node && (it.power.kind !== 'on' || world.nodes[it.node].paused),
    );
    const hasOwnFault = Object.values(world.faults).some(
      ({ fault }) => 'lun' in fault && left.some((vm) => world.vms[vm].luns.includes(fault.lun)),
    );
    return sentences(
      siteWayText({ ...site, isQuicker: false }, plan.at, words),
      left.length > 0 &&
        `${out.length > 0 && !hasOwnFault ? `With ${listed(out.map(({ name }) => name))} out of service, ` : ''}${listed(left.map(words.nameOf), 3)} would stay down.`,
    );
  }
  const replicas = atOnce(replicaWayIn(world, plan));
  return replicas
    ? sentences(
        replicaWayText({ ...replicas, isQuicker: false }, plan.at, words),
        'Only an administrator can start it.',
      )
    : atOnce(blockedWayText(world, plan));
};

const isTooLate = (world: World, plan: RecoveryPlan, until: SimMs): boolean => {
  if (plan.backAt < until) return false;
  const play = new Rehearsal(world, new Set(plan.keptDown));
  atOnce(follow(play, plan.steps, { until: until + SECOND, work: Infinity }));
  return factsSince(play.world.history, world.nextFact).some(({ kind }) => kind === 'vmStorageTimedOut');
};

/** The times of the plan are those of machines that only have to continue. */
const deadlineText = (world: World, plan: RecoveryPlan): string => {
  const blockers = diagnose(world).machines.map(({ blocker }) => blocker);
  const end = Math.min(...blockers.flatMap((it) => (it.kind === 'obstacle' && it.offAt) || []));
  if (end === Infinity) return '';
  if (isTooLate(world, plan, end))
    return `In ${leftText(end - world.now)}, before storage can be back, the machines that wait for it will be turned off.`;
  const sooner = blockers
    .flatMap((it) => (it.kind === 'unmonitored' && it.isPaused && it.until < end ? it : []))
    .sort((a, b) => a.until - b.until)
    .at(0);
  return sentences(
    sooner &&
      `In ${leftText(sooner.until - world.now)}, the cluster will stop waiting for ${nameIn(world)(sooner.host)}, and try to restart its paused machines elsewhere.`,
    `If storage is not back within ${leftText(end - world.now)}, the ${sooner ? 'other ' : ''}machines that wait for it will be turned off.`,
  );
};

/** "Back automatically" must not invite a wait that costs paused machines their memory. */
const restartText = (world: World): string => {
  const waits = diagnose(world).machines.flatMap(({ blocker: it }) =>
    it.kind === 'unmonitored' && it.isPaused && !it.rejoins && !it.isUnsure && !it.offAt ? it : [],
  );
  return waits.length === 1
    ? `Reconnect the nodes within ${leftText(waits[0].until - world.now)}, or the paused machines will be restarted and lose unsaved work.`
    : '';
};

/** The plan takes a step that saves seconds, which a report would pass off as necessary. Infinity for those that are still down at `until`. */
const backAloneMs = (world: World, down: readonly VmId[], until: SimMs): SimMs[] => {
  const copy = withSeed(world, world.seed);
  copy.runUntil(until);
  return down.map((id) => {
    const { from } = world.vms[id].outage!;
    const vm = copy.world.vms[id];
    if (vm?.outage?.planned === false) return Infinity;
    return (vm?.pastOutages.find((it) => it.from === from)?.to ?? Infinity) - world.now;
  });
};

/** VirtualCenter starts a machine on another host if its own cannot run it. */
const elsewhereText = (world: World, { steps, at }: RecoveryPlan): string => {
  const vms = steps.flatMap((step) =>
    step.name === 'startVm' && step.at === at ? world.vms[step.args.vm] : [],
  );
  const moved = vms.filter((vm) => {
    const host = world.hosts[vm.lastHost];
    return (
      host.esx?.cluster &&
      (host.power.kind !== 'on' ||
        (steps.every(
          ({ fault }) =>
            !fault ||
            ('host' in fault && fault.host !== host.id) ||
            ('lun' in fault && !vm.luns.includes(fault.lun)) ||
            'server' in fault ||
            'vm' in fault,
        ) &&
          obstacleOn(world, vm, host.id)))
    );
  });
  if (moved.length > 1 && moved.length === vms.length) return 'They will run on another host.';
  return moved.length > 0
    ? `${listed(
        moved.map(({ name }) => name),
        3,
      )} will then run on another host.`
    : '';
};

const isInLostSite = ({ faults, hosts, vms }: World, vm: VmId): boolean =>
  Object.values(faults).some(
    ({ fault }) => fault.kind === 'siteLoss' && fault.site === hosts[vms[vm].lastHost].site,
  );

/** A site failover that loses its target can end where it began. */
const siteAfter = (world: World, { isFailingOver, back, backAt }: RecoveryPlan): string => {
  if (!isFailingOver) return '';
  const copy = withSeed(world, world.seed);
  copy.runUntil(backAt);
  const sites = [...new Set(back.map((vm) => copy.world.hosts[copy.world.vms[vm]?.lastHost]?.site))];
  return sites.length === 1 && sites[0] ? `, in ${nameIn(world)(sites[0])}` : '';
};

const wereStarted = ({ history, vms }: World, down: readonly VmId[]): boolean => {
  const starts = new Map(
    allFacts(history).flatMap(({ kind, data, ids, at, cause }) =>
      (kind === 'ordered' && data!.command === jobLabel('startVm')) || (kind === 'faultHealed' && cause === 0)
        ? [[ids.vm, at] as const]
        : [],
    ),
  );
  return down.every((vm) => (starts.get(vm) ?? -1) >= vms[vm].outage!.from);
};

/** The Overview's plan also has the repairs for protection, which can save time. */
const soonerText = (world: World, plan: RecoveryPlan): string => {
  if (plan.leftAlone.length === 0 || plan.firstBackAt !== null) return '';
  const whole = atOnce(withProtection(world, plan));
  const [sooner, usual] = [whole, plan].map(({ servedAt, at }) => aboutText(servedAt - at));
  return plan.at < whole.servedAt && whole.servedAt < plan.servedAt && sooner !== usual
    ? ` (${sooner} if everything is repaired)`
    : '';
};

/** The steps for protection are urgent if they keep a cluster from stopping. Empty if they spare no machine. */
const rescueText = (world: World, plan: RecoveryPlan): string => {
  if (plan.interrupted.length === plan.unnoticed.length) return '';
  const whole = atOnce(withProtection(world, plan));
  if (whole.spared.length <= plan.spared.length || whole.interrupted.length > whole.unnoticed.length)
    return '';
  const steps = [...whole.steps, ...whole.protection.steps].sort((a, b) => a.at - b.at);
  const stages = stagesOf(steps, { nameOf: namesFor(world, steps) });
  return `To keep ${formatQuantity(whole.spared.length, 'more machine')} from going down, ${stepsText(stages, plan.at)} The recovery will then be complete within ${aboutText(whole.backAt - plan.at)}.`;
};

export const outlookFor = (
  world: World,
  down: readonly VmId[],
  plan: RecoveryPlan | null,
): Pick<Report, 'outlook' | 'needsOnlyStarts'> & { alternative?: string } => {
  const returning = new Set(plan?.back);
  const back = down.filter((vm) => returning.has(vm));
  if (!plan || back.length === 0) {
    const isKept = plan && down.every((vm) => plan.keptDown.includes(vm));
    return {
      outlook: isKept
        ? keptText(world, down) ||
          movedText(world, down) ||
          sentences(
            toDoIn(world),
            `The stopped ${down.length > 1 ? 'machines' : 'machine'} must then be started.`,
          )
        : '',
      needsOnlyStarts: false,
    };
  }
  const rescue = back.length === down.length && rescueText(world, plan);
  if (rescue) return { outlook: rescue, needsOnlyStarts: false };
  const others = plan.interrupted.length - plan.unnoticed.length;
  // The plan is played only to the first calm, which an update has after each node.
  const workGoesOn =
    plan.firstBackAt !== null || Object.values(world.clusters).some(({ updateRun }) => updateRun);
  const frozen = frozenIn(world);
  const more =
    others > 0 &&
    (workGoesOn
      ? 'The planned work will interrupt more machines.'
      : `Meanwhile, ${plan.interrupted.every((vm) => frozen.has(vm)) ? formatQuantity(others, 'frozen machine') : formatQuantity(others, 'more machine')} will be interrupted.`);
  const ends = plan.steps.length > 0 ? backAloneMs(world, down, plan.backAt + SOON_MS) : [];
  const alone = down.filter((_, i) => ends[i] < Infinity);
  const isOptional = alone.length === down.length && plan.spared.length === 0;
  if (isOptional && Math.max(...ends) <= (plan.firstBackAt ?? plan.backAt) + MINUTE - world.now)
    return {
      outlook: sentences(
        `${down.length === 1 ? nameIn(world)(down[0]) : 'The machines'} will be back automatically within ${aboutText(Math.max(...ends))}.`,
        restartText(world),
        workGoesOn && more,
      ),
      needsOnlyStarts: plan.steps.every(({ fault }) => !fault),
    };
  const hasRest =
    alone.length > 0 &&
    alone.length < down.length &&
    down.every((vm) => !plan.keptDown.includes(vm)) &&
    (alone.length > 2 || plan.steps.every(({ name }) => name !== 'moveGroup')) &&
    !plan.steps.some(({ args, fault }) =>
      [args, fault].some((it) => it && 'vm' in it && alone.includes(it.vm)),
    );
  const plain = stagesOf(plan.steps, { nameOf: namesFor(world, plan.steps) });
  const stages = isOptional ? plain : atOnce(shownStages(world, plan, plain));
  const failed = down.filter((vm) => !world.vms[vm].outage!.planned);
  const which =
    back.length === down.length
      ? `The ${formatCount(down.length)}`
      : back.join() === failed.join()
        ? 'The failed'
        : `${formatCount(back.length)} of the`;
  const who =
    back.length === 1 || (back.length === 2 && down.length > 2)
      ? listed(back.map(nameIn(world)))
      : `${which} machines`;
  const kept = down.filter((vm) => !returning.has(vm) && plan.keptDown.includes(vm));
  const ofKept =
    kept.length > 0 &&
    ((!plan.isFailingOver && kept.every((vm) => !failed.includes(vm)) && keptText(world, kept, plan)) ||
      `${listed(kept.map(nameIn(world)), 3)} ${kept.length > 1 ? 'were' : 'was'} stopped on purpose, and must be started afterward.`);

  const backAt = plan.firstBackAt ?? (plan.servedAt > plan.at ? plan.servedAt : plan.backAt);
  const within = `within ${aboutText(backAt - plan.at)}`;

  if (stages.length === 0)
    return {
      outlook: sentences(
        more
          ? `${who} will be back automatically within ${aboutText(Math.min(plan.backAt - plan.at, Math.max(...backAloneMs(world, back, plan.backAt))))}. ${more}${workGoesOn ? '' : ` That will be over ${within}.`}`
          : wereStarted(world, back)
            ? `${who} ${back.length > 1 ? 'are' : 'is'} starting, and will be back ${within}.`
            : `${who} will be back automatically ${within}${back.every((vm) => isInLostSite(world, vm)) ? ', in the other site' : siteAfter(world, plan)}.`,
        !more && restartText(world),
        ofKept,
      ),
      needsOnlyStarts: false,
    };
  const spares =
    plan.spared.length > 0
      ? workGoesOn && plan.spared.every((vm) => frozen.has(vm))
        ? 'keep the frozen machines from failing'
        : `keep ${formatQuantity(plan.spared.length, 'more machine')} from going down`
      : '';
  const starts = plan.steps.filter(({ name }) => name === 'startVm').length;
  const startsSome =
    !hasRest &&
    starts > 0 &&
    starts < back.length &&
    stages.length <= MOST_STEPS &&
    plan.steps.every(
      ({ name, args, fault }) =>
        name === 'startVm' || !('vm' in args || 'group' in args || (fault && 'vm' in fault)),
    );
  const isPrevention = spares && alone.length === down.length;
  return {
    outlook: sentences(
      isOptional
        ? `Without any action, the ${down.length > 1 ? 'machines' : 'machine'} will be back within ${aboutText(Math.max(...ends))}.`
        : hasRest &&
            `${alone.length > 2 ? `${formatCount(alone.length)} of the ${formatCount(down.length)} machines` : listed(alone.map(nameIn(world)))} will come back automatically.`,
      isOptional && restartText(world),
      `To ${isPrevention ? spares : `recover${isOptional ? ' sooner' : hasRest ? (down.length > alone.length + 1 ? ` all ${formatCount(down.length)}` : plan.steps.some(({ fault }) => fault && 'vm' in fault) ? ' fully' : ` ${nameIn(world)(down.find((vm) => !alone.includes(vm))!)}`) : kept.length > 0 && failed.length > 0 ? ' from the failure' : ''}${spares && `, and to ${spares}`}`}, ${stepsText(
        withJoinedVolumes(world, stages).map((it) => reworded(world, it, plan, back.length)),
        plan.at,
      )}`,
      elsewhereText(world, plan),

      ...new Set(stages.map(({ risk }) => risk)),
      `${more && !workGoesOn ? `${more} All machines` : isPrevention && down.length > 1 ? 'The failed machines' : down.length === 1 ? (spares ? who : 'The machine') : hasRest && down.length === alone.length + 1 ? (down.length > 2 ? `All ${formatCount(down.length)}` : 'Both machines') : back.length === down.length ? (down.length > 2 && startsSome ? `${back.length - starts > 1 ? 'The others need' : 'The other one needs'} no manual start. All ${formatCount(down.length)}` : 'The machines') : who} ${plan.steps.at(-1)!.at - plan.at < MINUTE / 2 ? `will then be back ${within}` : `will be back ${within} from now`}${soonerText(world, plan)}.`,
      moveWayText(world, back, plan),
      deadlineText(world, plan),
      workGoesOn && more,

      ofKept,
    ),
    alternative: plan.steps.some(({ fault }) => fault) ? otherWay(world, plan) : '',
    needsOnlyStarts:
      back.length === down.length &&
      stages.every(({ steps, risk }) => risk === null && steps.every(({ fault }) => !fault)),
  };
};
