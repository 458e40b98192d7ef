/** An address that names something unknown says so, in every view. */
import { cleanup, screen } from '@testing-library/react';
import type { ReactNode } from 'react';
import { afterEach, expect, it } from 'vitest';
import { EventsView } from '../../console/features/events/events-view.tsx';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import { JobsView } from '../../console/features/jobs/jobs-view.tsx';
import { OutagesView } from '../../console/features/outages/outages-view.tsx';
import { StorageView } from '../../console/features/storage/storage-view.tsx';
import { NoticeBar } from '../../console/ui/layout/notice-lines.tsx';
import { NoticesProvider } from '../../console/ui/layout/notices.tsx';
import { useRoute } from '../../console/routing/routing.ts';
import { useUnknownRoute } from './use-unknown-route.ts';

afterEach(cleanup);

const nothing = () => {};
const CALLBACKS = {
  onKill: nothing,
  onInject: nothing,
  onCommand: nothing,
  onSetup: nothing,
  onReport: nothing,
  why: () => null,
};
const PROPS = {
  ...CALLBACKS,
  slots: { charts: () => null, performance: () => null, replication: () => null, events: () => null },
  tab: null,
  query: '',
  within: null,
  onSelect: nothing,
  onTab: nothing,
  onQuery: nothing,
  goTo: nothing,
};

const shown = (content: ReactNode) => openConsole({ nodes: 2, vmsPerNode: 1 }).render(content);

it.each([
  ['lun:99', 'No LUN found', StorageView],
  ['job:99', 'No job found', JobsView],
  ['99999', 'No event found', EventsView],
  ['vm:1-5', 'No outage found', OutagesView],
])('given that %s is selected, then the details say "%s"', async (selected, title, View) => {
  shown(<View {...PROPS} selected={selected} />);
  expect(await screen.findByText(title)).toBeTruthy();
});

it('given a filter that is longer than the API allows, then events are still searched', async () => {
  shown(<EventsView {...PROPS} selected={null} query={'x'.repeat(200)} />);
  expect(await screen.findByText('No events match the filter')).toBeTruthy();
  expect(screen.queryByText(/could not be read/)).toBeNull();
  expect(screen.getByRole('searchbox', { name: 'Filter' }).getAttribute('maxlength')).toBe('200');
});

function Watching() {
  const { route, go } = useRoute();
  useUnknownRoute(route, go);
  return null;
}

const open = (hash: string) => {
  history.replaceState(null, '', hash);
  shown(
    <NoticesProvider>
      <Watching />
      <NoticeBar />
    </NoticesProvider>,
  );
};

it.each([
  ['#/nowhere', 'No view found', '#/overview'],
  ['#/storage?in=array:9&q=sql', 'No object found', '#/storage?q=sql'],
  ['#/virtual-machines?in=constructor', 'No object found', '#/virtual-machines'],
  ['#/overview?selected=vm:99', 'No object found', '#/overview'],
])('given %s, then a notice says "%s", and the address becomes %s', async (hash, title, after) => {
  open(hash);
  expect(await screen.findAllByText(title)).toHaveLength(1);
  expect(location.hash).toBe(after);
});

it.each(['#', '#/', '#question=no-witness', '#/overview?selected=vm:1', '#/events?in=host:2'])(
  'given %s, then nothing is said or changed',
  (hash) => {
    open(hash);
    expect(screen.getByRole('region', { name: 'Notices' }).textContent).toBe('');
    expect(location.hash || '#').toBe(hash);
  },
);
