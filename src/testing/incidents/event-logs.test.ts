/** Every Windows event that the console shows is in the log that Get-WinEvent reads on some computer. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { windowsEventsOf } from '../../simulation/domain/events.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { allEvents } from '../../simulation/engine/kernel/history.ts';
import { randomHistory } from '../../simulation/engine/testing/random-history.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { parseScenarioText } from '../../simulation/scenario/parse.ts';
import { logEntriesOf } from '../../powershell/programs/event-log.ts';
import { openShell } from '../../powershell/testing/shell-lab.ts';
import { IS_THOROUGH, sampleSize } from '../sample-size.ts';
import { sweptHistory } from '../sweep/histories.ts';
import { replicaHistory } from '../sweep/replica-histories.ts';

/** The logs are read directly, because a computer that is down at the end would not answer the cmdlet. */
async function inNoLog(engine: Engine, title: string): Promise<string[]> {
  const { connection: c } = openShell(engine);
  const hosts = (await c.list('hosts')).filter(({ esx }) => !esx);
  const guests = (await c.list('vms')).filter(({ guestCluster }) => guestCluster);
  const entries = await Promise.all([...hosts, ...guests].map((computer) => logEntriesOf(c, computer)));
  const found = new Set(entries.flat().map(({ simEvent, id }) => `${simEvent.id} ${id}`));
  return allEvents(engine.world.history).flatMap((event) =>
    windowsEventsOf(event)
      .filter(({ id }) => !found.has(`${event.id} ${id}`))
      .map(({ id }) => `${title}: ${id} of ${event.kind} at ${event.at} ms`),
  );
}

it.each([
  ['any datacenter', randomHistory],
  ['shared volumes, pools and samples', sweptHistory],
  ['replicas in two sites', replicaHistory],
])('given random histories with %s, then each Windows event is in a log', async (_, historyOf) => {
  for (let i = 0; i < sampleSize(10, 1_000); i += 1) {
    const seed = `event-logs/${i}`;
    const { engine } = historyOf(seed);
    engine.runUntil(engine.world.now + 20 * MINUTE);
    expect(await inNoLog(engine, seed)).toEqual([]);
  }
});

it('given the scenarios, which have the rare events, then each Windows event is in a log', async () => {
  const folder = new URL('../../../scenarios/', import.meta.url);
  const missing: string[] = [];
  const seen = new Set<string>();
  for (const { name } of readdirSync(folder, { withFileTypes: true }).filter((one) => one.isDirectory())) {
    const read = parseScenarioText(readFileSync(new URL(`${name}/case.json`, folder), 'utf8'));
    if (!read.ok) throw new Error(`${name} cannot be read.`);
    const engine = createEngine(read.scenario);
    for (const order of read.scenario.orders.toSorted((a, b) => a.at - b.at)) {
      engine.runUntil(order.at);
      runTimedAction(engine, order);
    }
    engine.runUntil(read.scenario.untilMs);
    const known = seen.size;
    for (const event of allEvents(engine.world.history))
      for (const { id } of windowsEventsOf(event))
        seen.add(`${event.kind} ${id} ${Object.keys(event.ids).join()}`);
    // The fixed sample reads the logs only where a kind of event first occurs.
    if (IS_THOROUGH || seen.size > known) missing.push(...(await inNoLog(engine, name)));
  }
  expect(missing).toEqual([]);
});
