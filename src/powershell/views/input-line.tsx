/** The field in which commands are typed. */
import { useId, useLayoutEffect, useRef, type KeyboardEvent, type RefObject } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../console/ui/controls/button.tsx';
import { useIsTouch } from '../../console/ui/layout/column.ts';
import { choose, line, recall, typedLine, type EditedLine } from './line-editor.ts';
import { promptOf, type Prompt } from './prompt.ts';

type InputLineProps = { prompt: Prompt; field: RefObject<HTMLTextAreaElement | null> };

const KEYS =
  'Enter runs the command, and Shift+Enter adds a line. Tab completes a word, and leaves the field when it is empty. Escape empties it. The up arrow shows earlier commands.';

export function InputLine({ prompt, field }: InputLineProps) {
  const now = useStore(line);
  const sign = useStore(prompt.state, promptOf);
  const question = useStore(prompt.state, (state) => state.question);
  const isRunning = useStore(prompt.state, (state) => state.isRunning);
  const isTouch = useIsTouch();
  const keys = useId();
  /** The pending completion, which Enter and a second Tab wait for. */
  const completing = useRef<Promise<void> | null>(null);
  useLayoutEffect(() => {
    if (now.caret !== null) field.current?.setSelectionRange(now.caret, now.caret);
  }, [now, field]);

  const inTurn = (act: () => Promise<void> | void) => {
    const turn = completing.current ? completing.current.then(act) : act();
    if (!turn) return;
    completing.current = turn;
    void turn.then(() => completing.current === turn && (completing.current = null));
  };
  const complete = (step: 1 | -1) =>
    inTurn(async () => {
      const before = line.getState();
      if (before.cycle) return line.setState(choose(before.cycle, before.cycle.at + step));
      const found = await prompt.complete(before.text, field.current?.selectionStart ?? before.text.length);
      if (found.choices.length > 0 && line.getState() === before)
        line.setState(choose({ ...found, typed: before.text }, 0));
    });
  const enter = () =>
    inTurn(() => {
      prompt.enter(line.getState().text);
      line.setState(typedLine(''));
    });
  const step = (by: 1 | -1) => line.setState(recall(line.getState(), by));

  /** Returns the handler for a key, or null if the key keeps its default behavior. */
  const actionOf = ({
    key,
    shiftKey,
    currentTarget: { selectionStart: caret },
  }: KeyboardEvent<HTMLTextAreaElement>) => {
    const { text, cycle, recalled } = line.getState();
    const isUntouched = recalled !== null && caret === text.length;
    if (key === 'Tab' && question === null && (shiftKey ? cycle : text.trim()))
      return () => complete(shiftKey ? -1 : 1);
    if (shiftKey) return null;
    if (key === 'Enter') return enter;
    if (key === 'Escape' && text !== '') return () => line.setState(typedLine(cycle?.typed ?? ''));
    if (question !== null) return null;
    if (key === 'ArrowUp' && (isUntouched || !text.slice(0, caret).includes('\n'))) return () => step(1);
    return key === 'ArrowDown' && !text.slice(caret).includes('\n') ? () => step(-1) : null;
  };
  const onKeyDown = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    const act =
      !event.ctrlKey && !event.altKey && !event.metaKey && !event.nativeEvent.isComposing && actionOf(event);
    if (!act) return;
    event.preventDefault();
    act();
  };

  return (
    <>
      <Choices cycle={now.cycle} />
      <div className="powershell-input" data-busy={(isRunning && question === null) || undefined}>
        <code translate="no" aria-hidden="true">
          {sign}
        </code>
        <textarea
          ref={field}
          value={now.text}
          rows={now.text.split('\n').length}
          aria-label={question?.trim() || 'Command'}
          aria-describedby={keys}
          autoCapitalize="off"
          autoComplete="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="send"
          onChange={({ target }) => line.setState(typedLine(target.value))}
          onKeyDown={onKeyDown}
        />
        <span id={keys} hidden>
          {KEYS}
        </span>
      </div>
      {isTouch && (
        // A tap must not take the focus from the field, which would close the keyboard.
        <div className="powershell-keys" role="presentation" onMouseDown={(event) => event.preventDefault()}>
          <Button onClick={() => step(1)}>Previous</Button>
          <Button onClick={() => complete(1)}>Complete</Button>
          <Button look="primary" onClick={enter}>
            Run
          </Button>
        </div>
      )}
    </>
  );
}

const SHOWN_CHOICES = 8;

/** Shows the current Tab completion and the next few. */
function Choices({ cycle }: Pick<EditedLine, 'cycle'>) {
  return (
    <div role="status">
      {cycle && (
        <p className="powershell-choices" translate="no" data-may-cut>
          <span>
            {cycle.at + 1} of {cycle.choices.length.toLocaleString('en')}:{' '}
          </span>
          <mark>{cycle.choices[cycle.at]}</mark>
          <span aria-hidden="true">
            {cycle.choices.slice(cycle.at + 1, cycle.at + SHOWN_CHOICES).map((choice) => `  ${choice}`)}
          </span>
        </p>
      )}
    </div>
  );
}
