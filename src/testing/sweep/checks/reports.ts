/** Compares the names, states, counts and durations of a report with a run of its own, which is watched at every instant. */
import type { Fact } from '../../../domain/facts.ts';
import type { VmId } from '../../../domain/ids.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { Period, Report } from '../../../domain/outages/report.ts';
import type { SimMs } from '../../../domain/units.ts';
import { frozenIn } from '../../../engine/answers/diagnosis/diagnose.ts';
import { nameIn } from '../../../engine/checks/names.ts';
import { createEngine, type Engine } from '../../../engine/engine.ts';
import { factOf, factsSince } from '../../../engine/kernel/history.ts';
import { shownSum } from '../../../engine/kernel/shown-sum.ts';
import type { World } from '../../../engine/kernel/world.ts';
import type { Dice } from '../../../engine/testing/dice.ts';
import type { History } from '../../../engine/testing/random-history.ts';
import { summaryOf } from '../../../features/report/summary-text.ts';
import { clamp } from '../../../format/numbers.ts';
import { report } from '../../../runs/what-if/report.ts';
import { finished } from '../../../runs/what-if/testing/histories.ts';
import { outagesInFacts } from '../../../runs/what-if/testing/trace-downtime.ts';

type Vm = World['vms'][VmId];

/** The states that a reason can name, as the records have them. */
const STATES: Record<string, (vm: Vm, world: World) => boolean> = {
  Unmonitored: ({ group }, { groups }) => group !== null && Boolean(groups[group].unmonitored),
  'Paused-Critical': ({ phase }) => phase.kind === 'paused',
  'saved on purpose': ({ phase }) => phase.kind === 'saved' || phase.kind === 'saving',
  'not highly available': ({ group }, { faults }) =>
    group === null && Object.values(faults).every(({ fault }) => fault.kind !== 'sitePowerLoss'),
};

type Freeze = { vm: VmId; from: SimMs; to: SimMs };

/** `states` has "ID STATE" for each state that a machine had in the period, and `dark` the instants without power. */
const watched = ({ scenario, journal }: History, { from, to }: Period) => {
  const engine = createEngine(scenario);
  const { world } = engine;
  const [facts, freezes]: [Fact[], Freeze[]] = [[], []];
  const [states, repairs, dark] = [new Set<string>(), new Set<SimMs>(), new Set<SimMs>()];
  const actions = journal.filter(({ at }) => at <= to);
  for (let first = world.nextFact, isLast = false; !isLast; first = world.nextFact) {
    engine.runUntil(Math.min(to, engine.nextAt() ?? to, actions.at(0)?.at ?? to));
    const { now } = world;
    const thawed = new Set<VmId>();
    for (; actions.at(0)?.at === now; actions.shift()) {
      if (actions[0].name === 'healFault' || actions[0].name === 'healEverything') repairs.add(now);
      engine.order(actions[0].name, actions[0].args);
      const frozen = frozenIn(world);
      for (const { vm } of freezes) if (!frozen.has(vm)) thawed.add(vm);
    }
    facts.push(...factsSince(world.history, first));
    if (Object.values(world.faults).some(({ fault }) => fault.kind === 'sitePowerLoss')) dark.add(now);
    isLast = now === to;
    const until = Math.min(to, engine.nextAt() ?? to, actions.at(0)?.at ?? to);
    for (const vm of frozenIn(world)) {
      const open = freezes.find((it) => it.vm === vm && it.to === now);
      if (open && !thawed.has(vm)) open.to = until;
      else freezes.push({ vm, from: now, to: until });
    }
    for (const vm of until < from ? [] : Object.values(world.vms))
      for (const [state, has] of Object.entries(STATES))
        if (vm.outage && has(vm, world)) states.add(`${vm.id} ${state}`);
  }
  return { world, facts, freezes, states, repairs, dark };
};

type Case = ReturnType<typeof watched> & { told: Report; history: History; nameOf: (id: VmId) => string };

