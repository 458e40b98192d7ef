/** The details below the picture, closed until a tab is requested. In the one-column layout they are a sheet. */
import type { ReactNode } from 'react';
import { WhereTimeGoes } from '../../components/where-time-goes.tsx';
import { Sheet } from '../../ui/layout/sheet.tsx';
import { Tabs, type Tab } from '../../ui/controls/tabs.tsx';
import { ToolButton } from '../../ui/controls/tool-button.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { JobList } from './job-list.tsx';
import { RecentEvents } from './recent-events.tsx';
import { Section } from './section.tsx';

type DetailsProps = Pick<ViewProps, 'tab' | 'onTab' | 'goTo'> & {
  selection: { title: string; details: ReactNode } | null;
  /** The steps of the latest migration, beside their forecast. */
  migration: ReactNode;
  charts: ReactNode;
  onClose: () => void;
};

function DetailTabs({ tab, onTab, goTo, selection, migration, charts }: DetailsProps) {
  const tabs: Tab[] = [
    ...(selection ? [{ id: 'selection', title: selection.title, content: () => selection.details }] : []),
    {
      id: 'time',
      title: 'Where the time goes',
      content: () => (
        <>
          <WhereTimeGoes />
          {migration}
        </>
      ),
    },
    { id: 'events', title: 'Events', content: () => <RecentEvents goTo={goTo} /> },
    { id: 'jobs', title: 'Jobs', content: () => <JobList goTo={goTo} /> },
    { id: 'charts', title: 'Charts', content: () => <Section title="Last hour">{charts}</Section> },
  ];
  return <Tabs label="Details of the Overview" tabs={tabs} value={tab} onChange={onTab} />;
}

export function DetailsPane(props: DetailsProps) {
  return (
    <>
      <DetailTabs {...props} />
      <ToolButton
        iconOnly
        action={{ id: 'close', label: 'Close the details', icon: 'close', run: props.onClose }}
      />
    </>
  );
}

export function DetailsSheet(props: DetailsProps) {
  return (
    <Sheet title="Details" onClose={props.onClose}>
      <div className="overview-details">
        <DetailTabs {...props} />
      </div>
    </Sheet>
  );
}
