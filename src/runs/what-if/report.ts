/** Runs a history again for a report. The simulation itself drops old events and outages, but a report needs them all. */
import { causeOf } from '../../domain/outages/causes.ts';
import { LONGEST_PAUSE_MS } from '../../domain/outages/chronicle.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import { isNeverStarted } from '../../domain/machines/vm-status.ts';
import type { Fact } from '../../domain/facts.ts';
import type { Harm, MachineDowntime, Report, VmNames } from '../../domain/outages/report.ts';
import { SECOND, type SimMs } from '../../domain/units.ts';
import { factOf, allFacts, chainOf, factsSince } from '../../engine/kernel/history.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { causeIn, explanationIn, why } from '../../engine/answers/outage-list.ts';
import { hasTurned } from '../../engine/answers/outage-origin.ts';
import { sumOf } from '../../format/numbers.ts';
import { plansOf, type History } from './history.ts';
import { Reasons } from './reasons.ts';
import { Replay, type Plan, type Run, type Work } from './replay.ts';
import { harmsOf, peakOf, wasWeakened, type Counted } from './report-harms.ts';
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
import { explainStall } from '../../domain/diagnosis/machine-text.ts';
import { wordsIn } from '../../engine/answers/diagnosis/words.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import { servicesDownIn } from './report-services.ts';
import { WITNESS_LOSSES } from '../../domain/outages/outage-cause.ts';
import { servicesIn } from '../../engine/business/services/defined.ts';

const LONGEST_EXPLAINED = 16;

type Watched = Run & { facts: Fact[]; losses: Loss[]; reasons: Reasons };