const differs = (kind: string, told: unknown, expected: unknown): string[] => {
  const [is, should] = [JSON.stringify(told), JSON.stringify(expected)];
  return is === should ? [] : [`${kind}: the report has ${is} instead of ${should}`];
};

/** Of "A, B and 5 more". */
const countIn = (who: string): number =>
  who.split(/, | and /).reduce((sum, part) => sum + Number(/^(\d+) more/.exec(part)?.[1] ?? 1), 0);

const downIn = (summary: string): number => {
  const who = /(It|Both|\d+)(?: of the \d+)? w\w+ still down/.exec(summary)?.[1] ?? '0';
  return { It: 1, Both: 2 }[who] ?? Number(who);
};

const ofMachines = ({ told, history, facts, nameOf }: Case): string[] => {
  const { from, to } = told.period;
  const rows = outagesInFacts(history.scenario, facts).flatMap(({ id, outages }) => {
    const gaps = outages.filter((gap) => gap.to === null || gap.to > Math.max(from, gap.from));
    const isIn = ({ at }: Fact) => gaps.some((gap) => gap.from <= at && at < (gap.to ?? Infinity));
    const hasBooted = facts.some((it) => it.kind === 'vmStarted' && it.ids.vm === id && isIn(it));
    return gaps.length === 0 ? [] : [{ name: nameOf(id), gaps, hasBooted }];
  });
  const backAt = (at: SimMs) =>
    rows.filter(
      ({ gaps }) => gaps[0].from <= at && gaps.every((gap) => gap.from > at || (gap.to ?? Infinity) <= at),
    );
  const down = rows.filter(({ gaps }) => gaps.at(-1)!.to === null).length;
  const summary = summaryOf(told);
  return [
    ...told.moments.flatMap(({ at, text }) => {
      const [, who, others] = /^(.*) w\w+ available again; (\d+) other/.exec(text) ?? [];
      // The events have no end of an outage for a machine that was deleted.
      if (!who || told.machines.some(({ deleted }) => deleted)) return [];
      return differs('machines that are back', countIn(who) + Number(others), backAt(at).length);
    }),
    ...rows.flatMap(({ name, gaps, hasBooted }) => {
      const row = told.machines.find((it) => it.name === name);
      const ms = gaps.reduce((sum, gap) => sum + (gap.to ?? to) - Math.max(from, gap.from), 0);
      // The events of one instant cannot tell whether a machine was available between them.
      const touching = gaps.filter((gap, i) => i > 0 && gap.from === gaps[i - 1].to).length;
      const count = clamp(row?.outages ?? 0, gaps.length - touching, gaps.length);
      return [
        ...differs(
          'machine in the report',
          [name, row?.wasDown ? 'before' : row?.firstDownAt, row?.lastBackAt, row?.outages, row?.downtimeMs],
          [name, gaps[0].from < from ? 'before' : gaps[0].from, gaps.at(-1)!.to, count, ms],
        ),
        ...(hasBooted && !row?.lostMemory && !row?.wasShutDown ? [`memory: ${name} has booted`] : []),
      ];
    }),
    ...differs(
      'machine in the report',
      [Number(/^(\d+) of /.exec(summary)?.[1] ?? 0), downIn(summary)],
      [rows.length, down],
    ),
  ];
};

/** A machine that has never been available has no outage. */
const ofPresent = ({ told, history, nameOf }: Case): string[] =>
  Object.values(history.engine.world.vms).flatMap((vm) =>
    differs(
      'machine in the report',
      [vm.name, told.machines.some(({ name, lastBackAt }) => name === nameOf(vm.id) && lastBackAt === null)],
      [vm.name, !isServing(vm) && (vm.outage !== null || vm.pastOutages.length > 0)],
    ),
  );

