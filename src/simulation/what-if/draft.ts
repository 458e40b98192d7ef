/** Builds a datacenter from the text of its file, so that it can be drawn and forecast before it is opened. */
import { sumOf } from '../../lib/format/numbers.ts';
import { isActionEvent } from '../domain/film/film.ts';
import { firstToFail } from '../domain/hosts/first-to-fail.ts';
import { isServing } from '../domain/machines/vm-status.ts';
import type { DatacenterForecast, DraftQuestion, DraftSubject } from '../domain/new-datacenter/forecast.ts';
import type { Host } from '../domain/records/hardware.ts';
import { filmOf } from '../engine/answers/film/film.ts';
import { playAhead } from '../engine/answers/film/play-ahead.ts';
import { toleranceOf } from '../engine/answers/forecast/tolerance.ts';
import { buildWorld } from '../engine/build.ts';
import { incidentsSince } from '../engine/business/incident-period.ts';
import { servicesIn } from '../engine/business/services/defined.ts';
import { allEvents } from '../engine/kernel/history.ts';
import type { World } from '../engine/kernel/world.ts';
import '../engine/pool-rules.ts';
import '../engine/replica-rules.ts';
import { engineOn, type Engine } from '../engine/wiring/core.ts';
import { lazyEngineParts } from '../engine/wiring/lazy-rules.ts';
import { wiring } from '../engine/wiring/wiring.ts';
import { runToCompletion, type Sliced } from '../../lib/slices.ts';
import type { SideFrame } from '../protocol/what-if.ts';
import { readJsonText } from '../scenario/json-file.ts';
import { normalizeDatacenter, parseNewScenario } from '../scenario/parse.ts';
import { disastersIn } from './draft-disasters.ts';
import { stillFrameOf } from './side-frames.ts';

type Loss = NonNullable<DatacenterForecast['loss']>;

const engineOf = (text: string): Engine => {
  const json = readJsonText(text);
  const read = json.ok ? parseNewScenario(normalizeDatacenter(json.file)) : json;
  if (!read.ok) throw new Error(read.problems[0].reason);
  const engine = engineOn(buildWorld(read.scenario, read.scenario.seed), wiring, () => lazyEngineParts);
  engine.runUntil(engine.world.now);
  return engine;
};

export const frameOfDraft = (text: string): SideFrame => stillFrameOf(engineOf(text).world);

/** Returns the host of a virtual machine, or of the first one that a service needs. */
const hostOf = (world: World, { kind, name }: DraftSubject): Host | undefined => {
  const hosts = Object.values(world.hosts);
  if (kind === 'host') return hosts.find((host) => host.name === name);
  const members: string[] =
    (kind === 'service' && servicesIn(world).find((it) => it.name === name)?.machines) || [];
  const vms = Object.values(world.vms);
  const vm = kind === 'vm' ? vms.find((it) => it.name === name) : vms.find(({ id }) => id === members[0]);
  return vm && hosts.find((host) => host.vms.includes(vm.id));
};

/** How long the users of one service cannot work after the last action. */
function* waitOf(world: World, service: string): Sliced<Pick<Loss, 'outcome' | 'ms'> | null> {
  const ahead = yield* playAhead(world, allEvents(world.history).findLast(isActionEvent)!, []);
  if (!ahead) return null;
  const incidents = yield* incidentsSince(ahead.after, servicesIn(ahead.after), world.now);
  const waits = incidents
    .flatMap(({ hindrances }) => hindrances)
    .filter(
      ({ interval }) => interval?.service === service && interval.cause.kind === 'down' && interval.lost > 0,
    );
  const outcome = waits.some(({ to }) => to > ahead.after.now) ? 'waitsForYou' : 'worksAgain';
  return {
    outcome: waits.length > 0 ? outcome : 'keptWorking',
    ms: sumOf(waits, ({ from, to }) => Math.min(to, ahead.after.now) - from),
  };
}

const lossOf = (engine: Engine, subject: DraftSubject | undefined): Loss | null => {
  const { world } = engine;
  const own = subject && hostOf(world, subject);
  const host = own ?? firstToFail(Object.values(world.hosts));
  if (!host || !engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: host.id } }).ok)
    return null;
  if (own && subject.kind === 'service') {
    const wait = runToCompletion(waitOf(world, subject.name));
    return wait && { host: host.name, service: subject.name, ...wait };
  }
  const film = runToCompletion(filmOf(world, {}));
  return film && { host: host.name, outcome: film.outcome, ms: film.ending?.ms ?? 0 };
};

export const forecastOfDraft = (
  text: string,
  { subject, withDisasters }: Omit<DraftQuestion, 'text'> = {},
): DatacenterForecast => {
  const engine = engineOf(text);
  const { world } = engine;
  const healthy = {
    off: Object.values(world.vms).flatMap((vm) => (isServing(vm) ? [] : vm.name)),
    tolerances: Object.fromEntries(
      Object.values(world.clusters).map(({ id }) => [id, runToCompletion(toleranceOf(world, id))]),
    ),
  };
  const disasters = withDisasters ? disastersIn(world, subject) : null;
  return { ...healthy, disasters, loss: lossOf(engine, subject) };
};
