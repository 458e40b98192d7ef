/** The PowerShell drawer below the views. */
import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState, type KeyboardEvent } from 'react';
import { useStore } from 'zustand';
import { drawer, toggleDrawer, useDrawer } from '../../console/store/window/drawer.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { useIsTouch } from '../../console/ui/layout/column.ts';
import { ToolButton } from '../../console/ui/controls/tool-button.tsx';
import { Files } from './files.tsx';
import { InputLine } from './input-line.tsx';
import { line, typedLine } from './line-editor.ts';
import { Output } from './output.tsx';
import { Progress } from './progress.tsx';
import { usePrompt } from './use-prompt.ts';
import './powershell.css';

/**
 * Runs `act` two frames later, because a menu or dialog that opened the drawer returns the focus to its own opener as
 * it closes.
 */
const afterClosing = (act: () => void) => requestAnimationFrame(() => requestAnimationFrame(act));

const isMenuOpen = (): boolean => document.querySelector('[role=menu][data-open]') !== null;

const hasSelection = (field: HTMLTextAreaElement | null): boolean =>
  document.activeElement === field
    ? field?.selectionStart !== field?.selectionEnd
    : !getSelection()?.isCollapsed;

export function Drawer() {
  const prompt = usePrompt();
  const { script, offered } = useDrawer();
  const canStop = useStore(prompt.state, ({ isRunning, begun }) => isRunning || begun !== null);
  const spoken = useStore(prompt.state, (state) => state.question ?? state.spoken);
  const computer = useStore(prompt.state, (state) => state.computer);
  const isRunning = useStore(prompt.state, (state) => state.isRunning);
  const situation = useDatacenter(({ datacenter, tables }) => {
    const power = [...tables.hosts.values()].find(({ name }) => name === computer)?.power;
    return `${datacenter?.run} ${power?.kind} ${power?.since}`;
  });
  const root = useRef<HTMLDivElement>(null);
  const field = useRef<HTMLTextAreaElement>(null);
  const [opener] = useState(() => document.activeElement);
  // On a touch screen, focusing the field would bring up a keyboard that covers the view.
  const target = useIsTouch() ? '[role=log]' : 'textarea';
  const focus = () => root.current?.querySelector<HTMLElement>(target)?.focus();
  const takeFocus = useEffectEvent(() => {
    // Leaves the focus with a menu, which would close if it lost it. A menu may have opened while the drawer loaded, or
    // a click may be opening one.
    if (!isMenuOpen()) focus();
    const input = new AbortController();
    addEventListener('pointerdown', () => input.abort(), { capture: true, signal: input.signal });
    afterClosing(() => {
      if (!input.signal.aborted && !isMenuOpen()) focus();
      input.abort();
    });
  });

  useLayoutEffect(() => {
    prompt.open();
    takeFocus();
    return () => {
      if (opener instanceof HTMLElement)
        afterClosing(() => document.activeElement === document.body && opener.focus());
    };
  }, [prompt, opener]);
  // oxlint-disable-next-line react/exhaustive-effect-dependencies -- The session reads the situation itself.
  useEffect(() => prompt.locate(), [prompt, situation, isRunning]);

  useEffect(() => {
    const taken = drawer.getState().script;
    if (taken === null) return;
    drawer.setState({ script: null });
    // Scripts from View Script are written for the VMM server, and reach hosts from there.
    prompt.runScript(taken, { isForServer: true });
    takeFocus();
  }, [prompt, script]);

  useEffect(() => {
    const taken = drawer.getState().offered;
    if (!taken) return;
    drawer.setState({ offered: null });
    if (taken.runs) return prompt.runScript(taken.text);
    line.setState({ ...typedLine(taken.text), caret: taken.text.length });
    takeFocus();
  }, [prompt, offered]);

  const stop = () => {
    prompt.cancel(line.getState().text);
    line.setState(typedLine(''));
    focus();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (!event.ctrlKey || event.altKey || event.key.toLowerCase() !== 'c' || hasSelection(field.current))
      return;
    event.preventDefault();
    stop();
  };
  const suggest = (text: string) => {
    prompt.runScript(text);
    focus();
  };
  const runAnyway = () => {
    prompt.runAnyway();
    focus();
  };

  return (
    <div ref={root} className="powershell" role="presentation" onKeyDown={onKeyDown}>
      <div className="powershell-bar">
        <h2>PowerShell</h2>
        {computer !== undefined && (
          <span className="powershell-computer">on {computer ?? 'the VMM server'}</span>
        )}
        <Progress prompt={prompt} onResumed={focus} />
        <ToolButton
          action={{
            id: 'stop',
            label: 'Stop',
            icon: 'stop',
            shortcut: 'Ctrl+C',
            disabled: canStop ? undefined : 'No command is running.',
            run: stop,
          }}
        />
        <ToolButton action={{ id: 'clear', label: 'Clear', run: () => prompt.clear() }} />
        <ToolButton
          action={{
            id: 'close',
            label: 'Close PowerShell',
            icon: 'close',
            shortcut: 'Alt+P',
            run: toggleDrawer,
          }}
          iconOnly
        />
      </div>
      <Output prompt={prompt} onSuggestion={suggest} onRunAnyway={runAnyway} />
      <Files prompt={prompt} />
      <InputLine prompt={prompt} field={field} />
      <div className="ui-visually-hidden" role="status">
        {spoken}
      </div>
    </div>
  );
}
