import type { ReactNode } from 'react';

export type PageNumber = { page: number; pages: number };

/** The footer of a paper with several sheets. */
export function Footer({ page, pages, children }: PageNumber & { children: ReactNode }) {
  return (
    <footer className="paper-footer">
      <span>{children}</span>
      <span>
        Page {page} of {pages}
      </span>
    </footer>
  );
}
