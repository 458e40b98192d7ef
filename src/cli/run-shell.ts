/** `shell FILE`: runs PowerShell commands on a datacenter, and prints only what PowerShell would. */
import { traceTime } from '../simulation/domain/outages/event-text.ts';
import { DAY } from '../simulation/domain/units.ts';
import { createEngine } from '../simulation/engine/engine.ts';
import { runTimedAction } from '../simulation/engine/wiring/by-name.ts';
import { timedActionsOf } from '../simulation/engine/random-faults.ts';
import { decodeText } from '../lib/parsing/decode-text.ts';
import type { Step } from '../simulation/replay/play/player.ts';
import { NotSimulated, ShellError } from '../powershell/language/errors.ts';
import { Session } from '../powershell/session.ts';
import type { RunArguments } from './arguments.ts';
import { engineLine } from './engine-line.ts';
import { BadInput, prepareState, type CliEnvironment } from './input.ts';
import { readRunInput, readUntil } from './lab.ts';
import { caseStartOf } from './resume.ts';

/** Fixed, so that the output does not depend on the terminal. */
const WIDTH = 120;

/** Joins the pieces that PowerShell prints into lines. */
const linesTo = (write: (line: string) => void) => {
  let rest = '';
  return {
    add: (text: string) => {
      const lines = (rest + text).split('\n');
      rest = lines.pop()!;
      for (const line of lines) write(line);
    },
    end: () => rest !== '' && write(rest),
  };
};

const open = (args: RunArguments, environment: CliEnvironment) => {
  const { scenario, past } = readRunInput(args, environment);
  const start = past && caseStartOf(scenario, past);
  if (start?.notice) environment.err(start.notice);
  const engine = start?.engine ?? createEngine(scenario);
  const { now } = engine.world;
  const steps = timedActionsOf(scenario)
    .filter(({ at }, index) => at >= now && !start?.given.has(index))
    .toSorted((a, b) => a.at - b.at)
    .map((action): Step => ({ at: action.at, take: () => void runTimedAction(engine, action) }));
  const at = args.until === null ? now + DAY : readUntil(args.until);
  const message = `The simulated time has reached its limit of ${traceTime(at)}. To wait longer, set a later time with --until.`;
  return { engine, line: engineLine(engine, { steps, limit: { at, message } }) };
};

const run = async (
  args: RunArguments,
  environment: CliEnvironment,
  readInput: () => Promise<Uint8Array | null>,
): Promise<number> => {
  const { engine, line } = open(args, environment);
  const script = args.script ?? (await readInput());
  if (script === null)
    throw new BadInput('There is nothing to run. Add --command TEXT, or send a script to standard input.');
  const text = typeof script === 'string' ? script : decodeText(script).text;
  if (args.state !== null) prepareState(args.state, environment);
  const [out, err] = [linesTo((one) => environment.out(one)), linesTo((one) => environment.err(one))];
  const session = new Session(line, {
    print: (stream, printed) => (stream === 'error' ? err : out).add(printed),
    width: () => WIDTH,
    readLine: async () => null,
    clear: () => {},
    pause: async () => {},
  });
  if (args.on !== null)
    await session.enter(args.on).catch((error: unknown) => {
      if (!(error instanceof ShellError || error instanceof NotSimulated)) throw error;
      throw new BadInput(`--on is ${args.on}. ${error.message} Name a host that is on.`);
    });
  const { exitCode, mayRunAnyway } = await session.run(text, undefined, { anyway: args.anyway });
  if (mayRunAnyway) err.add('To run the script until it reaches such a statement, add --anyway.\n');
  for (const { path } of session.files.all())
    err.add(`${path} existed only while the script ran. To keep it, print it with Get-Content.\n`);
  out.end();
  err.end();
  if (args.state !== null) environment.write(args.state, `${JSON.stringify(engine.snapshot())}\n`);
  return exitCode;
};

/** Returns the exit code of the script, or 2 if nothing was run. `readInput` returns null if standard input is a terminal. */
export const runShell: typeof run = (args, environment, readInput) =>
  run(args, environment, readInput).catch((error: unknown) => {
    if (!(error instanceof BadInput)) throw error;
    for (const line of error.lines) environment.err(line);
    return 2;
  });
