import { renamedDesign } from '../../simulation/replay/files/neutral/renamed-design.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';

/** Returns the neutral names for a text about several datacenter files, such as the record of a class. */
export const nameTableOf = (datacenters: readonly unknown[]) => {
  const tables = datacenters
    .map(parseScenario)
    .flatMap((read) => (read.ok ? renamedDesign(read.scenario).table() : []));
  return { names: tables.flatMap(({ names }) => names), others: tables.flatMap(({ others }) => others) };
};
