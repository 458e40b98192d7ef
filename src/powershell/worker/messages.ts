/** The messages between the page and the PowerShell worker. */
import type { Routes } from '../../api/client/routes.ts';
import type { PendingWait } from '../connection/connection.ts';
import type { Completion } from '../help/completion-result.ts';
import type { SessionFile } from '../language/files.ts';
import type { Stream } from '../language/host.ts';

export type { SessionFile };

export type OutputChunk = { stream: Stream; text: string; color?: string };

/** A request to the API, which the page sends for the worker. */
export type ApiRequest = { path: string; method: string; headers: [string, string][]; body: string | null };

/** `jumps` counts the jumps in simulated time that the window has made. */
export type ApiResponse = { status: number; body: ArrayBuffer; jumps: number };

export type ToShell =
  /** The first message. */
  | { type: 'routes'; routes: Routes }
  /** With `mayContinue`, an incomplete input is not run. With `isForServer`, the input runs on the VMM server. */
  | { type: 'run'; text: string; width: number; mayContinue: boolean; isForServer: boolean; anyway?: boolean }
  /** The datacenter has changed, so the shell may have to move to another computer. */
  | { type: 'locate' }
  | { type: 'cancel' }
  /** Acknowledges a `print` once it is rendered. */
  | { type: 'shown' }
  | { type: 'complete'; id: number; text: string; offset: number }
  /** `response` is null if the request got no response. */
  | { type: 'response'; id: number; response: ApiResponse | null }
  /** The wait with this `id` is over. */
  | { type: 'waited'; id: number }
  | { type: 'line'; text: string };

export type FromShell =
  /** The input is complete, and begins to run. */
  | { type: 'started' }
  | { type: 'print'; pieces: OutputChunk[] }
  | { type: 'clear' }
  /** The host that the shell is on; null for the VMM server. */
  | { type: 'computer'; name: string | null }
  | { type: 'wait'; id: number; wait: PendingWait }
  | { type: 'question'; prompt: string }
  | { type: 'files'; files: SessionFile[] }
  | { type: 'request'; id: number; request: ApiRequest }
  | { type: 'completed'; id: number; completion: Completion }
  /** Another datacenter was opened during the input, so the queued inputs must not run. */
  | { type: 'replaced' }
  | { type: 'done'; isIncomplete: boolean; hasSucceeded?: boolean; mayRunAnyway?: boolean };

/** The size of the scrollback. The worker sends no more in one message than the page keeps. */
export const SCROLLBACK = { lines: 10_000, characters: 2_000_000 };
