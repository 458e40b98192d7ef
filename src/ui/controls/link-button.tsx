import type { ReactNode } from 'react';
import './link-button.css';

type LinkButtonProps = {
  onClick: () => void;
  children: ReactNode;
  /** In a grid's cell, where Enter on the row does the same: only the pointer has it, and the row is not selected as well. */
  inGrid?: boolean;
  /** Its full name, where the text is short for it. */
  label?: string;
};

/** Text that leads to another view. */
export function LinkButton({ onClick, children, inGrid, label }: LinkButtonProps) {
  return (
    <button
      type="button"
      className="ui-link"
      aria-label={label}
      tabIndex={inGrid ? -1 : undefined}
      onClick={(event) => {
        if (inGrid) event.stopPropagation();
        onClick();
      }}
    >
      {children}
    </button>
  );
}