function* runWithEvents(plan: Plan, to: SimMs, today: VmNames): Work<Watched> {
  const replay = new Replay(plan);
  const { world } = replay;
  const [reasons, names] = [new Reasons(replay, { from: 0, to }), new Names(world, today)];
  const work = reasons.run();
  const [notable, losses]: [Fact[], Loss[]] = [[], []];
  for (;;) {
    const first = world.nextFact;
    const next = work.next();
    if (next.done) {
      reasons.rename(names.apply(notable));
      const facts = [...new Set([...notable, ...allFacts(world.history)])].sort((a, b) => a.id - b.id);
      return { ...next.value, facts, losses: [...losses, ...destroyedIn(world)], reasons };
    }
    const facts = factsSince(world.history, first);
    names.follow(facts);
    notable.push(...facts.filter(isNotable));
    for (const fact of facts) noteLoss(losses, fact, world);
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
    (it.to === null) === (to === null) && Math.abs(it.from - from) < SECOND && (to === null || it.to === to);
  const names = outages.filter(isAlike).map(({ vm }) => nameIn(world)(vm));
  return { names, from, ms, planned, isOpen: to === null };
};

const repairOf = ({ world, facts }: Watched, harm: Harm | undefined): Report['repair'] => {
  const fault =
    harm?.importance === 'stillDown' && harm.causes.length === 1 && factOf(world.history, harm.event);
  if (!fault || fault.kind !== 'faultInjected') return null;
  const last = facts.findLast(
    ({ data }) => data?.kind === fault.data!.kind && data.subject === fault.data!.subject,
  );
  return last?.kind === 'faultHealed' && isTold(last) ? { at: last.at, text: momentText(last, world) } : null;
};

/** A node that is cut off can win the witness, and then the machines of the healthy side go down. */
const wonAlone = ({ world, facts }: Watched, outage: Counted | undefined): string => {
  const chain = chainOf(world.history, outage?.because ?? 0);
  const [host, loser] = [chain.at(0)?.ids.host, chain.findLast(({ ids }) => ids.host)?.ids.host];
  const hasWon =
    chain.at(0)?.data?.kind === 'partition' &&
    chain.some(({ kind }) => kind === 'quorumLost' || kind === 'diskFenced') &&
    !facts.some(({ kind }) => kind === 'clusterDown');
  return hasWon && host && loser && host !== loser
    ? `${nameIn(world)(host)} kept quorum, so ${nameIn(world)(loser)} had to give up its machines.`
    : '';
};

/** A witness stays offline after its repair, so no fault tells why quorum was lost. */
const withoutWitness = (world: World, outage: Counted | undefined): string =>
  outage && explanationIn(world)(outage).circumstances.some(({ kind }) => WITNESS_LOSSES.has(kind))
    ? 'The witness was not online, so the cluster lost quorum.'
    : '';

const whyFrozen = (world: World): string => {
  const { stalled } = diagnose(world);
  if (stalled.length === 0) return '';
  const { reason, next } = explainStall(stalled[0], wordsIn(world), stalled.length > 1);
  return sentences(reason, next);
};

/** Reasons are counted by machine, so they explain an outage only if it is nearly all of that machine's downtime. */
const reasonFor = (
  outages: readonly Counted[],
  machines: readonly MachineDowntime[],
  reasons: Reasons,
): string => {
  const first = outages.at(0);
  const isAll = first?.to && first.ms > 0.75 * machines.find(({ vm }) => vm === first.vm)!.downtimeMs;
  return isAll ? reasons.sharedBy(outages.map(({ vm }) => vm)) : '';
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
  const noticed = outages.filter((it) => !it.planned || it.to === null || it.ms > LONGEST_PAUSE_MS);
  const harms = harmsOf(world, failures, run);
  const machines = machinesOf(run, outages);
  const down = outages.flatMap(({ vm, to: end }) => (end === null ? vm : []));
  const served = new Set<string>(servicesIn(world).flatMap((service) => service.machines));
  const worst = harms.find((it) => it.outages.length > 0)?.outages ?? noticed;
  return {
    name: scenario.name,
    startsAt: scenario.startsAt,
    to,
    // The machine of a test failover would seem to have survived.
    vms:
      Object.values(world.vms).filter((vm) => !(vm.testOf && isNeverStarted(vm))).length +
      machines.filter(({ vm }) => !Object.hasOwn(world.vms, vm)).length,
    harms: harms.map((harm) => ({ ...harm, outages: undefined })),
    longestOutage: longestOf(world, noticed),
    ...plannedIn(world, noticed),
    repair: repairOf(run, harms.at(0)),
    blocker: reasons.holding(
      down,
      Object.values(world.faults).flatMap(({ because, fault }) =>
        harms.some(({ causes, isOpen }) => isOpen && causes.includes(because)) ? fault.kind : [],
      ),
    ),
    ...outlookFor(world, down),
    wasWeakened: wasWeakened(facts, worst.at(0)),
    peak: peakOf(failures),
    faults: [
      ...new Set(
        facts.flatMap((it) => (it.kind === 'faultInjected' ? causeOf([it], titleIn(world))!.text : [])),
      ),
    ],

    services: servicesDownIn(world),
    withoutService: new Set(
      noticed.flatMap(({ vm }) => (served.has(world.vms[vm]?.guestCluster ?? vm) ? [] : vm)),
    ).size,
    reason:
      wonAlone(run, harms.at(0)?.outages.at(0)) ||
      withoutWitness(world, harms.at(0)?.outages.at(0)) ||
      reasonFor(harms.at(0)?.outages ?? [], machines, reasons),
    whyFrozen: whyFrozen(world),
    frozen: [...frozenIn(world)].map(nameIn(world)),
    chronicle: atOnce(
      chronicle(world, scenario, { facts, outages, causes: harms.map(({ event }) => event) }),
    ),
    moments: facts
      .filter(isTold)
      .map((it) => ({ at: it.at, isFault: !isAction(it), text: momentText(it, world) })),
    machines,
    ...unprotectedIn(world, failures),
    longest: worst.slice(0, LONGEST_EXPLAINED).flatMap((outage) => {
      const told = why(world, outage);
      return told?.outage ? { ...told, outage: told.outage, reasons: reasons.of(outage.vm) } : [];
    }),
    isFaithful: plans.isFaithful(),
  };
}
