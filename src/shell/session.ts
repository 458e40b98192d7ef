/**
 * A PowerShell session on a datacenter: the same in the drawer, on the command line and in tests. It is one more client
 * of the API, and needs a `Line` to a datacenter and a `Terminal`. In the browser it runs in `shell/worker`, and
 * `features/powershell` sends its requests as a dialog would. It drops its variables when another datacenter is opened,
 * because ids mean other objects there.
 *
 * `language` parses an input (`syntax`), refuses what is not supported (`check`), and only then runs it (`run`). Like
 * `output`, which prints objects, and `general`, which has PowerShell's own cmdlets, it knows nothing of datacenters.
 * The cmdlets in `vmm`, `hyper-v`, `cluster` and `programs` are declarations, and reach the datacenter only through
 * `connection`.
 */
import { COMMANDS } from './commands.ts';
import { reachComputer } from './connection/computers.ts';
import { Connection, type Line } from './connection/connection.ts';
import type { Completion } from './help/completed.ts';
import { complete } from './help/completion.ts';
import { NotSimulated } from './language/errors.ts';
import type { Host } from './language/host.ts';
import { Interpreter, type Result } from './language/interpreter.ts';

/** The part of the interpreter's host that does not depend on the datacenter. */
export type Terminal = Pick<Host, 'print' | 'width' | 'readLine' | 'saveFile' | 'clear' | 'pause'>;

const CLEARED =
  'WARNING: Another datacenter is open, so the variables and functions of this session were removed.\n';

const start = (line: Line, terminal: Terminal) => {
  const connection = new Connection(line);
  const host: Host = {
    ...terminal,
    now: () => connection.date(),
    sleep: (ms) => connection.sleep(ms),
    connect: (computer) => reachComputer(connection, computer),
    beginStatement: () => connection.refreshIfOld(),
  };
  return { connection, interpreter: new Interpreter({ commands: COMMANDS, context: connection, host }) };
};

export class Session {
  readonly #line: Line;
  readonly #terminal: Terminal;
  #current: ReturnType<typeof start>;

  constructor(line: Line, terminal: Terminal) {
    this.#line = line;
    this.#terminal = terminal;
    this.#current = start(line, terminal);
  }

  async run(text: string, signal?: AbortSignal): Promise<Result> {
    try {
      await this.#begin(signal);
    } catch (error) {
      if (signal?.aborted) return { outcome: 'canceled', exitCode: 130 };
      if (!(error instanceof NotSimulated)) throw error;
      this.#terminal.print('error', `${error.message}\n`);
      return { outcome: 'failed', exitCode: 1 };
    }
    return this.#current.interpreter.run(text, { signal });
  }

  /** Returns what Tab offers at an offset of an input. */
  async complete(text: string, offset: number): Promise<Completion> {
    await this.#begin();
    return complete(text, offset, { ...this.#current, commands: COMMANDS });
  }

  /** Ids mean other objects in another datacenter, so no value outlives the one that it was read from. */
  async #begin(signal?: AbortSignal): Promise<void> {
    if (await this.#current.connection.begin(signal)) return;
    this.#current = start(this.#line, this.#terminal);
    this.#terminal.print('warning', CLEARED);
    await this.#current.connection.begin(signal);
  }
}
