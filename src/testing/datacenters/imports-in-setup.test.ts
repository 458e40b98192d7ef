/** Setup edits imports as it edits any other datacenter. */
import { expect, it } from 'vitest';
import { HOSTS } from '../../console/features/setup/tables/hosts.ts';
import { MACHINES } from '../../console/features/setup/tables/machines.ts';
import { TABLES } from '../../console/features/setup/tables/sections.ts';
import { Entering } from '../../console/features/setup/testing/entering.ts';
import { convert } from '../../plan/import/inventory/convert/convert.ts';
import { randomInventory } from '../../plan/import/inventory/convert/testing/random-inventory.ts';
import { nameKey } from '../../simulation/domain/names.ts';
import { parseScenarioText } from '../../simulation/scenario/parse.ts';
import { sampleSize } from '../sample-size.ts';

it('given any import, when its hosts and machines are renamed, then its findings follow, and all else stays', () => {
  let edited = 0;
  for (let i = 0; i < sampleSize(8, 200); i += 1) {
    const { file } = convert(randomInventory(`setup-${i}`), { answers: {}, leftOut: [] });
    const read = parseScenarioText(JSON.stringify(file));
    if (!read.ok) continue;
    const { hosts, clusters } = read.scenario;
    const entering = new Entering(read.scenario);
    const renameAll = (nameFor: (table: string, index: number) => string) => {
      for (const table of [HOSTS, MACHINES])
        entering.edit(table, (edit) =>
          [...edit.rows.values()].forEach((row, n) => edit.write(row, 'name', nameFor(table.id, n))),
        );
    };
    renameAll((table, n) => `New ${table} ${n}`);
    for (const table of TABLES)
      for (const row of entering.names(table).slice(0, 2)) entering.shown(table, row);
    const { assumptions = [], evidence = [] } = entering.saved;
    const names = [...assumptions, ...evidence].flatMap((it) => [...(it.hosts ?? []), ...(it.vms ?? [])]);
    const former = new Set([...hosts, ...read.scenario.vms].map(({ name }) => name));
    expect(
      names.filter((name) => former.has(name)),
      `import ${i}`,
    ).toEqual([]);
    // Setup gives no host the name of a cluster, so it could not give that one back.
    if (hosts.some((host) => clusters.some(({ name }) => nameKey(name) === nameKey(host.name)))) continue;
    renameAll((table, n) => read.scenario[table === HOSTS.id ? 'hosts' : 'vms'][n].name);
    expect(entering.saved, `import ${i}`).toEqual(read.scenario);
    edited += 1;
  }
  expect(edited).toBeGreaterThan(3);
});
