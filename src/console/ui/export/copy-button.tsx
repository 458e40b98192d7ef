import { useLayoutEffect, useRef, useState, type ReactNode, type RefObject } from 'react';
import { Button } from '../controls/button.tsx';
import { toClipboard } from './clipboard.ts';
import type { ExportOutcome } from './export-data.ts';
import './copy-button.css';

type CopyButtonProps = {
  text: string;
  /** The button's label. */
  children?: ReactNode;
  disabled?: boolean;
  look?: 'primary';
  /**
   * The element that already shows the text. Without it, the button shows the text itself when the user has to copy by
   * hand.
   */
  shownIn?: RefObject<HTMLElement | null>;
  copy?: (text: string) => Promise<ExportOutcome>;
  onCopied?: () => void;
};

const copyAsItIs = async (text: string): Promise<ExportOutcome> =>
  (await toClipboard(text)) ? 'sent' : 'no-clipboard';

const OUTCOME_TEXTS = {
  sent: 'Copied',
  canceled: '',
  'no-clipboard': 'Selected. Press Ctrl+C to copy.',
  failed: 'Not copied. Check the connection, then try again.',
};

/** Copies a text and reports the outcome. If the clipboard is unavailable, it selects the text for Ctrl+C. */
export function CopyButton(props: CopyButtonProps) {
  const { text, children = 'Copy', disabled, look, shownIn, copy = copyAsItIs, onCopied } = props;
  const own = useRef<HTMLPreElement>(null);
  const [done, setDone] = useState<{ text: string; outcome: keyof typeof OUTCOME_TEXTS } | null>(null);
  // An outcome applies only to the text that was copied.
  const result = done?.text === text ? done : null;
  // A layout effect, so that the text is selected by the time the message says so.
  useLayoutEffect(() => {
    const element = (shownIn ?? own).current;
    if (result?.outcome === 'no-clipboard' && element) getSelection()?.selectAllChildren(element);
  }, [result, shownIn]);
  const press = async () => {
    const outcome = await copy(text).catch(() => 'failed' as const);
    setDone({ text, outcome });
    if (outcome === 'sent') onCopied?.();
  };
  return (
    <>
      <Button look={look} disabled={disabled} onClick={() => void press()}>
        {children}
      </Button>
      <span role="status" className="ui-copy-result">
        {result && OUTCOME_TEXTS[result.outcome]}
      </span>
      {result?.outcome === 'no-clipboard' && !shownIn && (
        // Long text scrolls, so it must be focusable for keyboard users.
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        <pre translate="no" ref={own} tabIndex={0} className="ui-copy-text">
          {text}
        </pre>
      )}
    </>
  );
}
