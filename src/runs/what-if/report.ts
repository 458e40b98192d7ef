/** Runs a history again for a report. The simulation itself drops old events and outages, but a report needs them all. */
import { LONGEST_PAUSE_MS } from '../../domain/outages/chronicle.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';
import { isNeverStarted, vmHost } from '../../domain/machines/vm-status.ts';
import type { Fact } from '../../domain/facts.ts';
import type { Harm, MachineDowntime, Report, VmNames } from '../../domain/outages/report.ts';
import { SECOND, type SimMs, MINUTE } from '../../domain/units.ts';
import { factOf, allFacts, chainOf, factsSince } from '../../engine/kernel/history.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { causeIn, why } from '../../engine/answers/outage-list.ts';
import { hasTurned } from '../../engine/answers/outage-origin.ts';
import { sumOf } from '../../format/numbers.ts';
import { planRecovery } from '../../engine/answers/recovery/plan.ts';
import type { RecoveryPlan } from '../../domain/outages/recovery-plan.ts';
import { plansOf, type History } from './history.ts';
import { Reasons } from './reasons.ts';
import { Replay, type Plan, type Run, type Work } from './replay.ts';
import { SideEffects } from './report-side-effects.ts';
import { harmsOf, wasWeakened, type Counted } from './report-harms.ts';
import { destroyedIn, lossOf, noteLoss, type Loss } from './report-losses.ts';
import { Names } from './report-names.ts';
import { outlookFor } from './report-outlook.ts';
import { unprotectedIn } from './report-warnings.ts';
import { losesAnything, lossText } from '../../domain/replication/loss.ts';
import { atOnce } from '../../domain/slices.ts';
import { chronicle } from '../../engine/answers/chronicle.ts';
import { diagnose, frozenIn } from '../../engine/answers/diagnosis/diagnose.ts';
import { isAction, isNotable, isTold, momentText } from '../../engine/answers/moments.ts';
import type { World } from '../../engine/kernel/world.ts';
import { plannedIn } from './report-planned.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import {
  servicesDownIn,
  degradedIn,
  serverRepairsIn,
  degradedNowIn,
  frozenServicesIn,
} from './report-services.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';
import { servicesIn } from '../../engine/business/services/defined.ts';
import { wonAlone, reasonFor, unusedCopies, allSitesText, frozenFirst } from './report-reason.ts';
import { notesIn } from './report-notes.ts';
import { eventOf, tanglesIn, isPart } from './report-tangles.ts';
import { isTrouble } from '../../domain/diagnosis.ts';
import { startingIn, whyFrozen, failedJobIn, pastFaultsIn, absentIn } from './report-asides.ts';
import { toDoIn } from './report-to-do.ts';
import { isUnplugged } from '../../engine/hyperv/virtual-machine.ts';
import { stopsIn } from './report-stops.ts';
import { trialsOf } from './report-trials.ts';
import { followUpsIn } from './report-follow-ups.ts';

const LONGEST_EXPLAINED = 16;

type Watched = Run & {
  facts: Fact[];
  losses: Loss[];
  reasons: Reasons;
  sideEffects: SideEffects;
  instants: number;
};

function* runWithEvents(plan: Plan, to: SimMs, today: VmNames): Work<Watched> {
  const replay = new Replay(plan);
  const { world } = replay;
  const [reasons, names] = [new Reasons(replay, { from: 0, to }), new Names(world, today)];
  const work = reasons.run();
  const [notable, losses]: [Fact[], Loss[]] = [[], []];
  const sideEffects = new SideEffects(world);
  for (let instants = 0; ; instants += 1) {
    const first = world.nextFact;
    const next = work.next();
    if (next.done) {
      reasons.rename(names.apply(notable));
      const facts = [...new Set([...notable, ...allFacts(world.history)])].sort((a, b) => a.id - b.id);
      return {
        ...next.value,
        facts,
        losses: [...losses, ...destroyedIn(world)],
        reasons,
        sideEffects,
        instants,
      };
    }
    const facts = factsSince(world.history, first);
    names.follow(facts);
    notable.push(...facts.filter(isNotable));
    for (const fact of facts) noteLoss(losses, fact, world);
    sideEffects.follow(facts);
    yield next.value;
  }
}

