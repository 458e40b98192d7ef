/** What *What to do* says will happen if nobody acts comes true, for every sample, fault and move, and pairs of them. */
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Fault } from '../../simulation/domain/faults.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { isWaiting } from '../../simulation/domain/services/business-impact.ts';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { named } from '../../simulation/engine/checks/names.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { isListed } from '../../console/features/overview/problems.ts';
import { nameOfIn } from '../../console/store/name-of.ts';
import { NO_ACTION, toDoOf } from '../../console/view-models/problems/to-do.ts';
import { waysOutOf } from '../../console/view-models/problems/ways.ts';
import { consoleOf, openDatacenter, type Opened } from '../../console/view-models/testing/datacenter.ts';
import { FAULT_KINDS, faultIn } from '../../console/view-models/testing/faults.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { sampleSize } from '../sample-size.ts';

const SAMPLES = readdirSync(new URL('../../../public/datacenters/', import.meta.url))
  .toSorted()
  .map((file) => productDatacenter(file.replace('.json', '')))
  .filter(({ vms }) => vms.length > 0);

/** Returns whether the datacenter has accepted it. */
type Step = (lab: Opened) => boolean;

/** A sample can lack what a fault needs, such as a second site. */
const faultOrNone = (lab: Opened, kind: Fault['kind']): Fault | undefined => {
  try {
    const fault = faultIn(lab, kind);
    return Object.values<unknown>(fault).includes(undefined) ? undefined : fault;
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
};

const move =
  (name: Parameters<Opened['engine']['order']>[0], rest: object = {}, fields = ['host']): Step =>
  ({ engine }) => {
    const hosts = Object.values(engine.world.hosts);
    const host = hosts.find(({ vms, node }) => vms.length > 0 && node !== null);
    if (!host) return false;
    const [vm, to] = [host.vms[0], hosts.find((it) => it !== host && it.cluster === host.cluster)?.id];
    const ids: Record<string, unknown> = { host: host.id, vm, to, cluster: host.cluster, site: host.site };
    const args = Object.fromEntries(fields.map((field) => [field, ids[field]]));
    return Object.values(args).every(Boolean) && engine.order(name, { ...args, ...rest } as never).ok;
  };

const STEPS: Record<string, Step> = {
  ...Object.fromEntries(
    FAULT_KINDS.map((kind): [string, Step] => [
      kind,
      (lab) => {
        const fault = faultOrNone(lab, kind);
        return fault !== undefined && lab.inject(fault) !== null;
      },
    ]),
  ),
  quickMigrate: move('quickMigrate', {}, ['vm', 'to']),
  liveMigrate: move('liveMigrate', {}, ['vm', 'to']),
  evacuateNode: move('evacuateNode'),
  startMaintenanceMode: move('startMaintenanceMode', { machines: 'save' }),
  shutDownHost: move('shutDownHost'),
  restartHost: move('restartHost'),
  updateCluster: move('updateCluster', {}, ['cluster']),
  failOverSite: move('failOverSite', { to: 'site:2', forced: true, updateDns: true }, ['site']),
  plannedFailover: move('plannedFailover', { shutDown: true, reverse: true, start: true }, ['vm']),
  failOverVm: move('failOverVm', { point: 0, start: true }, ['vm']),
  repair: ({ engine }) => engine.order('healEverything', {}).ok,
};

const KINDS = Object.keys(STEPS).filter((name) => name !== 'repair');
const SINGLES = KINDS.flatMap((first) => [[first], [first, 'repair']]);
const PAIRS = KINDS.flatMap((first) =>
  KINDS.flatMap((second) => [
    [first, second],
    [first, 'repair', second],
  ]),
);

const lookAt = (lab: Opened) => {
  const [way, film] = [answer(lab.engine, 'wayBack', {}), answer(lab.engine, 'film', {})];
  return lab.atOnce(() => {
    const problems = lab.troubles().filter(isListed);
    return { way, problems, headline: lab.overviewHeadline(film), ...toDoOf(lab.state(), problems, way) };
  });
};

/** Longer than the copy is played, so that a cluster that recovers later would show. */
const LATER_MS = 7 * HOUR;

/** Plays on without acting. Returns the kinds of statement that were made, and what was not so. */
const judge = (lab: Opened) => {
  const { way, problems, prospect, headline } = lookAt(lab);
  if (prospect === '') return { kinds: [], wrong: [] };
  const { engine } = lab;
  const [{ waitEndsAt, down, keepsWaiting }, from] = [way.unattended!, engine.world.now];
  const impact = () => answer(engine, 'businessImpact', {});
  const isUp = (vm: string) => isServing(engine.world.vms[vm]);
  const holds: Record<string, boolean> = {};
  if (waitEndsAt !== null) {
    engine.runUntil(waitEndsAt - 1);
    const wasOpen = impact().incident?.to === null;
    engine.runUntil(waitEndsAt);
    holds['the wait ends'] = wasOpen && !impact().hindered.some(isWaiting);
    if (headline.promise?.kind === 'worksAgain')
      holds['as the headline says'] = headline.promise.at === waitEndsAt;
    else holds['nobody is waited for'] = headline.promise?.kind !== 'waitsForYou';
  }
  engine.runUntil(Math.max(from, waitEndsAt ?? 0) + (prospect === NO_ACTION ? HOUR : LATER_MS));
  if (prospect === NO_ACTION) {
    const left = new Set(lab.troubles().map(({ id }) => id));
    holds['no action'] = problems.every(
      ({ id, claim, isAside }) => isAside ?? (claim ? claim.vms.every(isUp) : !left.has(id)),
    );
  }
  if (down.length > 0) holds['machines stay down'] = !down.some(isUp);
  else if (keepsWaiting) holds['people keep waiting'] = impact().hindered.some(isWaiting);
  const kinds = Object.keys(holds);
  return { kinds, wrong: kinds.flatMap((kind) => (holds[kind] ? [] : `${kind}: ${prospect}`)) };
};

const PAUSES_MS = [5 * SECOND, MINUTE, 200 * SECOND, 20 * MINUTE];

const checkAll = (histories: readonly string[][], size: number) => {
  const all = SAMPLES.flatMap((sample) => histories.map((steps) => ({ sample, steps })));
  const draw = diceOf(`one subject ${process.env.SEED ?? ''}`);
  const count = sampleSize(size, all.length);
  const cases = count === all.length ? all : Array.from({ length: count }, () => draw.pick(all));
  const [seen, wrong] = [new Set<string>(), [] as string[]];
  for (const { sample, steps } of cases) {
    const dice = diceOf(`${sample.name} ${steps.join()}`);
    const lab = consoleOf(createEngine(sample));
    const pauses = steps.map(() => dice.pick(PAUSES_MS));
    if (!steps.every((name, i) => STEPS[name](lab) && (lab.after(pauses[i]), true))) continue;
    const found = judge(lab);
    for (const kind of found.kinds) seen.add(kind);
    wrong.push(...found.wrong.map((text) => `${sample.name}, ${steps.join()} (${pauses.join()}): ${text}`));
  }
  expect(wrong).toEqual([]);
  return [...seen];
};

describe('if nobody acts', { timeout: sampleSize(5, 24 * 60) * MINUTE }, () => {
  it('given a sample with a fault or a move, and its repair, then what is said comes true', () => {
    expect(checkAll(SINGLES, 150)).toEqual(
      expect.arrayContaining(['no action', 'the wait ends', 'as the headline says', 'machines stay down']),
    );
  });

  it('given two of them, with or without a repair in between, then what is said comes true', () => {
    expect(checkAll(PAIRS, 50)).toEqual(expect.arrayContaining(['the wait ends', 'machines stay down']));
  });
});

it('given a machine that stays paused beside a failover, then each statement has its own subject', () => {
  const lab = openDatacenter('reference');
  lab.inject({ kind: 'lunFill', lun: named(lab.engine.world, 'luns', 'LUN-APP01')!.id, freeMB: 0 });
  lab.after(MINUTE);
  STEPS.repair(lab);
  lab.inject({ kind: 'nodePowerLoss', host: 'host:1' });
  lab.after(35 * SECOND);
  const { heading, prospect, headline } = lookAt(lab);
  expect(heading?.name).toBe('VM-APP01');
  expect(prospect).toBe('Without action, the wait ends in about 2 min 54 s, but VM-APP01 stays unavailable.');
  expect(headline.sentence).toBe('Everyone works again in about 2 min 54 s.');
  expect(headline.detail).toMatch(/^HVNODE01 lost power, and 4 machines are .*restarting/);
  expect(judge(lab).wrong).toEqual([]);
});

it('given a site that is starting again, then the wait is said to end without the steps', () => {
  const lab = openDatacenter('two-sites');
  lab.inject({ kind: 'siteLoss', site: 'site:1' });
  lab.after(HOUR);
  STEPS.repair(lab);
  lab.after(200 * SECOND);
  expect(lookAt(lab).prospect).toMatch(/^(No action is needed|Without action, the wait ends in about 7 min)/);
  expect(judge(lab).wrong).toEqual([]);
});

it('given an array that fails long after an application, then the time is that of the array, and the note has both steps', () => {
  const lab = openDatacenter('three-nodes');
  lab.inject({ kind: 'appCrash', vm: named(lab.engine.world, 'vms', 'VM-LNX01')!.id });
  lab.after(20 * MINUTE);
  lab.inject({ kind: 'arrayDown', array: 'array:1' });
  lab.after(7 * MINUTE);
  const { headline, way } = lookAt(lab);
  expect(headline.sentence).toBe('Down for 7 min (27 min in all), and waiting for you.');
  expect(headline.detail).toMatch(/^FLASH01 went down/);
  const { note } = waysOutOf(way, nameOfIn(lab.state().tables))[0];
  expect(note).toMatch(/^Turns on FLASH01.*starts the application on VM-LNX01/);
});

it('given 120 failed machines that the cluster will start again, then the headline does not wait for the user', () => {
  const lab = consoleOf(createEngine(productDatacenter('software-company')));
  lab.inject({ kind: 'arrayDown', array: 'array:1' });
  lab.after(20 * MINUTE);
  STEPS.repair(lab);
  lab.after(MINUTE);
  const { headline, prospect } = lookAt(lab);
  expect(headline.sentence).toBe('Down for 21 min.');
  expect(prospect).toMatch(/^Without action, the wait ends in about 47 min|^No action/);
});
