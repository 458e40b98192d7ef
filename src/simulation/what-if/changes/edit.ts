import type { Change, CHANGES, ChangeInfo, ChangeKind, ProtectionKind } from '../../domain/replay/changes.ts';
import type { Scenario, ScenarioNic } from '../../domain/scenario.ts';
import { freeName } from '../../domain/setup/free-name.ts';

/** Edits a copy of the datacenter, or returns why the change does not apply. `original`: the file before all changes. */
export type ScenarioEdit<Target> = (
  target: Target,
  scenario: Scenario,
  change: Change & { original: Scenario },
) => string | void;

/** The edits of all changes of one kind of object. */
export type ScenarioEdits<Of extends ChangeInfo['of']> = {
  [
    K in Exclude<ChangeKind, ProtectionKind> as (typeof CHANGES)[K]['of'] extends Of ? K : never
  ]: ScenarioEdit<Of extends keyof Scenario ? Scenario[Of][number] : Scenario>;
};

/** Adds a network with its own switch and subnet, and returns its name. */
export const addNetwork = (
  { networks }: Scenario,
  wanted: string,
  purpose: ScenarioNic['purpose'],
): string => {
  // A number right after a word would look like a typing error.
  const needsSpace = freeName(wanted, networks) !== wanted && /\D$/.test(wanted);
  const name = freeName(needsSpace ? `${wanted} 2` : wanted, networks);
  let third = 0;
  while (networks.some(({ subnet }) => subnet.startsWith(`172.31.${third}.`))) third += 1;
  networks.push({ name, purpose, role: purpose === 'heartbeat' ? 1 : 0, subnet: `172.31.${third}.0/24` });
  return name;
};
