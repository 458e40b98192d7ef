import { useId } from 'react';
import { runAction, type Action } from '../menus/action.ts';
import { Icon } from './icons.tsx';
import './tool-button.css';

/** `short` is shown in place of the label, and must be the start of the label. */
type ToolButtonProps = { action: Action; short?: string; iconOnly?: boolean };

/** A flat button, for a pane's title or the clock. */
export function ToolButton({ action, iconOnly, short }: ToolButtonProps) {
  const reasonId = useId();
  const disabled = action.disabled !== undefined;
  return (
    <button
      type="button"
      className={action.danger ? 'ui-tool-button ui-danger' : 'ui-tool-button'}
      aria-disabled={disabled}
      aria-describedby={disabled ? reasonId : undefined}
      aria-pressed={action.checked}
      aria-keyshortcuts={action.shortcut}
      aria-label={iconOnly || short ? action.label : undefined}
      title={action.disabled ?? hint(action, iconOnly || Boolean(short))}
      data-reason={action.disabled}
      onClick={() => runAction(action)}
    >
      {action.icon && <Icon name={action.icon} />}
      {!iconOnly && <span>{short ?? action.label}</span>}
      {disabled && (
        <span id={reasonId} className="ui-visually-hidden" aria-hidden="true">
          {action.disabled}
        </span>
      )}
    </button>
  );
}

function hint(action: Action, iconOnly: boolean | undefined): string | undefined {
  if (action.shortcut) return `${action.label} (${action.shortcut})`;
  return iconOnly ? action.label : undefined;
}