/** The longest downtime first. */
const machinesOf = ({ world, reasons, losses }: Watched, outages: readonly Counted[]) => {
  const causeFor = causeIn(world);
  // A fault that came first did not spoil a plan, even if it took effect later.
  const isSpoiled = (outage: Counted) =>
    hasTurned(world, outage) && chainOf(world.history, outage.because)[0].at >= outage.from;
  const causeText = (outage: Counted) =>
    (isSpoiled(outage) ? 'Planned downtime became a failure. ' : '') +
    (causeFor(outage) || 'The cause is no longer stored');
  return Array.from(
    Map.groupBy(outages, ({ vm }) => vm),
    ([vm, own]): MachineDowntime => {
      const inOrder = own.toSorted((a, b) => a.from - b.from);
      const loss = lossOf(losses, vm);
      return {
        vm,
        name: nameIn(world)(vm),
        firstDownAt: inOrder[0].from,
        lastBackAt: inOrder.at(-1)!.to,
        outages: own.length,
        downtimeMs: sumOf(own, ({ ms }) => ms),
        plannedMs: sumOf(own, ({ planned, ms }) => (planned ? ms : 0)),
        lostMemory: own.some(({ memory }) => memory === 'lost'),
        workLost: losesAnything(loss) ? lossText(loss) : '',
        causes: [...new Set(own.map(causeText))],
        reason: reasons.textOf(vm),
      };
    },
  ).toSorted((a, b) => b.downtimeMs - a.downtimeMs);
};

const longestOf = (world: World, outages: readonly Counted[]): Report['longestOutage'] => {
  if (outages.length === 0) return null;
  const [{ from, to, ms, planned }] = outages;
  const isAlike = (it: Counted) =>
    it.planned === planned &&
    Math.abs(it.from - from) <= LONGEST_PAUSE_MS &&
    (it.to === null) === (to === null) &&
    ms - it.ms < SECOND;
  const names = outages.filter(isAlike).map(({ vm }) => nameIn(world)(vm));
  return { names, from, ms, planned, isOpen: to === null };
};

const repairOf = ({ world, facts }: Watched, harm: Harm | undefined): Report['repair'] => {
  if (harm?.importance !== 'stillDown') return null;
  const repair = [harm.event, ...(harm.circumstances ?? []).filter((id) => id < harm.event)]
    .flatMap((id) => factOf(world.history, id) ?? [])
    .filter(faultOf)
    .map((fault) =>
      facts.findLast(({ data }) => data?.kind === fault.data!.kind && data.subject === fault.data!.subject)!,
    )
    .find((last) => last.kind === 'faultHealed' && isTold(last) && last.id > harm.event);
  // The machines are starting elsewhere, so they owe nothing to it.
  const isIdle =
    repair?.data!.kind === 'nodePowerLoss' &&
    world.hosts[repair.ids.host!]?.power.kind === 'booting' &&
    Object.values(world.vms).every(({ outage, phase }) => !outage || vmHost(phase) !== null);
  return repair && !isIdle ? { at: repair.at, text: momentText(repair, world) } : null;
};

/** A controller only makes the recovery faster. */
const faultsIn = ({ faults, history }: World, plan: RecoveryPlan | null): Fact[] =>
  (plan?.steps ?? []).flatMap(
    (step) =>
      (step.name === 'healFault' &&
        step.fault?.kind !== 'controllerFailover' &&
        factOf(history, faults[step.args.fault].because)) ||
      [],
  );

/** Planned downtime from which a machine cannot return is shown as a failure. */
const asDrawn = (world: World, outages: readonly Counted[]): Counted[] => {
  const stuck = new Set(
    diagnose(world)
      .machines.filter(isTrouble)
      .flatMap(({ vms }) => vms),
  );
  const starts = new Set(outages.flatMap(({ vm, from, to }) => (to === null && stuck.has(vm) ? from : [])));
  return outages.map((it) => (it.to === null && starts.has(it.from) ? { ...it, planned: false } : it));
};

