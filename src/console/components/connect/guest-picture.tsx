/** The screen of a guest: a generic drawing with one note, the same for every operating system. */
import { useRef, type KeyboardEvent } from 'react';
import type { NoteInput } from '../../../simulation/domain/connect/note.ts';
import type { GuestSession } from '../../view-models/connect/session.ts';
import { useTimeText } from '../../store/clock.ts';
import { Bar } from '../../ui/controls/bar.tsx';
import { Icon } from '../../ui/controls/icons.tsx';
import { AppGlyph } from '../picture/app-glyph.tsx';
import './guest-picture.css';
import { UNREADABLE } from '../../../simulation/domain/machines/encryption.ts';

/** Without `input`, the note is read-only. */
type GuestPictureProps = { session: GuestSession; input?: NoteInput | undefined };

function Pad({ session: { note, screen }, input }: GuestPictureProps) {
  const text = input?.text ?? note.text;
  const isUnsaved = text !== note.saved;
  const takesInput = screen === 'desktop';
  const canSave = takesInput && isUnsaved && !input?.problem;
  const field = useRef<HTMLTextAreaElement>(null);
  const save = () => {
    if (canSave) input?.save();
    field.current?.focus();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    // Send pending text right away: a shortcut such as Reload would not wait for it.
    if (['Control', 'Meta', 'F5'].includes(event.key)) input?.send();
    if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 's') return;
    event.preventDefault();
    event.stopPropagation();
    save();
  };
  return (
    <div className="guest-pad">
      <div>
        <b>Note</b> <span>{isUnsaved ? '● Not saved' : text !== '' && 'Saved'}</span>{' '}
        {input && (
          <button type="button" aria-disabled={!canSave} aria-keyshortcuts="Control+S" onClick={save}>
            Save
          </button>
        )}
      </div>
      {input ? (
        <textarea
          ref={field}
          aria-label="Note"
          aria-invalid={input.problem !== undefined}
          placeholder={takesInput ? 'Type here, then migrate.' : undefined}
          spellCheck={false}
          dir="auto"
          readOnly={!takesInput}
          value={text}
          onChange={({ target }) => input.type(target.value)}
          onKeyDown={onKeyDown}
          onBlur={input.end}
        />
      ) : (
        <p dir="auto" data-may-cut>
          {text}
        </p>
      )}
    </div>
  );
}

function UnreadablePad() {
  return (
    <div className="guest-pad">
      <div>
        <b>Note</b> <span>Unreadable</span>
      </div>
      <p aria-hidden data-may-cut>
        {UNREADABLE.slice(0, 16)}
      </p>
    </div>
  );
}

export function GuestPicture({ session, input }: GuestPictureProps) {
  const { screen, line, app, at, clockBehindMs, name } = session;
  const clock = useTimeText();
  const hasDesktop = screen === 'desktop' || screen === 'dimmed';
  return (
    <div
      className="guest"
      role="group"
      aria-label={`Screen of ${name}`}
      data-screen={screen}
      data-blank={!hasDesktop || undefined}
    >
      {hasDesktop &&
        (session.note.saved === UNREADABLE ? <UnreadablePad /> : <Pad session={session} input={input} />)}
      <div className="guest-line" data-icon={line.icon}>
        {line.icon === 'app' ? <AppGlyph app={app} /> : <Icon name={line.icon} />}
        <span>{line.text}</span> {screen === 'desktop' && <time>{clock(at - clockBehindMs)}</time>}
        {line.fraction !== undefined && <Bar fraction={line.fraction} />}
      </div>
    </div>
  );
}
