/** The values thrown for control flow: errors on their way to `catch`, jumps, and the end of a pipeline or the input. */
import { NotSimulated, ShellError, type Span } from '../errors.ts';
import { errorRecordOf, type ErrorRecord } from './error-record.ts';

/**
 * An error with its source position. If it is not caught, the kind `statement` ends its statement, and `throw` and
 * `stop` end the whole input. The preference SilentlyContinue suppresses even a `throw`.
 */
export class ScriptFailure {
  readonly record: ErrorRecord;
  readonly kind: 'statement' | 'throw' | 'stop';
  constructor(record: ErrorRecord, kind: ScriptFailure['kind'] = 'statement') {
    this.record = record;
    this.kind = kind;
  }
}

export class JumpSignal {
  readonly keyword: string;
  readonly exitCode: number;
  constructor(keyword: string, exitCode = 0) {
    this.keyword = keyword;
    this.exitCode = exitCode;
  }
}

/** The exit by [Environment]::Exit, which runs no `finally` block. */
export class ProcessExit extends JumpSignal {
  constructor(exitCode: number) {
    super('exit', exitCode);
  }
}

/**
 * Unwinds through the earlier commands of a pipeline, which must not catch the errors of later ones. `reason` is what a
 * later command threw; without one, the command at `index` needs no more input.
 */
export class PipelineStop {
  readonly pipeline: object;
  readonly index: number;
  readonly reason: unknown;
  constructor(pipeline: object, index: number, reason?: unknown) {
    this.pipeline = pipeline;
    this.index = index;
    this.reason = reason;
  }
}

/** Adds the source position to an error that has none. A ShellError becomes a ScriptFailure. */
export function located(error: unknown, span: Span, source: string): unknown {
  if (error instanceof ShellError) return new ScriptFailure(errorRecordOf(error, { source, span }));
  if (error instanceof NotSimulated && error.source === undefined) {
    error.span ??= span;
    error.source = source;
  }
  return error;
}
