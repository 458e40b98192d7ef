/** The services that are the rows of the table of failures. */
import type { Scenario } from '../scenario.ts';
import type { ScenarioService } from '../services/settings.ts';
import { assumedCostOf, newServiceRow, serviceRowsOf, withServiceRows } from '../setup/service-rows.ts';
import { freeName } from '../setup/free-name.ts';
import { allowedFor, type ServiceRow } from './judge.ts';
import { hasOwnTargets } from '../targets/own-targets.ts';

export const OTHER_MACHINES = 'Other machines';
export const ALL_MACHINES = 'All machines';

/** Returns one service for the machines that have no known role, as in an import. It is down while any of them is. */
const placeholderIn = (setup: Scenario): ScenarioService | undefined => {
  if (setup.services) return undefined;
  const rows = serviceRowsOf(setup);
  const known = new Set([
    ...withServiceRows(setup, rows).services!.flatMap(({ vms }) => vms),
    ...(setup.guestClusters ?? []).flatMap(({ members }) => members),
    ...(setup.servers ?? []).flatMap(({ vm }) => vm ?? []),
  ]);
  const vms = setup.vms.flatMap(({ name, state }) => (state === 'running' && !known.has(name) ? name : []));
  const name = freeName(rows.length > 0 ? OTHER_MACHINES : ALL_MACHINES, rows);
  return vms.length > 0 ? { ...newServiceRow(setup, name), vms, split: true } : undefined;
};

/**
 * Without services of its own, a datacenter gets those that Setup proposes. The engine's would let all business
 * applications replace each other.
 */
export const withServices = (setup: Scenario): Scenario =>
  setup.services ? setup : withServiceRows(setup, serviceRowsOf(setup).concat(placeholderIn(setup) ?? []));

export const rowsOf = (setup: Scenario): ServiceRow[] => {
  if (!setup.vms.some(({ state }) => state === 'running')) return [];
  const placeholder = placeholderIn(setup)?.name;
  return serviceRowsOf(withServices(setup))
    .filter(({ hasNoMachines }) => !hasNoMachines)
    .map((it) => ({
      name: it.name,
      allowed: allowedFor(it, setup.targets),
      hasTargets: hasOwnTargets(it) || setup.targets !== undefined,
      costPerHour: it.costPerHour ?? assumedCostOf(setup, it),
      ...(it.name === placeholder && { isPlaceholder: true }),
    }));
};
