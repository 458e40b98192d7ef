/**
 * A connection to a guest, for the console and the stage: its screen, whether its note survived, its uptime and its
 * ping.
 */
import type { ReactNode } from 'react';
import type { NoteInput } from '../../../simulation/domain/connect/note.ts';
import type { PingGap } from '../../../simulation/domain/connect/pings.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { countedGaps, fateText, type GuestSession } from '../../view-models/connect/session.ts';
import { formatCount, formatElapsed } from '../../../lib/format/format.ts';
import { useClockText } from '../../store/clock.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import { GuestPicture } from './guest-picture.tsx';
import { PingStrip } from './ping-strip.tsx';
import './session-view.css';

type SessionViewProps = {
  session: GuestSession;
  /** When the user connected. */
  since: SimMs;
  input?: NoteInput | undefined;
  /** Controls at the end of the heading. */
  tools?: ReactNode;
};

function Fate({ session: { note }, input }: Pick<SessionViewProps, 'session' | 'input'>) {
  const { fate } = note;
  if (input?.problem) return <span data-lost>{input.problem}</span>;
  if (fate)
    return (
      <>
        <b data-fate={fate.kind}>{fateText(fate)}</b>{' '}
        {fate.text && (
          <s title={fate.text} data-lost data-may-cut>
            {fate.text}
          </s>
        )}
      </>
    );
  if (note.text === note.saved && note.text === '') return null;
  return (
    <span className="ui-muted">
      {note.text === note.saved ? 'The note is on disk.' : 'Unsaved text is in the guest’s memory.'}
    </span>
  );
}

const pingNote = (gaps: readonly PingGap[]): string =>
  gaps.length === 0
    ? 'one a second'
    : `latest gap${gaps.length > 1 ? `; ${formatCount(gaps.at(-2)!.lost)} in the one before` : ''}`;

export function SessionView({ session, since, input, tools }: SessionViewProps) {
  const { name, host, uptimeMs, bootedAt } = session;
  const clock = useClockText();
  const gaps = countedGaps(session, since);
  const gap = gaps.at(-1);
  return (
    <div className="session">
      <div className="session-head">
        <Icon name="screen" />
        <h2 title={name}>{name}</h2> <span title={host.name}>on {host.name}</span>
        {tools}
      </div>
      <GuestPicture session={session} input={input} />
      <p className="session-fate" aria-live="polite">
        <Fate session={session} input={input} />
      </p>
      <dl className="session-readings">
        <div>
          <dt>
            Guest uptime {uptimeMs !== null && bootedAt !== null && <span>booted at {clock(bootedAt)}</span>}
          </dt>
          <dd>{uptimeMs === null ? 'None' : formatElapsed(uptimeMs)}</dd>
        </div>
        <div>
          <dt>
            Ping <span>{pingNote(gaps)}</span>
          </dt>
          <dd data-lost={gap && true}>{formatCount(gap?.lost ?? 0)} lost</dd>
        </div>
      </dl>
      <PingStrip session={session} gap={gap} />
    </div>
  );
}
