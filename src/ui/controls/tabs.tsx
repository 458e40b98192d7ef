import { Tabs as BaseTabs } from '@base-ui/react/tabs';
import type { ReactNode } from 'react';
import { Part } from '../loading/part.tsx';
import './tabs.css';

export type Tab = { id: string; title: string; content: () => ReactNode };

type TabsProps = {
  label: string;
  /** The name of the object that the tabs are about. */
  subject?: string;
  tabs: readonly Tab[];
  value: string | null;
  onChange: (id: string) => void;
};

/** Only the open tab's content is made. An unknown tab in the address falls back to the first. */
export function Tabs({ label, subject, tabs, value, onChange }: TabsProps) {
  const open = tabs.find((tab) => tab.id === value) ?? tabs[0];
  return (
    <BaseTabs.Root className="ui-tabs" value={open.id} onValueChange={(id) => onChange(String(id))}>
      <div className="ui-tabs-head">
        {subject && <h2 className="ui-tabs-subject">{subject}</h2>}
        <BaseTabs.List className="ui-tab-list" aria-label={label} activateOnFocus>
          {tabs.map((tab) => (
            <BaseTabs.Tab key={tab.id} value={tab.id} className="ui-tab">
              {tab.title}
            </BaseTabs.Tab>
          ))}
        </BaseTabs.List>
      </div>
      {/* With a panel for each tab, the closed one would stay beside this for a frame. */}
      <BaseTabs.Panel key={open.id} value={open.id} className="ui-tab-panel">
        <Part name={`The ${open.title} tab`}>
          <Content make={open.content} />
        </Part>
      </BaseTabs.Panel>
    </BaseTabs.Root>
  );
}

/** Made inside of its part, which keeps an error in making it to itself. */
const Content = ({ make }: { make: () => ReactNode }): ReactNode => make();
