import { readFileSync } from 'node:fs';
import { cleanup, fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { parseScenario } from '../../../../simulation/scenario/parse.ts';
import { NoticesProvider } from '../../../ui/layout/notices.tsx';
import { openConsole } from '../../faults/testing/console.tsx';
import { ActionsDialog } from '../actions-dialog.tsx';

afterEach(cleanup);

const enter = (value: string) => {
  const search = screen.getByRole('combobox', { name: /^Search/ });
  fireEvent.change(search, { target: { value } });
  fireEvent.keyDown(search, { key: 'Enter' });
};

it.each([
  ['fail over site', 'failOverSite site:1'],
  ['update cluster', 'updateCluster cluster:1'],
  ['evacuate node', 'evacuateNode host:1'],
  ['clone virtual machine', 'cloneVm vm:1'],
])('given "%s", then the first object on offer is of its kind', (words, request) => {
  const read = parseScenario(JSON.parse(readFileSync('public/datacenters/four-in-two-sites.json', 'utf8')));
  if (!read.ok) throw new Error('The sample cannot be read.');
  openConsole(read.scenario).render(
    <NoticesProvider>
      <ActionsDialog
        on={null}
        actions={[]}
        goTo={() => {}}
        forecast={({ action, subject }) => <p>{`${action} ${subject}`}</p>}
        onClose={() => {}}
      />
    </NoticesProvider>,
  );
  enter(words);
  if (!screen.queryByText(request)) enter('');
  expect(screen.getByText(request)).toBeTruthy();
});
