/**
 * Tracks the computer that the prompt is on: a host, or the VMM server. Enter-PSSession pushes one, and Exit-PSSession
 * pops it. A real session ends when its computer goes down. This one moves to another node, so that a script can
 * restart every node.
 */
import { can } from '../../simulation/domain/versions/versions.ts';
import { Interrupted } from '../language/errors.ts';
import type { Connection } from './connection.ts';
import type { ApiRecord } from './records.ts';

type Host = ApiRecord<'hosts'>;

const isUp = ({ power, esx }: Host): boolean => power.kind === 'on' && esx === null;

export class ComputerStack {
  readonly #connection: Connection;
  /** The last entry is the current host, as last seen. null, like an empty stack, means the VMM server. */
  #entered: (Host | null)[] = [];

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** null: the VMM server. */
  get name(): string | null {
    return this.#entered.at(-1)?.name ?? null;
  }

  enter(host: Host | null): void {
    this.#entered.push(host);
  }

  /** Returns to the previous host. A restart of that host in the meantime is ignored, since the prompt was not on it. */
  exit(): void {
    this.#entered.pop();
    const below = this.#entered.pop();
    if (below !== undefined) this.enter(below && { ...below, power: { ...below.power, since: Infinity } });
  }

  /**
   * Enters the first running node or bare host of 2012 R2 or later, where administrators work. Earlier versions had
   * cmdlets for virtual machines only in VMM.
   */
  async enterFirstNode(): Promise<void> {
    const clusters = await this.#connection.table('clusters');
    const first = (await this.#connection.list('hosts')).find(
      (host) =>
        can(
          host.cluster ? clusters.get(host.cluster)!.os : clusters.size === 0 && host.lacks ? host.os : null,
          'roles',
        ) && isUp(host),
    );
    if (first) this.enter(first);
  }

  /** Moves the prompt if its host is down or has restarted, and returns a message about the move. */
  async follow(): Promise<string | null> {
    const seen = this.#entered.at(-1);
    if (!seen) return null;
    const hosts = await this.#connection.table('hosts');
    const now = hosts.get(seen.id);
    const stays = now?.name === seen.name && isUp(now) && now.power.since <= seen.power.since;
    const next = stays
      ? now
      : [...hosts.values()].find(
          (it) => it.id !== seen.id && it.cluster !== null && it.cluster === seen.cluster && isUp(it),
        );
    this.#entered[this.#entered.length - 1] = next ?? null;
    if (stays) return null;
    return `${seen.name} ${now ? 'went down' : 'was removed'}, so the prompt moved to ${next?.name ?? 'the VMM server'}.`;
  }

  /**
   * Returns the computer's name while an input runs. A move to the VMM server interrupts the input, because its cmdlets
   * would change their meaning.
   */
  async current(warn: (text: string) => void): Promise<string | null> {
    const moved = await this.follow();
    if (moved === null) return this.name;
    if (this.name === null) throw new Interrupted(moved);
    warn(`${moved} On a real server, the script would have ended here.`);
    return this.name;
  }
}
