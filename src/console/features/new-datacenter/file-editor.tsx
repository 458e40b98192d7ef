/** A text editor for the datacenter file that marks errors at their lines. */
import { useEffect, useRef, useState, type ChangeEvent, type FocusEvent } from 'react';
import type { LocatedProblem, ReadText } from '../../../simulation/domain/new-datacenter/reading.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';

type EditorProps = { text: string; read: ReadText | null; onEdit: (text: string) => void };

/** The line height, which must match the stylesheet. */
const LINE_PX = 16;

/** Selects a line, and scrolls so that the lines around it are visible too. */
const goTo = (area: HTMLTextAreaElement, line: number): void => {
  const lines = area.value.split('\n');
  const start = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0);
  area.focus();
  area.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
  area.scrollTop = (line - 1) * LINE_PX - area.clientHeight / 3;
};

/**
 * From this many characters on, edits are debounced, because parsing and validating the file blocks the page for a
 * moment.
 */
const LARGE = 200_000;
const PAUSE_MS = 1_500;

/**
 * Reports edits immediately or, for a large file, after a pause or on blur. The textarea is uncontrolled, because even
 * comparing a few megabytes on every keystroke would be noticeable.
 */
const useTyping = (text: string, onEdit: (text: string) => void) => {
  const [first] = useState(text);
  const waiting = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(waiting.current), []);
  const reportEdit = (area: HTMLTextAreaElement) => {
    clearTimeout(waiting.current);
    waiting.current = undefined;
    onEdit(area.value);
  };
  return {
    defaultValue: first,
    onChange: ({ currentTarget }: ChangeEvent<HTMLTextAreaElement>) => {
      clearTimeout(waiting.current);
      if (text.length < LARGE) reportEdit(currentTarget);
      else waiting.current = setTimeout(() => reportEdit(currentTarget), PAUSE_MS);
    },
    onBlur: ({ currentTarget }: FocusEvent<HTMLTextAreaElement>) => {
      if (waiting.current !== undefined) reportEdit(currentTarget);
    },
  };
};

export function FileEditor({ text, read, onEdit }: EditorProps) {
  const area = useRef<HTMLTextAreaElement>(null);
  const typing = useTyping(text, onEdit);
  const [top, setTop] = useState(0);
  const problems = read?.ok === false ? read.problems : [];
  return (
    <div className="draft-file">
      <div className="draft-editor">
        <LineNumbers text={text} top={top} wrong={new Set(problems.map(({ line }) => line))} />
        <textarea
          ref={area}
          aria-label="Datacenter file"
          aria-invalid={problems.length > 0}
          spellCheck={false}
          wrap="off"
          {...typing}
          onScroll={(event) => setTop(event.currentTarget.scrollTop)}
        />
      </div>
      <Findings read={read} onLine={(line) => area.current && goTo(area.current, line)} />
    </div>
  );
}

/** More lines than any screen shows. */
const MAX_SHOWN = 150;

/** Renders only the numbers beside the visible text, however long the file is. */
function LineNumbers({ text, top, wrong }: { text: string; top: number; wrong: ReadonlySet<number> }) {
  const count = text.split('\n').length;
  const first = Math.floor(top / LINE_PX) + 1;
  const shown = Array.from({ length: Math.min(MAX_SHOWN, count - first + 1) }, (_, i) => first + i);
  return (
    <div className="draft-numbers" inert>
      <div style={{ transform: `translateY(${-(top % LINE_PX)}px)` }}>
        {shown.map((line) => (
          <div key={line} className={wrong.has(line) ? 'draft-wrong' : undefined}>
            {wrong.has(line) && '✕ '}
            {line}
          </div>
        ))}
      </div>
    </div>
  );
}

type FindingsProps = { read: ReadText | null; onLine: (line: number) => void };

function Findings({ read, onLine }: FindingsProps) {
  if (read === null) return <FileErrors title="Checking…" />;
  if (!read.ok)
    return (
      <FileErrors title={formatQuantity(read.problems.length, 'error')}>
        <ul>
          {read.problems.map((problem) => (
            <Problem key={`${problem.field} ${problem.reason}`} problem={problem} onLine={onLine} />
          ))}
        </ul>
      </FileErrors>
    );
  if (read.values !== null)
    return (
      <FileErrors title="No errors">
        <p>Your changes also appear in the form, if it has fields for them.</p>
      </FileErrors>
    );
  return (
    <FileErrors title="No errors">
      <p>
        The form cannot show this datacenter, because the form has no fields for the settings below. All
        settings are kept.
      </p>
      <ul>
        {read.beyond.map(({ field, line }) => (
          <li key={field}>
            <LinkButton onClick={() => onLine(line)}>Line {line}</LinkButton> <code>{field}</code>
          </li>
        ))}
      </ul>
    </FileErrors>
  );
}

function FileErrors({ title, children }: { title: string; children?: React.ReactNode }) {
  return (
    <section className="draft-findings" aria-label="Errors in the file">
      <h3>
        <span role="status">{title}</span>
      </h3>
      {children}
    </section>
  );
}

function Problem({ problem, onLine }: { problem: LocatedProblem; onLine: (line: number) => void }) {
  const { line, field, reason, next } = problem;
  return (
    <li className="draft-finding">
      <LinkButton onClick={() => onLine(line)}>Line {line}</LinkButton> <code>{field}</code>
      <p>{reason}</p>
      <p>{next}</p>
    </li>
  );
}
