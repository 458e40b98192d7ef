/** Builds a datacenter from the text of its file, so that it can be drawn and forecast before it is opened. */
import { firstToFail } from '../domain/hosts/first-to-fail.ts';
import { isServing } from '../domain/machines/vm-status.ts';
import type { DatacenterForecast } from '../domain/new-datacenter/forecast.ts';
import { filmOf } from '../engine/answers/film/film.ts';
import { toleranceOf } from '../engine/answers/forecast/tolerance.ts';
import { buildWorld } from '../engine/build.ts';
import { freeMemoryMB } from '../engine/hardware/free-memory.ts';
import '../engine/pool-rules.ts';
import '../engine/replica-rules.ts';
import { engineOn, type Engine } from '../engine/wiring/core.ts';
import { lazyEngineParts } from '../engine/wiring/lazy-rules.ts';
import { wiring } from '../engine/wiring/wiring.ts';
import { runToCompletion } from '../../lib/slices.ts';
import type { SideFrame } from '../protocol/what-if.ts';
import { readJsonText } from '../scenario/json-file.ts';
import { normalizeDatacenter, parseNewScenario } from '../scenario/parse.ts';
import { createFrames } from './side-frames.ts';

const engineOf = (text: string): Engine => {
  const json = readJsonText(text);
  const read = json.ok ? parseNewScenario(normalizeDatacenter(json.file)) : json;
  if (!read.ok) throw new Error(read.problems[0].reason);
  const engine = engineOn(buildWorld(read.scenario, read.scenario.seed), wiring, () => lazyEngineParts);
  engine.runUntil(engine.world.now);
  return engine;
};

export const frameOfDraft = (text: string): SideFrame =>
  createFrames()(engineOf(text), true, { mode: 'paused', speed: 1, reached: 0 });

const firstLoss = (engine: Engine): DatacenterForecast['loss'] => {
  const host = firstToFail(Object.values(engine.world.hosts));
  if (!host) return null;
  engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: host.id } });
  const film = runToCompletion(filmOf(engine.world, {}));
  return film && { host: host.name, outcome: film.outcome, ms: film.ending?.ms ?? 0 };
};

export const forecastOfDraft = (text: string): DatacenterForecast => {
  const engine = engineOf(text);
  const { world } = engine;
  const healthy = {
    off: Object.values(world.vms).flatMap((vm) => (isServing(vm) ? [] : vm.name)),
    tolerances: Object.fromEntries(
      Object.values(world.clusters).map(({ id }) => [id, runToCompletion(toleranceOf(world, id))]),
    ),
    memory: Object.values(world.hosts).map(({ id, name, ramMB }) => ({
      host: name,
      usedMB: ramMB - freeMemoryMB({ world }, id),
      totalMB: ramMB,
    })),
  };
  return { ...healthy, loss: firstLoss(engine) };
};