const ofFreezes = ({ told: { frozen, period, beganAt }, freezes, nameOf }: Case): string[] => {
  // No freeze that the first of them overlaps is left out.
  const start = Math.min(beganAt, period.from, frozen?.first.at ?? Infinity);
  const all = freezes.filter(({ from, to }) => to > Math.max(from, start));
  return differs(
    'frozen machines',
    [frozen?.names.toSorted() ?? [], frozen?.longestMs ?? 0],
    [
      [...new Set(all.map(({ vm }) => nameOf(vm)))].toSorted(),
      Math.max(0, ...all.map((it) => it.to - it.from)),
    ],
  );
};

const ofReasons = ({ told: { reasons }, world, states, nameOf }: Case): string[] => {
  const machines = Object.values(world.vms);
  const bare = reasons.map(({ names, text }) =>
    names
      .reduce((rest, name) => rest.replaceAll(new RegExp(`(?<![\\w-])${name}(?![\\w-])`, 'g'), ''), text)
      .replaceAll(/, | and /g, ''),
  );
  return reasons.flatMap(({ names, text }, i) => [
    ...(bare.indexOf(bare[i]) < i ? [`one reason in two lines: ${text}`] : []),
    ...(text.includes(`: ${names.length} virtual machines`) ? [`two subjects: ${text}`] : []),
    ...Object.keys(STATES).flatMap((state) =>
      machines
        .filter(
          ({ id }) => text.includes(state) && names.includes(nameOf(id)) && !states.has(`${id} ${state}`),
        )
        .map(({ id }) => `state in a reason: ${nameOf(id)} never was ${state}: ${text}`),
    ),
  ]);
};

const ofMoments = ({ told: { moments, moreMoments, period }, facts, repairs, world }: Case): string[] => {
  const textsAt = (at: SimMs) => moments.flatMap((it) => (it.at === at ? it.text : []));
  const stoppedBy = ({ id }: Fact) =>
    facts.flatMap(({ kind, cause, ids }) => (kind === 'serviceStopped' && cause === id ? ids.host! : []));
  const isTold = (fact: Fact): boolean => {
    if (fact.kind === 'jobFailed')
      return textsAt(fact.at).some((text) =>
        /^The (job|backup|restore) .* failed|^The update .* stopped|was not evacuated|did not enter/.test(
          text,
        ),
      );
    if (fact.kind === 'backupRestored' || fact.kind === 'checkpointRestored')
      return textsAt(fact.at).some((text) => text.endsWith('was lost'));
    if (fact.kind !== 'quorumLost') return true;
    const hosts = stoppedBy(fact).map(nameIn(world));
    const sides = textsAt(fact.at).flatMap((text) => /^(.*) lost quorum/.exec(text)?.[1] ?? []);
    return sides.some((side) => side.endsWith(' more') || hosts.every((name) => side.includes(name)));
  };
  const isInjected = ({ at }: Fact) => textsAt(at).some((text) => !text.endsWith('when the period began'));
  const faults = facts.filter((fact) => fact.kind === 'faultInjected');
  const isAlone = (fault: Fact) => facts.every((it) => it.at !== fault.at || it.cause !== 0 || it === fault);
  // Of two drives that failed in one host, the repair of the first is not that of the second.
  const lasts = ({ id }: Fact) => Object.values(world.faults).some(({ because }) => because === id);
  const repairOf = ({ id, data }: Fact) =>
    facts.find(
      (it) =>
        it.id > id &&
        it.kind === 'faultHealed' &&
        it.data!.kind === data!.kind &&
        it.data!.subject === data!.subject,
    );
  return [
    ...faults
      .filter((fault) => moreMoments === 0 && isInjected(fault) && isAlone(fault) && !lasts(fault))
      .flatMap((fault) => repairOf(fault) ?? [])
      .filter(({ at, cause }) => cause === 0 && textsAt(at).length === 0)
      .map(({ at }) => `event in the report: the repair at ${at} ms of a listed fault is missing`),
    ...facts
      .filter((fact) => moreMoments === 0 && fact.at >= period.from && !isTold(fact))
      .map(({ kind, at }) => `event in the report: ${kind} at ${at} ms is missing, or names other nodes`),
    ...moments
      .filter(
        ({ at, text }) =>
          /^The (fault .* was repaired|application .* started again)$/.test(text) && !repairs.has(at),
      )
      .map(({ text }) => `repair that nobody made: ${text}`),
  ];
};

