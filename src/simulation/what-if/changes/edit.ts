import type { Change, CHANGES, ChangeInfo, ChangeKind } from '../../domain/replay/changes.ts';
import { nameKey } from '../../domain/names.ts';
import type { Scenario, ScenarioNic } from '../../domain/scenario.ts';

/** Edits a copy of the datacenter, or returns why the change does not apply. `original`: the file before all changes. */
export type ScenarioEdit<Target> = (
  target: Target,
  scenario: Scenario,
  change: Change & { original: Scenario },
) => string | void;

/** The edits of all changes of one kind of object. */
export type ScenarioEdits<Of extends ChangeInfo['of']> = {
  [K in ChangeKind as (typeof CHANGES)[K]['of'] extends Of ? K : never]: ScenarioEdit<
    Of extends keyof Scenario ? Scenario[Of][number] : Scenario
  >;
};

/** Leaves room for a number within a name's 63 characters. */
const LONGEST_STEM = 56;

/** Returns the name if it is free, else the next free number: HVNODE05 after HVNODE04. */
export const freeName = (wanted: string, others: readonly { name: string }[]): string => {
  const taken = new Set(others.map(({ name }) => nameKey(name)));
  const [, stem, digits] = /^(.*?)(\d{0,6})$/.exec(wanted.slice(0, LONGEST_STEM).trim())!;
  let name = stem + digits;
  for (let number = Number(digits || 1) + 1; taken.has(nameKey(name)); number += 1)
    name = stem + String(number).padStart(digits.length, '0');
  return name;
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
