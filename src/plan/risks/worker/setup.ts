/** The datacenter file from which Plan builds its fixes and designs: the present setup, with its machines where they are. */
import { stopOf } from '../../../simulation/domain/outages/freezes.ts';
import type { Scenario, ScenarioHost } from '../../../simulation/domain/scenario.ts';
import { buildWorld } from '../../../simulation/engine/build.ts';
import { restoreEngine } from '../../../simulation/engine/engine.ts';
import { copy } from '../../../simulation/engine/kernel/copy.ts';
import type { RandomSource } from '../../../simulation/engine/kernel/kernel.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { engineOn } from '../../../simulation/engine/wiring/core.ts';
import { lazyEngineParts } from '../../../simulation/engine/wiring/lazy-rules.ts';
import { wiring } from '../../../simulation/engine/wiring/wiring.ts';
import { setupOf } from '../../../simulation/replay/setup/setup-of.ts';
import type { History } from '../../../simulation/what-if/history.ts';
import { atRest } from '../../../simulation/replay/play/repairs/at-rest.ts';
import { isOutOfRepair } from './broken.ts';
import { foundFaults, isFaultOf } from '../../../simulation/domain/import/found-faults.ts';
import { importedIn } from './imported.ts';

/** A datacenter as it is now, and the history that led to it. */
export type OpenedDatacenter = { history: History; world: World };

/**
 * Whether to repair the datacenter before judging it: if a failure has stopped a machine, or anything is broken. An
 * import keeps its broken parts unless there is such a stop. A freeze is none: an imported dead path begins with one.
 */
export const needsRepair = (world: World, { assumptions }: Scenario): boolean =>
  Object.values(world.vms).some((vm) => stopOf(vm)?.planned === false) ||
  (!assumptions && isOutOfRepair(world));

const inService = ({ paused: _paused, ...host }: ScenarioHost): ScenarioHost => ({ ...host, power: 'on' });

/** Returns a file in which nothing starts broken: no host is off or paused, and the faults that an import found are gone. */
export const withRepairs = (file: Scenario): Scenario => {
  const found = foundFaults(file);
  return {
    ...file,
    hosts: file.hosts.map(inService),
    orders: file.orders.filter((it) => !found.includes(it)),
  };
};

/** Of the broken parts with which a file starts, keeps those that the user has not repaired since. */
const withRepairsOf = (world: World, setup: Scenario, file: Scenario): Scenario => {
  const evidence = importedIn(world, file)?.evidence ?? [];
  const healed = foundFaults(setup).filter((fault) => !evidence.some((it) => isFaultOf(it, fault)));
  const idle = new Set(
    Object.values(world.hosts).flatMap(({ name, power, node }) =>
      power.kind === 'off' || (node && world.nodes[node].paused) ? name : [],
    ),
  );
  return {
    ...setup,
    hosts: setup.hosts.map((host) => (idle.has(host.name) ? host : inService(host))),
    orders: setup.orders.filter((it) => !healed.includes(it)),
  };
};

/** Whether the datacenter is still exactly what its file says. */
export const isUntouched = ({ at, actions }: History): boolean => at === 0 && actions.length === 0;

/** A broken datacenter is repaired on a copy first, so that its machines are where they would then run. */
export const planSetupOf = ({ history, world }: OpenedDatacenter): Scenario => {
  const { scenario: file } = history;
  if (isUntouched(history)) return file;
  const settled = needsRepair(world, file)
    ? { ...atRest(restoreEngine(copy(world))), now: world.now, money: world.money }
    : world;
  return withRepairsOf(settled, setupOf(settled, file, { asPlaced: true }), file);
};

/** Returns a file's datacenter at its start. Of its timed actions, only the faults that an import found are taken. */
export const startOf = (file: Scenario, chance?: RandomSource): World => {
  const engine = engineOn(buildWorld(file, file.seed), wiring, () => lazyEngineParts, chance);
  for (const fault of foundFaults(file)) runTimedAction(engine, fault);
  engine.runUntil(0);
  return engine.world;
};
