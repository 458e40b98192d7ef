import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { createSeekableRun } from '../story/seekable-run.ts';
import { played } from '../story/testing/files.ts';
import { DatacenterProvider } from '../../console/store/hooks.tsx';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import { Forecast } from './forecast.tsx';
import { Talk } from './talk.ts';

afterEach(cleanup);

it('given the open datacenter, when a host is selected, then nothing is promised until the engine has answered', async () => {
  const { render } = openConsole({ nodes: 4, vmsPerNode: 1 });
  render(<Forecast show={{ selected: 'host:2', position: null }} />);
  expect(screen.getByText('Calculating what happens if NODE2 fails…')).toBeTruthy();
  await screen.findByText(
    /^If NODE2 fails: 1 virtual machine .* restarts on another node\. CLUSTER1 keeps quorum/,
  );
});

it('given a story, then its own datacenter answers, at the instant that is shown', async () => {
  const { render } = openConsole({ nodes: 2, vmsPerNode: 1, quorumModel: 'NM' });
  const talk = new Talk(played('quorum-and-the-witness'), createSeekableRun);
  const desk = () => {
    const position = talk.position.getState();
    return (
      <DatacenterProvider store={position.seekableRun.store}>
        <Forecast show={{ selected: 'host:1', position }} />
      </DatacenterProvider>
    );
  };
  talk.showAt(0, 0);
  const { rerender } = render(desk());
  await screen.findByText(/fails: .* keeps quorum/);

  const others = [...talk.position.getState().seekableRun.store.getState().tables.hosts.values()].slice(1);
  for (const { name } of others) talk.playFreely({ do: 'injectFault', host: name });
  talk.setPlaying(false);
  rerender(desk());
  expect(screen.queryByText(/keeps quorum/)).toBeNull();
  await screen.findByText(/fails: .* stops.* The cluster stays down\./);
});
