import type { ReactNode } from 'react';
import { LinkButton } from '../../ui/controls/link-button.tsx';

type SectionProps = {
  title: string;
  /** Shown at the end of the heading. */
  link?: { label: string; run: () => void } | false;
  children: ReactNode;
};

export function Section({ title, link, children }: SectionProps) {
  return (
    <section className="overview-section" aria-label={title}>
      <header>
        <h3>{title}</h3>
        {link && <LinkButton onClick={link.run}>{link.label}</LinkButton>}
      </header>
      {children}
    </section>
  );
}
