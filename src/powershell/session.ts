/**
 * A PowerShell session on a datacenter, used by the drawer, the command line and tests. It is an ordinary client of the
 * API, and needs a `DatacenterLink` and a `Terminal`. In the browser it runs in `powershell/worker`, and
 * `powershell/views` sends its requests as a dialog would. It drops its variables when another datacenter is opened,
 * because ids refer to other objects there.
 *
 * `language` parses an input (`syntax`), refuses what is not supported (`check`), and only then runs it (`run`). Like
 * `output`, which prints objects, and `general`, which has PowerShell's own cmdlets, it does not depend on datacenters.
 * The cmdlets in `vmm`, `hyper-v`, `cluster` and `programs` are declarations, and reach the datacenter only through
 * `connection`.
 */
import { COMMANDS } from './commands.ts';
import { reachComputer, sessionHost } from './connection/computers.ts';
import { Connection, type DatacenterLink } from './connection/connection.ts';
import type { Completion } from './help/completion-result.ts';
import { complete } from './help/completion.ts';
import { pathKind } from './hyper-v/disks.ts';
import { NotSimulated } from './language/errors.ts';
import type { SessionFiles } from './language/files.ts';
import type { InterpreterHost } from './language/host.ts';
import { Interpreter, type InterpreterResult } from './language/interpreter.ts';

/** The part of the interpreter's host that does not depend on the datacenter. */
export type Terminal = Pick<InterpreterHost, 'print' | 'width' | 'readLine' | 'clear' | 'pause'>;

const CLEARED =
  'WARNING: Another datacenter is open, so the variables, functions and files of this session were removed.\n';

const start = (line: DatacenterLink, terminal: Terminal) => {
  const connection = new Connection(line);
  const host: InterpreterHost = {
    ...terminal,
    now: () => connection.date(),
    sleep: (ms) => connection.sleep(ms),
    computer: (warn) => connection.whereabouts.current(warn),
    pathKind: (path) => pathKind(connection, path),
    connect: (computer) => reachComputer(connection, computer),
    beginStatement: () => connection.refreshIfOld(),
  };
  return { connection, interpreter: new Interpreter({ commands: COMMANDS, context: connection, host }) };
};

/** Where a session starts in each datacenter: on the VMM server, or on the first node in 2012 R2 and later. */
export type StartComputer = 'server' | 'firstNode';

export class Session {
  readonly #line: DatacenterLink;
  readonly #terminal: Terminal;
  readonly #start: StartComputer;
  #current: ReturnType<typeof start>;
  #isPlaced = false;
  #isUsed = false;

  constructor(line: DatacenterLink, terminal: Terminal, where: StartComputer = 'server') {
    this.#line = line;
    this.#terminal = terminal;
    this.#start = where;
    this.#current = start(line, terminal);
  }

  /** The host that the shell is on; null for the VMM server. */
  get computer(): string | null {
    return this.#current.connection.whereabouts.name;
  }

  get files(): SessionFiles {
    return this.#current.interpreter.files;
  }

  /** Moves the shell to a computer. Throws a ShellError or NotSimulated if that is not possible. */
  async enter(computer: string): Promise<void> {
    await this.locate();
    const { connection } = this.#current;
    connection.whereabouts.enter(await sessionHost(connection, computer));
  }

  /**
   * Runs an input. With `isForServer`, it runs on the VMM server, wherever the shell is. For `anyway`, see
   * `InterpreterResult.mayRunAnyway`.
   */
  async run(
    text: string,
    signal?: AbortSignal,
    { isForServer = false, anyway = false } = {},
  ): Promise<InterpreterResult> {
    try {
      if ((await this.locate(signal)) && this.computer === null && !isForServer)
        throw new NotSimulated(
          'Nothing was run, because cmdlets such as Stop-VM mean something else on the VMM server.',
        );
    } catch (error) {
      if (signal?.aborted) return { outcome: 'canceled', exitCode: 130 };
      if (!(error instanceof NotSimulated)) throw error;
      this.#terminal.print('error', `${error.message}\n`);
      return { outcome: 'failed', exitCode: 1 };
    }
    const { connection, interpreter } = this.#current;
    this.#isUsed = true;
    if (isForServer) connection.whereabouts.enter(null);
    try {
      return await interpreter.run(text, { signal, anyway });
    } finally {
      if (isForServer) connection.whereabouts.exit();
    }
  }

  /** Returns the tab completions at an offset of an input. */
  async complete(text: string, offset: number): Promise<Completion> {
    await this.locate();
    return complete(text, offset, { ...this.#current, commands: COMMANDS });
  }

  /**
   * Synchronizes with the datacenter, and returns whether the shell had to move to another computer. If another
   * datacenter is open, the session starts over, because ids refer to other objects there.
   */
  async locate(signal?: AbortSignal): Promise<boolean> {
    if (!(await this.#current.connection.begin(signal))) {
      this.#current = start(this.#line, this.#terminal);
      if (this.#isUsed) this.#terminal.print('warning', CLEARED);
      this.#isPlaced = this.#isUsed = false;
      await this.#current.connection.begin(signal);
    }
    const { whereabouts } = this.#current.connection;
    if (!this.#isPlaced && this.#start === 'firstNode') await whereabouts.enterFirstNode();
    this.#isPlaced = true;
    const moved = await whereabouts.follow();
    if (moved !== null) this.#terminal.print('warning', `WARNING: ${moved}\n`);
    return moved !== null;
  }
}
