/** Shows the session's output as text only. It scrolls to new output unless the user has scrolled up. */
import { useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { SCROLLBACK } from '../worker/messages.ts';
import type { Prompt } from './prompt.ts';
import type { ScrollbackBlock } from './scrollback.ts';

const SUGGESTIONS = ['Get-ClusterNode', 'Get-VM | Format-Table Name, Status, VMHost', 'Get-Help'];

/** The minimum width in characters. A phone scrolls sideways instead, because a narrower table would lose columns. */
const MIN_WIDTH = 80;
const RULER = '0'.repeat(10);

type OutputProps = { prompt: Prompt; onSuggestion: (text: string) => void; onRunAnyway: () => void };

export function Output({ prompt, onSuggestion, onRunAnyway }: OutputProps) {
  const { blocks, isCut } = useStore(prompt.state, (state) => state.scrollback);
  const isRefused = useStore(prompt.state, (state) => state.refused !== null);
  const log = useRef<HTMLDivElement>(null);
  const ruler = useRef<HTMLSpanElement>(null);
  const follows = useRef(true);
  const lastInput = blocks.findLast(({ pieces }) => pieces[0].stream === 'input')?.id;

  useLayoutEffect(() => {
    follows.current = true;
    log.current!.scrollLeft = 0;
  }, [lastInput]);
  useLayoutEffect(() => {
    if (follows.current) log.current!.scrollTop = log.current!.scrollHeight;
  }, [blocks, isRefused]);
  useLayoutEffect(() => {
    const element = log.current!;
    const fit = () => {
      const characters = (element.clientWidth * RULER.length) / (ruler.current!.offsetWidth || Infinity);
      prompt.resize(Math.max(MIN_WIDTH, Math.floor(characters) - 4));
      if (follows.current) element.scrollTop = element.scrollHeight;
    };
    fit();
    const observer = new ResizeObserver(fit);
    observer.observe(element);
    return () => observer.disconnect();
  }, [prompt]);

  return (
    <div
      ref={log}
      className="powershell-output"
      role="log"
      aria-label="Output"
      // Screen readers must not read out a table of thousands of lines. The drawer announces the start of the output.
      aria-live="off"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls, so the keyboard must reach it.
      tabIndex={0}
      onScroll={({ currentTarget: { scrollTop, scrollHeight, clientHeight } }) => {
        follows.current = scrollHeight - scrollTop - clientHeight < 8;
      }}
    >
      <span ref={ruler} className="powershell-ruler" translate="no" aria-hidden="true">
        {RULER}
      </span>
      {isCut ? (
        <p>Earlier output was removed. At most {SCROLLBACK.lines.toLocaleString('en')} lines are kept.</p>
      ) : (
        <p>
          Commands act on the open datacenter. Try
          {SUGGESTIONS.map((text) => (
            <button key={text} type="button" translate="no" onClick={() => onSuggestion(text)}>
              {text}
            </button>
          ))}
        </p>
      )}
      {blocks.map((block) => (
        <Lines key={block.id} block={block} isLast={block === blocks.at(-1)} />
      ))}
      {isRefused && (
        <p>
          The input can run until it reaches such a statement. Undo takes back what it changes.
          <button type="button" onClick={onRunAnyway}>
            Run anyway
          </button>
        </p>
      )}
    </div>
  );
}

/** Renders one block. The last one is trimmed, because its trailing blank lines would waste space in a short drawer. */
function Lines({ block: { pieces }, isLast }: { block: ScrollbackBlock; isLast: boolean }) {
  return (
    <pre translate="no">
      {pieces.map(({ stream, color, text }, i) => (
        <span key={i} data-stream={stream} data-color={color?.toLowerCase()}>
          {isLast && i === pieces.length - 1 ? text.trimEnd() : text}
        </span>
      ))}
    </pre>
  );
}
