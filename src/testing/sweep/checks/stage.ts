/**
 * Checks that, whatever an audience asks to break, the stage's menu recovers every virtual machine that an
 * administrator at the console could. Requests and recovery entries come from the stage's code; the administrator does
 * not use the plan.
 */
import type { RunAction } from '../../../console/api-hooks/run-action.tsx';
import { isFailback } from '../../../simulation/domain/diagnosis/way-back-text.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { stopOf } from '../../../simulation/domain/outages/freezes.ts';
import type { DescribedPlan } from '../../../simulation/domain/outages/recovery-plan.ts';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { createEngine, fork, type Engine } from '../../../simulation/engine/engine.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import type { History } from '../../../simulation/engine/testing/random-history.ts';
import { headlineOf } from '../../../console/view-models/headline/headline.ts';
import { answered } from '../../../console/view-models/testing/answered.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { faultsFor, audienceRequestsOf } from '../../../present/views/requests.ts';
import {
  RUN_PLAN_LABEL,
  recoveryOffersOf,
  type RecoveryCallbacks,
} from '../../../present/views/recovery-offers.ts';
import type { CommandName } from '../../../simulation/protocol/commands.ts';
import { withPlan } from '../../../simulation/worker/session/planned.ts';
import { smallSamples } from '../../datacenters/product-datacenters.ts';
import { menusOf } from './menus-of.ts';
import { usesReplica } from '../../../simulation/domain/replica/replica.ts';

const WAITS = [0, 5 * SECOND, 40 * SECOND, 3 * MINUTE, 12 * MINUTE];
/** The stage gets the time that the console took, plus this. The cluster's own retry after an hour must not count. */
const SLACK_MS = 5 * MINUTE;

const upIn = ({ world }: Engine): VmId[] =>
  Object.values(world.vms).flatMap((vm) => (isServing(vm) ? vm.id : []));

/** A simulated presenter, with a log of the steps taken. `ways` returns the menu's recovery entries. */
export class Presenter {
  readonly engine: Engine;
  readonly done: string[] = [];
  readonly #planned: ReturnType<typeof withPlan>;
  readonly #ways: typeof recoveryOffersOf;

  constructor(engine: Engine, ways = recoveryOffersOf) {
    this.engine = engine;
    this.#ways = ways;
    this.#planned = withPlan(engine, { accepted: () => {}, threw: () => {}, ended: () => {} });
  }

  wait(ms: number): void {
    this.#planned.engine.runUntil(this.engine.world.now + ms);
  }

