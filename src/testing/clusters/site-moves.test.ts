import { expect, it } from 'vitest';
import { newDatacenterFileOf } from '../../simulation/domain/new-datacenter/file.ts';
import { FIRST_VALUES } from '../../simulation/domain/new-datacenter/values.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { moverOf, groupMovesOf } from '../../console/view-models/picture/moves.ts';
import { createSeekableRun } from '../../present/story/seekable-run.ts';
import { withStore } from '../../console/store/compare/seekable-run-store.ts';
import { scenarioIn } from '../random-runs/case-file.ts';

it('given a site that was failed over, then the picture knows the one move of each machine', () => {
  const file = {
    ...newDatacenterFileOf({ ...FIRST_VALUES, hosts: 4, secondSite: 'synchronous' }),
    orders: [
      { at: '1m', do: 'injectFault', fault: 'siteLoss', site: 'Site A' },
      { at: '6m', do: 'failOverSite', site: 'Site A', forced: true },
    ],
    until: '20m',
  };
  const { store, show } = withStore(createSeekableRun(scenarioIn(file), null));
  show(0);
  const before = [...store.getState().tables.vms.values()];
  show(20 * MINUTE);
  const { tables } = store.getState();
  const moves = groupMovesOf(store.getState(), [...tables.hosts.keys()]);
  expect(before.map((vm) => moves.get(moverOf(vm)!)?.map(({ from, to }) => [from, to]))).toEqual(
    before.map(({ id, lastHost }) => [[lastHost, tables.vms.get(id)?.lastHost]]),
  );
});
