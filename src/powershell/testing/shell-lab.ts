/** A session over the real API and engine. Simulated time passes only while a command waits. */
import { readFileSync } from 'node:fs';
import { openLab } from '../../../mocks/testing/api-lab.ts';
import type { Drill } from '../../simulation/domain/exercise/drill.ts';
import { newDrillSession } from '../../learn/model/drill-session.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { DAY } from '../../simulation/domain/units.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { engineLine } from '../../cli/engine-line.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { Connection, type DatacenterLink } from '../connection/connection.ts';
import type { InterpreterResult } from '../language/interpreter.ts';
import { Session, type StartComputer } from '../session.ts';
import { createWorkerLink } from './worker-link.ts';

/** One of the sample datacenters, such as `reference`. */
const sampleDatacenter = (name: string): Scenario => {
  const path = new URL(`../../../public/datacenters/${name}.json`, import.meta.url);
  const file: unknown = JSON.parse(readFileSync(path, 'utf8'));
  const read = parseScenario(file);
  if (!read.ok) throw new Error(`${name}: ${read.problems[0].field} ${read.problems[0].reason}`);
  return read.scenario;
};

export const shellOver = (line: DatacenterLink, start?: StartComputer) => {
  let printed = '';
  /** Queued replies to a command's prompts. When it is empty, there is no user. */
  const answers: string[] = [];
  /** Replies to the prompts for which no answer is queued. */
  const user = { reply: (_prompt: string): string | null => null };
  const session = new Session(
    line,
    {
      print: (_, text) => void (printed += text),
      width: () => 120,
      readLine: async (prompt) => answers.shift() ?? user.reply(prompt),
      clear: () => void (printed = ''),
      pause: async () => {},
    },
    start,
  );
  /** Runs an input. `text` is all that it printed, errors included. */
  const result = async (
    input: string,
    signal?: AbortSignal,
    anyway = false,
  ): Promise<InterpreterResult & { text: string }> => {
    printed = '';
    return { ...(await session.run(input, signal, { anyway })), text: printed };
  };
  return {
    session,
    answers,
    user,
    result,
    /** Runs an input, and returns what it printed, without blank lines around it. */
    run: async (input: string) => (await result(input)).text.replace(/^\n+/, '').trimEnd(),
    /** Another client of the same API. */
    connection: new Connection(line),
  };
};

/** Opens a datacenter, a sample by its name, or an engine as it is. Timed actions of a file are left out. */
export const openShell = (datacenter: string | Scenario | Engine = 'reference', start?: StartComputer) => {
  const input = typeof datacenter === 'string' ? sampleDatacenter(datacenter) : datacenter;
  const engine = 'world' in input ? input : createEngine(input);
  const limit = { at: engine.world.now + 2 * DAY, message: 'The test waited for two days.' };
  return { ...shellOver(engineLine(engine, { limit }), start), engine };
};

/** Starts a drill in the real worker, with its faults redacted. `lab` has the worker's API, link and clock. */
export const openDrillShell = async (drill: Drill, turn = 0, start?: StartComputer) => {
  const lab = await openLab();
  const { scenario, exercise } = newDrillSession(drill, 'id', turn);
  await lab.link.open(scenario, null, null, { exercise });
  await lab.link.timeline('exercise', { kind: 'start' });
  await lab.link.transport({ kind: 'pause' });
  return { ...shellOver(createWorkerLink(lab), start), lab };
};
