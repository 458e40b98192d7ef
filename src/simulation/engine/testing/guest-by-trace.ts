/** An independent model of a guest: derives its note, uptime and pings from events alone, without the world's records. */
import type { SimEvent, SimEventName } from '../../domain/events.ts';

type Inside = { text: string; saved: string; upMs: number; isBooted: boolean; hangs: boolean };

const among = (...kinds: SimEventName[]): ReadonlySet<SimEventName> => new Set(kinds);
const BOOTS = among('vmStarted', 'vmReset', 'guestStopError');
const PAUSES = among('vmSaving', 'vmPaused', 'vmPausedCritical', 'vmPausedWithoutStorage', 'livePaused');
const CONTINUES = among('vmRestored', 'vmResumed', 'liveRestored', 'liveMigrationCompleted');
const ENDS = among(
  'vmDied',
  'vmTurnedOff',
  'vmShutDown',
  'vmShutDownInside',
  'vmTerminated',
  'vmStateDiscarded',
  'guestSilent',
  'liveRestoreFailed',
);
const GETS_A_PORT = among('vmStarting', 'vmRestoring', 'liveMigrationCompleted', 'vmConnected');

export class GuestByTrace {
  inside: Inside = { text: '', saved: '', upMs: 0, isBooted: true, hangs: false };
  state: 'off' | 'standing' | 'running' | 'stopping' = 'running';
  /** Whether the ping was answered, for each elapsed second. */
  readonly #replies: boolean[] = [];
  readonly #checkpoints = new Map<unknown, Pick<GuestByTrace, 'inside' | 'state'>>();
  #isConnected = true;
  #now = 0;
  #snapshot = '';
  #backup = '';

  get #answers(): boolean {
    return this.state === 'running' && this.inside.isBooted && !this.inside.hangs && this.#isConnected;
  }

  /** The length of the last run of lost pings. */
  get pingsLost(): number {
    const all = this.#now % 1_000 === 0 ? [...this.#replies, this.#answers] : this.#replies;
    const last = all.lastIndexOf(false);
    return last < 0 ? 0 : last - all.lastIndexOf(true, last);
  }

  pass(to: number): void {
    while (this.#replies.length * 1_000 < to) this.#replies.push(this.#answers);
    if (this.state === 'running' || this.state === 'stopping') this.inside.upMs += to - this.#now;
    this.#now = to;
  }

  /** Captures the guest at the time of the action; the checkpoint's event comes only after its memory is written. */
  checkpoint(name: string): void {
    this.#checkpoints.set(name, {
      inside: { ...this.inside },
      state: this.state === 'off' ? 'off' : 'standing',
    });
  }

  read({ at, kind, data }: SimEvent): void {
    this.pass(at);
    if (kind === 'backupReading') this.#snapshot = this.inside.saved;
    if (kind === 'backupCompleted') this.#backup = this.#snapshot;
    if (kind === 'backupRestored') this.inside.saved = this.inside.text = this.#backup;
    if (kind === 'checkpointRestored')
      Object.assign(this, structuredClone(this.#checkpoints.get(data!.checkpoint)));
    if (BOOTS.has(kind) || ENDS.has(kind))
      Object.assign(this.inside, { text: this.inside.saved, upMs: 0, isBooted: false, hangs: false });
    if (BOOTS.has(kind) || CONTINUES.has(kind)) this.state = 'running';
    if (PAUSES.has(kind)) this.state = 'standing';
    if (ENDS.has(kind)) this.state = 'off';
    if (kind === 'vmShuttingDown') this.state = 'stopping';
    if (kind === 'guestBooted') this.inside.isBooted = true;
    if (kind === 'guestHung' || kind === 'guestStopped') this.inside.hangs = true;
    if (GETS_A_PORT.has(kind) || kind === 'vmDisconnected') this.#isConnected = kind !== 'vmDisconnected';
  }
}
