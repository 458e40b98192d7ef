/** Views that share an entry of the view bar have a tab for each of them in place of their title. */
import { createContext, type ReactNode } from 'react';
import '../controls/tabs.css';

export type ViewTab = { title: string; href: string; count?: ReactNode };

export const ViewTabsContext = createContext<readonly ViewTab[] | null>(null);

/** The tabs are links, because each view has its own URL. */
export function ViewTabs({
  tabs,
  current,
  count: own,
}: {
  tabs: readonly ViewTab[];
  current: string;
  count?: ReactNode;
}) {
  'use no memo'; // It renders only when the view changes, and compiler output would enlarge the initial bundle.
  return (
    <nav className="ui-view-tabs" aria-label="Related views">
      {tabs.map(({ title, href, count }) => (
        <a key={href} href={href} className="ui-tab" aria-current={title === current ? 'page' : undefined}>
          {title}
          {(title === current && own) || count}
        </a>
      ))}
    </nav>
  );
}