export function* report(history: History, names: VmNames = {}): Work<Report> {
  const { scenario, at: to } = history;
  const plans = plansOf(history);
  const run = yield* runWithEvents(plans.original, to, names);
  const { world, facts, reasons } = run;
  const outages = run.outages
    .map((it) => ({ ...it, ms: (it.to ?? to) - it.from }))
    .sort((a, b) => b.ms - a.ms);
  const failures = outages.filter(({ planned }) => !planned);
  const isMovingLive = ({ vm }: Counted) => Boolean(world.migrations[world.vms[vm].migration!]?.live);
  const noticed = outages.filter(
    (it) => !it.planned || (it.to === null && !isMovingLive(it)) || it.ms > LONGEST_PAUSE_MS,
  );

  const machines = machinesOf(run, outages);
  const down = noticed.flatMap(({ vm, to: end }) => (end === null ? vm : []));
  const plan = down.length > 0 ? atOnce(planRecovery(world)) : null;
  const trial = trialsOf(
    history,
    plans.taken(),
    run.instants + world.nextFact + 5 * Object.keys(world.vms).length,
  );
  const sources = { ...run, trial, needed: faultsIn(world, plan) };
  const obstacle = sources.needed.at(0);
  const harms = harmsOf(sources, failures);

  const repair = repairOf(run, harms.at(0));
  // What remains for some seconds after a repair would read as its failure.
  const isEnding =
    repair && plan?.steps.length === 0 && plan.back.length >= down.length && plan.backAt - to < MINUTE / 2;
  const blocker = isEnding
    ? ''
    : reasons.holding(
        down,
        Object.values(world.faults).flatMap(({ because, fault }) =>
          harms.some(
            ({ causes, isOpen, setbacks }) =>
              isOpen &&
              (causes.includes(because) ||
                (fault.kind !== 'networkDown' &&
                  fault.kind !== 'lunLost' &&
                  setbacks?.some(({ event }) => event === because))),
          )
            ? fault.kind
            : [],
        ),
        Boolean(plan?.steps.length),
      );
  const services = servicesDownIn(world, outages);
  const frozenServices = frozenServicesIn(world, services);
  const { outlook, alternative, needsOnlyStarts } = outlookFor(world, down, plan);
  const servers =
    !plan?.steps.some(({ fault }) => fault && 'server' in fault) && serverRepairsIn(world, services);
  const recovery = plan?.back.length ? sentences(outlook, servers) : sentences(servers, outlook);
  const served = new Set<string>([
    ...servicesIn(world).flatMap((service) => service.machines),
    ...Object.values(world.servers).flatMap(({ vm }) => vm ?? []),
  ]);
  const delay =
    [...Map.groupBy(noticed, (it) => rootOf(world.history, it)).values()]
      .slice(0, 2)
      .flatMap((own) => reasons.delayOf(own) ?? [])
      .at(0) ?? null;
  const worst = harms.find((it) => it.outages.length > 0)?.outages ?? noticed;
  const head = harms.at(0);
  const tangles = tanglesIn(sources, noticed);
  const isTangled = (it: Counted) =>
    tangles.some(({ events, failure }) => events.includes(eventOf(world, it)) && isPart(world, it, failure));
  const reason =
    head &&
    reasonFor(run, head, {
      isDelayed: delay?.event === head.event,
      isBlocked: Boolean(blocker || plan?.steps.length),
    });
  const winner = wonAlone(run, head?.outages.at(0));
  const note = reason || (head ? frozenFirst(world, head, failures) : '');
  const explained = new Map(head && (note || winner) ? [[head.event, note]] : []);
  // Beside machines that are still down, the head has no room for why an earlier outage took so long.
  if (delay && head?.importance === 'stillDown' && !head.causes.includes(delay.event))
    explained.set(delay.event, `Later, ${delay.text}.`);
  const risks = unprotectedIn(world, failures);
  const isHarmless =
    down.length === 1 && risks.openFaults.length > 0 && services.every(({ isOpen }) => !isOpen);
  const noteOn = notesIn({ ...run, tangles }, noticed, explained);
  return {
    name: scenario.name,
    startsAt: scenario.startsAt,
    to,
    // The machine of a test failover would seem to have survived.
    vms:
      Object.values(world.vms).filter((vm) => !(vm.testOf && isNeverStarted(vm))).length +
      machines.filter(({ vm }) => !Object.hasOwn(world.vms, vm)).length,
    harms: harms.map((harm) => ({ ...harm, outages: undefined })),
    tangles,
    stops: stopsIn(run, noticed),
    down: down.length,
    unreachable: down
      .map((vm) => world.vms[vm])
      .filter(
        (vm) =>
          isUnplugged(vm) ||
          (!vm.connected && vm.phase.kind === 'running' && vm.phase.guest.kind === 'applicationFailed'),
      ).length,
    longestOutage: longestOf(world, asDrawn(world, noticed)),
    longestFailure: longestOf(world, failures),
    ...plannedIn(
      sources,
      noticed.filter((it) => !isTangled(it)),
    ),
    repair,
    blocker,
    delay,
    needsOnlyStarts,
    // Planned downtime can wait while data are down to their last copy, or if no user misses the machine.
    outlook: sentences(
      ...((risks.risk?.isGrave || isHarmless) && plan?.back.length === 0 && !recovery.includes(toDoIn(world))
        ? [toDoIn(world), recovery]
        : [recovery, alternative, toDoIn(world, recovery, plan)]),
    ),
    followUps: followUpsIn(world, plan),
    wasWeakened: wasWeakened(facts, worst.at(0)),

    ...failedJobIn(run),
    starting: startingIn(run),
    isStartingUp:
      plan?.steps.length === 0 &&
      Object.values(world.hosts).some(({ power }) => power.kind === 'booting') &&
      tangles.length === 0 &&
      head?.setbacks?.length === 0 &&
      ['sitePowerLoss', 'siteLoss'].includes(String(factOf(world.history, head?.event ?? 0)?.data?.kind)) &&
      !facts.some(({ kind }) => kind === 'copyMadeWritable' || kind === 'replicaFailedOver') &&
      !plan.isFailingOver,
    absent: absentIn(run),
    degraded: degradedIn(world, outages),
    degradedNow: degradedNowIn(world),
    pastFaults: pastFaultsIn(run),
    services,
    withoutService: new Set(
      noticed.flatMap(({ vm }) => (served.has(world.vms[vm]?.guestCluster ?? vm) ? [] : vm)),
    ).size,
    survivor: winner || unusedCopies(world, head) || allSitesText(world, head),
    reason: reason ?? '',
    whyFrozen: whyFrozen(world),
    frozenServices,
    frozenBefore: head?.circumstances?.some((id) => id < head.event)
      ? null
      : run.sideEffects.frozenBefore(factOf(world.history, head?.event ?? 0)),
    freeze: run.sideEffects.worstFreeze(failures),
    frozen: [...frozenIn(world)].map(nameIn(world)),
    chronicle: atOnce(
      chronicle(world, scenario, {
        facts,
        outages: asDrawn(
          world,
          outages.filter((it) => it.to !== null || noticed.includes(it)),
        ),
        // An older fault of the storage is what keeps them down, whatever came after it.
        causes: [
          ...(obstacle &&
          !obstacle.ids.host &&
          head?.event &&
          head.circumstances?.includes(obstacle.id) &&
          obstacle.id < head.event &&
          (obstacle.ids.lun ?? obstacle.ids.array)
            ? [obstacle.id]
            : []),
          ...harms.map(({ event }) => event),
        ],
        noteOn,
        frozenServices,
      }),
    ),
    moments: facts
      .filter(isTold)
      .map((it) => ({ at: it.at, isFault: !isAction(it), text: momentText(it, world), note: noteOn([it]) })),
    machines,
    ...risks,
    longest: worst.slice(0, LONGEST_EXPLAINED).flatMap((outage) => {
      const told = why(world, outage);
      return told?.outage ? { ...told, outage: told.outage, reasons: reasons.of(outage.vm) } : [];
    }),
    isFaithful: plans.isFaithful(),
  };
}
