import { Tabs as BaseTabs } from '@base-ui/react/tabs';
import type { ReactNode } from 'react';
import { Part } from '../loading/part.tsx';
import './tabs.css';

export type Tab = { id: string; title: string; count?: number | undefined; content: () => ReactNode };

type TabsProps = {
  label: string;
  /** The name of the object that the tabs are about. */
  subject?: string;
  tabs: readonly Tab[];
  value: string | null;
  onChange: (id: string) => void;
};

/** Renders only the open tab's content. An unknown tab in the URL falls back to the first. */
export function Tabs({ label, subject, tabs, value, onChange }: TabsProps) {
  const open = tabs.find((tab) => tab.id === value) ?? tabs[0];
  return (
    <BaseTabs.Root className="ui-tabs" value={open.id} onValueChange={(id) => onChange(String(id))}>
      <div className="ui-tabs-head">
        {subject && (
          <h2 className="ui-tabs-subject" translate="no">
            {subject}
          </h2>
        )}
        <BaseTabs.List className="ui-tab-list" aria-label={label} activateOnFocus>
          {tabs.map((tab) => (
            <BaseTabs.Tab key={tab.id} value={tab.id} className="ui-tab">
              {tab.title}
              {tab.count !== undefined && <small>{` ${tab.count}`}</small>}
            </BaseTabs.Tab>
          ))}
        </BaseTabs.List>
      </div>
      {/* One panel serves all tabs. With a panel for each, the closed one would remain visible for a frame. */}
      <BaseTabs.Panel key={open.id} value={open.id} className="ui-tab-panel">
        <Part name={`The ${open.title} tab`}>
          <Content make={open.content} />
        </Part>
      </BaseTabs.Panel>
    </BaseTabs.Root>
  );
}

/** Calls `make` inside the `Part` error boundary, so that an error in it affects only this tab. */
const Content = ({ make }: { make: () => ReactNode }): ReactNode => make();
