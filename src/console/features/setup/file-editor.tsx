/** A text editor for the datacenter file that marks errors at their lines. */
import { useEffect, useRef, useState, type ChangeEvent, type FocusEvent } from 'react';
import { formatQuantity } from '../../../lib/format/format.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import type { TypedFile } from './draft/typed-file.ts';
import './file-editor.css';

type LocatedProblem = TypedFile['problems'][number];

type EditorProps = { text: string; problems: readonly LocatedProblem[]; onEdit: (text: string) => void };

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

export function FileEditor({ text, problems, onEdit }: EditorProps) {
  const area = useRef<HTMLTextAreaElement>(null);
  const typing = useTyping(text, onEdit);
  const [top, setTop] = useState(0);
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
      <Findings problems={problems} onLine={(line) => area.current && goTo(area.current, line)} />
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

function Findings({
  problems,
  onLine,
}: {
  problems: readonly LocatedProblem[];
  onLine: (line: number) => void;
}) {
  return (
    <section className="draft-findings" aria-label="Errors in the file">
      <h3>
        <span role="status">
          {problems.length > 0 ? formatQuantity(problems.length, 'error') : 'No errors'}
        </span>
      </h3>
      <ul>
        {problems.map((problem) => (
          <Problem key={`${problem.field} ${problem.reason}`} problem={problem} onLine={onLine} />
        ))}
      </ul>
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