/** What a moment says of power or of users holds at the end of its instant. */
const ofClaims = ({ told: { moments }, facts, dark, world }: Case): string[] => {
  const leavesOff = (at: SimMs) =>
    facts.some(({ kind, ids, ...fact }) => {
      const failover = kind === 'siteFailedOver' && fact.at === at && world.sites[ids.site!].failover;
      return failover && failover.startedAt <= at && failover.leftOff.length > 0;
    });
  const failsAgain = (at: SimMs) =>
    facts.some((it) => it.at === at && it.kind === 'faultInjected' && it.data!.kind === 'sitePowerLoss');
  return moments.flatMap(({ at, text }) =>
    (/^Power was restored|was turned on again$/.test(text) && dark.has(at) && !failsAgain(at)) ||
    (text.includes('users could work again') && leavesOff(at))
      ? `claim of an event: ${text}`
      : [],
  );
};

/** A fault that is in effect, or a cluster that has stopped, is never without a warning. No line is there twice. */
const ofWarnings = ({ told: { warnings }, world }: Case): string[] => [
  ...differs('warning in the report', warnings, [...new Set(warnings)]),
  ...(warnings.length === 0 &&
  Object.values(world.faults).some(({ because }) => factOf(world.history, because))
    ? ['warning in the report: a fault is in effect']
    : []),
  ...Object.values(world.clusters).flatMap(({ name, component }) =>
    differs(
      'warning in the report',
      [name, warnings.includes(`${name} is not running.`)],
      [name, !component],
    ),
  ),
];

/** The duration that a migration reports is the time between its events, to a tenth of a second. */
const ofMigrations = ({ facts }: Case): string[] =>
  facts.flatMap(({ kind, at, ids, data }) => {
    const start =
      kind === 'liveMigrationCompleted' &&
      facts.find((it) => it.kind === 'liveMigrationStarted' && it.ids.migration === ids.migration);
    return start
      ? differs('length of a migration', data!.seconds, Math.round((at - start.at) / 100) / 10)
      : [];
  });

/** Checks a random period, as if a random virtual machine had been renamed after it. */
export const untrueInReport = ({ world }: Engine, dice: Dice, history: History): string[] => {
  const { scenario, journal } = history;
  const period = { from: dice.roll() < 0.5 ? 0 : dice.below(world.now), to: world.now };
  const machines = Object.values(world.vms);
  const down = machines.filter(({ outage, pastOutages }) => outage !== null || pastOutages.length > 0);
  const renamed = down.length === 0 ? undefined : dice.pick(down);
  const nameOf = (id: VmId) => (id === renamed?.id ? 'TODAY' : nameIn(world)(id));
  const file = { ...scenario, orders: [], randomFaults: [] };
  const saved = { scenario: file, actions: journal, shown: shownSum(world), at: world.now };
  const told = finished(
    report(saved, period, Object.fromEntries(machines.map(({ id }) => [id, nameOf(id)]))),
  );
  const one = { ...watched({ ...history, scenario: file }, period), told, history, nameOf };
  const texts = JSON.stringify([told.moments, told.machines, told.reasons, told.warnings, told.frozen]);
  // A LUN or a domain controller that was named after its machine keeps that name.
  const isKept = Object.values(world.servers).some(({ name }) => name === renamed?.name);
  const former =
    renamed && !isKept && new RegExp(`.{0,60}(?<![\\w-]|LUN )${renamed.name}(?![\\w-]).{0,20}`).exec(texts);
  return [
    ...[ofPresent, ofMachines, ofFreezes, ofReasons, ofMoments, ofClaims, ofWarnings, ofMigrations].flatMap(
      (check) => check(one),
    ),
    ...(former ? [`former name: ${former[0]}`] : []),
  ];
};
