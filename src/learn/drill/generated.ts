/**
 * Nights on call and disasters are generated from a datacenter and named by their title. So a result of one carries its
 * datacenter, and a trainer needs no file to check it.
 */
import { nightNumber } from '../../simulation/domain/exercise/drill.ts';
import { strikeTitle, type RunbookStrike } from '../../simulation/domain/failures/strike.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { disasterFile } from './disaster/disaster.ts';
import { nightFile } from './on-call/night.ts';

const strikesOf = ({ hosts, arrays, sites = [] }: Scenario): RunbookStrike[] => [
  { failure: 'ransomware', subject: null },
  { failure: 'site', subject: null },
  ...sites.map(({ name }): RunbookStrike => ({ failure: 'site', subject: name })),
  ...arrays.map(({ name }): RunbookStrike => ({ failure: 'array', subject: name })),
  ...hosts.map(({ name }): RunbookStrike => ({ failure: 'host', subject: name })),
];

/** Returns null if no drill has this title. With `renamed`, returns the same drill in that copy of the datacenter. */
export const generatedFile = (scenario: Scenario, title: string, renamed = scenario): object | null => {
  const number = nightNumber(title);
  const index = strikesOf(scenario).findIndex((it) => strikeTitle(it) === title);
  const made =
    number === null
      ? index >= 0 && disasterFile(renamed, strikesOf(renamed)[index])
      : nightFile(renamed, number);
  return made && made.ok ? made.file : null;
};
