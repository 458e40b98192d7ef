import { renderHook } from '@testing-library/react';
import { expect, it } from 'vitest';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { consoleOf } from '../../view-models/testing/datacenter.ts';
import { DatacenterProvider } from '../../store/hooks.tsx';
import { useLanes } from './lanes.ts';

it('given a clock that stands between two seconds, then the closed strip ends at that instant, where actions have their marks', () => {
  const { after, state, store } = consoleOf(createEngine(datacenter({ nodes: 2, vmsPerNode: 1 })));
  after(61_234);
  state();
  store.setState({ branch: 'main', branches: [{ id: 'main', name: 'Main', forkedAt: 0 }] });
  const { result } = renderHook(() => useLanes(undefined, false), {
    wrapper: ({ children }) => <DatacenterProvider store={store}>{children}</DatacenterProvider>,
  });
  expect(result.current.map(({ end }) => end)).toEqual([61_234]);
});
