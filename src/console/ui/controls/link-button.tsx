import type { ReactNode } from 'react';
import './link-button.css';

type LinkButtonProps = {
  onClick: () => void;
  children: ReactNode;
  /**
   * For a link in a grid cell, where Enter on the row does the same. The link is no tab stop, and clicking it does not
   * select the row.
   */
  inGrid?: boolean;
  /** The accessible name, if the visible text is abbreviated. */
  label?: string;
};

/** A button styled as a link, for text that leads to another view. */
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