  /** The menu offers no plan while another plan or a site failover is in progress. */
  waitUntilFree(): void {
    const isFailingOver = () =>
      Object.values(this.engine.world.sites).some(({ failover }) => failover?.endedAt === null);
    for (let minute = 0; minute < 60 && (this.#planned.left().length > 0 || isFailingOver()); minute += 1)
      this.wait(MINUTE);
  }

  request(dice: Dice): void {
    const request = dice.pick(audienceRequestsOf(consoleOf(this.engine).state(), null));
    // Risks may name any of the choices.
    const names = request.faults.map(() => dice.pick(request.choices).name);
    const faults = faultsFor(request, names);
    this.#note(`${request.label} ${JSON.stringify(faults)}`);
    for (const fault of faults) this.#order('injectFault', { fault });
  }

  /** Chooses any enabled entry on the card of any object. */
  click(dice: Dice): void {
    const { hosts, vms, luns, arrays, sites, siteLinks, networks } = this.engine.world;
    const sorts = [hosts, vms, luns, arrays, sites, siteLinks, networks].map(Object.keys);
    const id = dice.pick(dice.pick(sorts.filter(({ length }) => length > 0)));
    const lab = consoleOf(this.engine);
    const { card } = lab.atOnce(() =>
      menusOf(lab, id, (started) => {
        if ('args' in started) this.#order(started.name, started.args);
        else if (started.name === 'evacuateNode') this.#order(started.name, { host: id });
        else
          for (const forced of [false, true])
            this.#order(started.name, { site: id, to: null, forced, updateDns: true });
      }),
    );
    const enabled = answered(this.engine, card)
      .flatMap((entry) => (entry.disabled === undefined ? (entry.items ?? entry) : []))
      .filter(({ disabled }) => disabled === undefined);
    if (enabled.length === 0) return;
    const { label, run } = dice.pick(enabled);
    this.#note(`${label} on ${id}`);
    run?.();
  }

  /** Returns the plan that the menu showed, or null if the entry is missing or has nothing to do. */
  choose(id: string): DescribedPlan | null {
    const plan = answer(this.engine, 'recoveryPlan', {});
    const state = { ...consoleOf(this.engine).state(), planned: this.#planned.left() };
    const order: RunAction = async (name, args) => this.#order(name, args);
    const runPlan = (mayRiskData: boolean) => {
      if (mayRiskData || plan.stages.every(({ risk }) => risk === null))
        this.#planned.set(plan.stages.flatMap(({ steps }) => steps));
    };
    const inTurn: RecoveryCallbacks['inTurn'] = (all) =>
      void all.every(({ name, args }) => this.#order(name, args));
    const work = this.#ways(state, plan, { order, inTurn, run: runPlan }).find((way) => way.id === id)?.work;
    if (!work) return null;
    this.#note(id);
    work();
    this.wait(0);
    return plan;
  }

  #order(name: CommandName, args: object): boolean {
    const { ok } = this.engine.order(name, args as never);
    if (ok) this.#planned.set([]);
    return ok;
  }

  #note(what: string): void {
    this.done.push(`${what} at ${this.engine.world.now} ms`);
  }
}

/** Repairs everything, and then for an hour tries every plain action that starts something. */
const upAtConsole = (from: Engine): { up: VmId[]; ms: number } => {
  const engine = fork(from);
  const { world } = engine;
  const isAnyDown = () => upIn(engine).length < Object.keys(world.vms).length;
  engine.order('healEverything', {});
  // Always run two rounds, in case running machines are about to go down.
  for (let round = 0; round < 12 && (round < 2 || isAnyDown()); round += 1) {
    for (const { id: host } of Object.values(world.hosts))
      for (const name of ['startHost', 'startClusterService', 'resumeNode'] as const)
        engine.order(name, { host });
    for (const { id: site } of Object.values(world.sites)) engine.order('updateSiteAddresses', { site });
    for (const { id: group, kind } of Object.values(world.groups))
      if (kind === 'csv') engine.order('onlineGroup', { group });
    for (const { id: vm } of Object.values(world.vms))
      for (const name of ['resumeVm', 'startVm'] as const) engine.order(name, { vm });
    engine.runUntil(world.now + 5 * MINUTE);
  }
  return { up: upIn(engine), ms: world.now - from.world.now };
};

/** Checks the menu's failover with a tolerance: the forecast uses typical durations, the failover random ones. */
const untrueFailover = (presenter: Presenter): string[] => {
  const plan = presenter.choose('Fail over');
  if (!plan) return [];
  const { back, backAt, workLostMs } = (plan.failover ?? plan.replicaFailover)!;
  const { world } = presenter.engine;
  presenter.wait(Math.ceil(1.25 * (backAt - plan.at)) + MINUTE);
  const late = back.filter((vm) => !isServing(world.vms[vm]));
  const lostMs = plan.failover
    ? world.sites[plan.failover.site].failover?.workLostMs
    : Math.max(...back.map((vm) => world.vms[vm].replica?.lastFailover?.workLostMs ?? Infinity));
  return [
    ...(late.length > 0 ? [`the failover does not bring back what it promised: ${late.join()}`] : []),
    ...(Math.abs((lostMs ?? Infinity) - workLostMs) > SECOND
      ? [`the failover loses other work than it said: ${lostMs} ms instead of ${workLostMs} ms`]
      : []),
  ];
};

/** Simulates a talk of one to four requests, clicks and recoveries. */
const talk = (presenter: Presenter, dice: Dice): void => {
  presenter.wait(dice.below(10 * MINUTE));
  for (let count = 1 + dice.below(4), i = 0; i < count; i += 1) {
    const lot = dice.below(i === 0 ? 7 : 10);
    if (lot < 5) presenter.request(dice);
    else if (lot < 7) presenter.click(dice);
    else presenter.choose(['Repair everything', RUN_PLAN_LABEL, 'Fail over'][lot - 7]);
    presenter.wait(dice.pick(WAITS));
  }
};

/** Checks the recovery: the presenter may first fail over or repair, and then runs the plan once. */
export const untrueWayBack = (presenter: Presenter, dice: Dice): string[] => {
  const { engine } = presenter;
  const { up, ms } = upAtConsole(engine);
  const wrong = dice.roll() < 0.5 ? untrueFailover(presenter) : [];
  if (dice.roll() < 0.5 && presenter.choose('Repair everything')) presenter.wait(dice.pick(WAITS));
  presenter.waitUntilFree();
  const plan = presenter.choose(RUN_PLAN_LABEL);
  presenter.wait(ms + SLACK_MS);
  // The console's administrator does not fail back, which takes the machines down for as long as the plan announces.
  if (plan?.stages.some(({ steps }) => steps.some(isFailback))) presenter.waitUntilFree();
  const missing = up.filter((vm) => !isServing(engine.world.vms[vm]));
  if (missing.length > 0) wrong.push(`the stage leaves down what the console brings back: ${missing.join()}`);
  return wrong.map((text) => `${text}, after ${presenter.done.join(', ')}`);
};

/** No result or warning may take the headline while a failure keeps a virtual machine down. */
const untrueLead = ({ engine, done }: Presenter): string[] => {
  const lab = consoleOf(engine);
  const { importance, sentence } = lab.atOnce(() => headlineOf(lab.state(), lab.outage(), lab.troubles()));
  const { vms, outages } = engine.world;
  const isAnyDown = Object.values(vms).some(
    ({ id, outage }) => stopOf({ outage })?.planned === false && outages.turns?.[id]?.stoppedAt === undefined,
  );
  return isAnyDown && importance !== 'stillDown'
    ? [`the headline hides an outage: ${sentence}, after ${done.join(', ')}`]
    : [];
};

export const untrueTalk = (presenter: Presenter, dice: Dice): string[] => {
  talk(presenter, dice);
  return [...untrueLead(presenter), ...untrueWayBack(presenter, dice), ...untrueLead(presenter)];
};

/** A talk starts from an untouched sample, so it does not use the sweep's history. */
export const untrueStage = (_engine: Engine, dice: Dice, { scenario }: History): string[] =>
  usesReplica(scenario) || smallSamples().some(({ name }) => name === scenario.name)
    ? untrueTalk(new Presenter(createEngine(scenario)), dice)
    : [];
