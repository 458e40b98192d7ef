/** Random histories of gestures, through the real worker, API and PowerShell session. Each Undo checks its result. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { apiOver } from '../../../mocks/testing/api-lab.ts';
import { ROUTES } from '../../api/client/routes.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { stateHash } from '../../simulation/engine/kernel/hash.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { ACTION_GENERATORS } from '../../simulation/engine/testing/random-actions.ts';
import { connectLink } from '../../simulation/worker/client/link.ts';
import { createPage } from '../../simulation/worker/client/testing/fake-page.ts';
import type { CommandName } from '../../simulation/protocol/commands.ts';
import { keyInGesture } from '../../simulation/protocol/gesture.ts';
import type { SavedAction } from '../../simulation/protocol/saved.ts';
import { savedFile } from '../../simulation/replay/files/to-saved-file.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { shellOver } from '../../powershell/testing/shell-lab.ts';
import { applyFrame, applyStatus, createDatacenterStore } from '../../console/store/datacenter-store.ts';
import { settled } from '../../simulation/worker/testing/hand-clock.ts';
import { createLab } from '../../simulation/worker/testing/lab.ts';
import { createMemoryDisk } from '../../simulation/worker/testing/memory-journal.ts';
import { parts } from '../../simulation/worker/testing/parts.ts';
import { unwrapResult } from '../../simulation/worker/time-travel/context.ts';

/** Windows Server 2008 and 2022, VMware, and two sites. */
// prettier-ignore
export const DATACENTERS = [
  'two-node', 'three-nodes', 'reference', 'cloud-witness', 'vmware-beside-hyper-v', 'two-sites', 'r2-shared-volumes', 'four-in-two-sites',
];

/** Loads a sample and adds timed actions, which belong to no gesture. */
export const datacenterOf = (name: string, seed: string): Scenario => {
  const path = new URL(`../../../public/datacenters/${name}.json`, import.meta.url);
  const file = JSON.parse(readFileSync(path, 'utf8')) as { vms: { name: string }[] };
  const vm = file.vms.at(-1)!.name;
  const orders = [
    { at: '60s', do: 'pauseVm', vm },
    { at: '240s', do: 'resumeVm', vm },
  ];
  const read = parseScenario({ ...file, seed, orders });
  if (!read.ok) throw new Error(`${name}: ${read.problems[0].field} ${read.problems[0].reason}`);
  return read.scenario;
};

// prettier-ignore
const ACTIONS: readonly CommandName[] = [
  'injectFault', 'injectFault', 'injectFault', 'healFault', 'healEverything', 'quickMigrate', 'liveMigrate',
  'createVm', 'configureVm', 'deleteVm', 'turnOffVm', 'startVm', 'startVm', 'saveVm', 'evacuateNode',
  'backUpVm', 'restoreVm', 'updateCluster', 'failOverSite', 'addService', 'removeService',
];

/** What the test knows of a gesture. `began` orders gestures, and changes with its first action. */
type TrackedGesture = {
  id: string;
  at: number;
  before: number;
  began: number;
  isInProgress: boolean;
  isUndone?: true;
};
type Script = { input: TrackedGesture; goOn: () => Promise<void> };

/** Plays gestures and records which one started each action. Expected values come from that record alone. */
export class Play {
  readonly #dice: Dice;
  readonly #scenario: Scenario;
  readonly #disk = createMemoryDisk();
  #lab!: Awaited<ReturnType<Play['connect']>>;
  #engine!: Engine;
  /** `by` is null for a timed action of the file. */
  #journal: { action: SavedAction; by: TrackedGesture | null }[] = [];
  #inputs: TrackedGesture[] = [];
  #scripts: Script[] = [];
  #plan: TrackedGesture | null = null;
  #count = 0;

  constructor(seed: string, scenario: Scenario) {
    this.#dice = diceOf(seed);
    this.#scenario = scenario;
  }

