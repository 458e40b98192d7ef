import { useLayoutEffect, useRef, useState, type ReactNode, type RefObject } from 'react';
import { Button } from './button.tsx';
import { toClipboard } from './clipboard.ts';
import './copy-button.css';

type CopyButtonProps = {
  text: string;
  /** What the button says. */
  children?: ReactNode;
  disabled?: boolean;
  look?: 'primary';
  /** The element that shows the text already; without one the button shows it when it has to be selected. */
  shownIn?: RefObject<HTMLElement | null>;
};

/** Copies a text and always says what happened. Without a clipboard the text is selected, for Ctrl+C. */
export function CopyButton({ text, children = 'Copy', disabled, look, shownIn }: CopyButtonProps) {
  const own = useRef<HTMLPreElement>(null);
  const [done, setDone] = useState<{ text: string; isCopied: boolean } | null>(null);
  // Another text was not copied yet.
  const result = done?.text === text ? done : null;
  // Before the page is drawn, so that the text is selected as soon as the button says so.
  useLayoutEffect(() => {
    const element = (shownIn ?? own).current;
    if (result?.isCopied === false && element) getSelection()?.selectAllChildren(element);
  }, [result, shownIn]);
  const copy = async () => setDone({ text, isCopied: await toClipboard(text) });
  return (
    <>
      <Button look={look} disabled={disabled} onClick={() => void copy()}>
        {children}
      </Button>
      <span role="status" className="ui-copy-result">
        {result && (result.isCopied ? 'Copied' : 'Selected. Press Ctrl+C to copy.')}
      </span>
      {result?.isCopied === false && !shownIn && (
        // Scrolls where it is long, which the keyboard must be able to do too.
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        <pre ref={own} tabIndex={0} className="ui-copy-text">
          {text}
        </pre>
      )}
    </>
  );
}