  async connect() {
    const answer: typeof parts.answer = (engine, ...asked) => parts.answer((this.#engine = engine), ...asked);
    const { host, clock } = await createLab({ disk: this.#disk, parts: { answer } });
    const window = () => connectLink({ openFirst: async () => this.#scenario }, createPage(clock, host).page);
    const link = window();
    const store = createDatacenterStore();
    link.onFrame((frame) => applyFrame(store, frame));
    link.onStatus((status) => applyStatus(store, status));
    await link.transport({ kind: 'pause' });
    const otherWindow = apiOver(window());
    // The second window waits for its first frame.
    await settled();
    clock.turn(SECOND);
    return { clock, link, store, api: apiOver(link), otherWindow };
  }

  async reload(): Promise<void> {
    this.#lab = await this.connect();
    for (const { input } of this.#scripts.splice(0)) input.isInProgress = false;
    await this.wait(0);
  }

  /** Saves and reopens the datacenter: with its state, as in a file, or with only its actions, as in a link. */
  async saveAndOpen(): Promise<void> {
    const withState = this.#dice.roll() < 0.5;
    const { scenario, past } = unwrapResult(await this.#lab.link.ask('saved', { withState }));
    const opened = await this.#lab.api.send('PUT /datacenter', {
      body: { scenario: savedFile(scenario, past) },
    });
    assert.ok(opened.ok);
    this.#scripts = [];
    for (const tracked of this.#inputs) tracked.isInProgress = false;
    await this.#note(null);
  }

  async wait(ms = this.#dice.pick([SECOND, 30 * SECOND, MINUTE, 5 * MINUTE])): Promise<void> {
    let isThere = false;
    void this.#lab.link.transport({ kind: 'advance', ms }).then(() => (isThere = true));
    while (!isThere) {
      this.#lab.clock.turn(50);
      await settled();
    }
    await this.#note(this.#plan?.isInProgress ? this.#plan : null);
  }

  /** Sends an action as an API client that does not use gestures. */
  async request(): Promise<void> {
    const tracked = this.#begin(false);
    await this.#send(null);
    await this.#note(tracked);
  }

  async click(): Promise<void> {
    const tracked = this.#begin(false);
    for (let left = 1 + this.#dice.below(5); left > 0; left -= 1) await this.#send(tracked);
    await this.#note(tracked);
  }

  async carryOutPlan(): Promise<void> {
    const tracked = this.#begin(false);
    const done = await this.#lab.api.send('POST /recovery-plan/carry-out', { body: { mayRiskData: true } });
    if (!done.ok) return;
    if (this.#plan) this.#plan.isInProgress = false;
    this.#plan = tracked;
    tracked.isInProgress = true;
    await this.#note(tracked);
  }

  /** Runs a script in another window until it first waits. After Undo it continues as far as the worker allows. */
  async startScript(): Promise<void> {
    const tracked = this.#begin(true);
    const { send } = this.#lab.otherWindow;
    const mark = (isRunning: boolean) => send(`PUT /gestures/${tracked.id}`, { body: { isRunning } });
    let [release, hasStopped] = [() => {}, () => {}];
    const { run } = shellOver({
      apiFetch: (path, { method = 'GET', body } = {}) =>
        send(`${method} ${path}`, { text: body as string | undefined, headers: { Gesture: tracked.id } }),
      routes: () => ROUTES,
      pass: () => new Promise((resolve) => ((release = resolve), hasStopped())),
      jumps: () => 0,
      realMs: () => 0,
    });
    const goOn = async () => {
      await new Promise<void>((resolve) => ((hasStopped = resolve), release()));
      await this.#note(tracked);
    };
    const script = { input: tracked, goOn };
    release = () =>
      void mark(true)
        .then(() => run(this.#scriptText()))
        .then(() => mark(false))
        .then(() => {
          tracked.isInProgress = false;
          this.#scripts = this.#scripts.filter((one) => one !== script);
          hasStopped();
        });
    this.#scripts.push(script);
    await goOn();
  }

  async continueScripts(): Promise<void> {
    await this.wait();
    for (const { goOn } of this.#scripts) await goOn();
  }

  /** Continues on a new branch from the present. */
  async branch(): Promise<void> {
    const { link, otherWindow } = this.#lab;
    unwrapResult(await link.timeline('fork', { name: `Branch ${(this.#count += 1)}`, asOf: 'shown' }));
    if (this.#plan) this.#plan.isInProgress = false;
    await this.#note(null);
    for (const { input } of this.#scripts) {
      await otherWindow.send(`PUT /gestures/${input.id}`, { body: { isRunning: true } });
      if (!this.#journal.some(({ by }) => by === input)) Object.assign(input, this.#here());
    }
  }

  /** Returns the first window's state after the latest frame, and the actions that led to it. */
  async look() {
    const { clock, store, api } = this.#lab;
    clock.turn(SECOND);
    await settled();
    return { store, api, world: this.#engine.world, actions: this.#journal.map(({ action }) => action) };
  }

  actionsOfUser(): number {
    return this.#journal.filter(({ by }) => by !== null).length;
  }

  /** Returns whether there was something to undo. */
  async undo(): Promise<boolean> {
    const last = this.#inputs
      .filter((tracked) => tracked.isInProgress || this.#journal.some(({ by }) => by === tracked))
      .toSorted((a, b) => a.began - b.began)
      .at(-1);
    const reply = await this.#lab.link.timeline('undo', {});
    assert.equal(reply.ok ? reply.value.at : reply.error, last?.at ?? 'branch-refused');
    if (!last) return false;
    for (const tracked of [last, this.#plan, ...this.#journal.splice(last.before).map(({ by }) => by)])
      if (tracked) Object.assign(tracked, { isInProgress: false, isUndone: true });
    await this.#expectState(last.at);
    await this.#note(null);
    return true;
  }

  async #expectState(at: number): Promise<void> {
    const engine = createEngine(this.#scenario);
    for (const { action } of this.#journal) {
      engine.runUntil(action.at);
      engine.order(action.name, action.args);
    }
    engine.runUntil(at);
    const { hash } = unwrapResult(await this.#lab.link.ask('state', {}));
    assert.equal(hash, stateHash(engine.world), this.#scenario.seed);
  }

  #here() {
    return { at: this.#engine.world.now, before: this.#journal.length, began: (this.#count += 1) };
  }

  #begin(isInProgress: boolean): TrackedGesture {
    const tracked = { id: `deed-${this.#inputs.length}`, ...this.#here(), isInProgress };
    this.#inputs.push(tracked);
    return tracked;
  }

  async #send(tracked: TrackedGesture | null): Promise<void> {
    const order = ACTION_GENERATORS[this.#dice.pick(ACTIONS)](this.#engine, this.#dice);
    const key = tracked && keyInGesture(String((this.#count += 1)), tracked.id);
    if (order) await this.#lab.link.send(order.name, order.args as never, key);
  }

  #scriptText(): string {
    const { pick } = this.#dice;
    const names = Object.values(this.#engine.world.vms).map(({ name }) => name);
    const line = () =>
      pick([
        `Start-Sleep ${pick([1, 45])}`,
        `Get-VM '${pick(names)}' | ${pick(['Stop-VM', 'Start-VM', 'SaveState-VM'])}`,
        `Get-VM | ${pick(['Stop-VM', 'Start-VM'])} -RunAsynchronously`,
      ]);
    return [line(), 'Start-Sleep 20', line(), line()].join('\n');
  }

  /** Assigns new actions to a gesture. A gesture that has ended or was undone must have none. */
  async #note(tracked: TrackedGesture | null): Promise<void> {
    const { link, api } = this.#lab;
    const { actions } = unwrapResult(await link.ask('saved', { withState: false })).past;
    for (const action of actions.slice(this.#journal.length)) {
      const by = action.order === undefined ? tracked : null;
      if (action.order === undefined) {
        if (this.#plan && by !== this.#plan) this.#plan.isInProgress = false;
        assert.ok(by && !by.isUndone, `${action.name} at ${action.at} after its gesture ended`);
        if (!this.#journal.some((one) => one.by === by))
          Object.assign(by, { ...this.#here(), at: action.at });
      }
      this.#journal.push({ action, by });
    }
    // Any query captures the current engine, from which the next actions are drawn.
    await api.send('GET /clusters');
  }
}

// prettier-ignore
export const MOVES = [
  'click', 'click', 'click', 'request', 'startScript', 'startScript', 'continueScripts', 'continueScripts',
  'carryOutPlan', 'wait', 'wait', 'undo', 'undo', 'reload', 'saveAndOpen', 'branch',
] as const;
