import { describe, expect, it } from 'vitest';
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import { axisAt } from '../../../simulation/domain/outages/recent.ts';
import { HOUR, MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { accepted, kill } from '../../../simulation/engine/testing/run.ts';
import { lunRowsIn } from '../../store/selectors/storage/lun-rows.ts';
import { openDatacenter, type Opened } from '../testing/datacenter.ts';
import { mergedBlocks, prefixOfPrefixedNames, type Block } from './blocks.ts';
import { vmCourse } from './course.ts';
import { hostBlocks } from './host-blocks.ts';
import { failureCard, forecastCard, takeoverBlocks } from './host-card.ts';
import { vmNeeds } from './needs.ts';
import { pathsTo } from './paths.ts';

const hostIn = ({ state }: Opened, id: HostId) => [state().tables.hosts.get(id)!, state()] as const;
const vmIn = ({ state }: Opened, id: VmId) => [state().tables.vms.get(id)!, state()] as const;

it.each([
  [MINUTE, -4 * MINUTE],
  [10 * MINUTE, 0],
  [3 * HOUR, 2 * HOUR],
])('given %d ms since the start, then the axis begins at %d', (now, from) => {
  expect(axisAt(now)).toEqual({ from, to: now });
});

describe('blocks', () => {
  it.each([
    [['VM-A', 'VM-B', 'Witness'], 'VM-'],
    [['VM-EU-A', 'VM-EU-B'], 'VM-EU-'],
    [['HV-SQL', 'ESX-SQL'], ''],
    [['WEB-01', 'WEB-02'], ''],
  ])('given the names %s, then they drop "%s"', (names, prefix) => {
    expect(prefixOfPrefixedNames(names)).toBe(prefix);
  });

  it('given small neighbors, then only those of one look are merged', () => {
    const blocks = (
      [
        [1, 'plain'],
        [2, 'plain'],
        [1, 'failed'],
        [9, 'plain'],
        [1, 'plain'],
      ] as const
    ).map(([sizeMB, look], i): Block => ({ id: `${i}`, name: `${i}`, tip: '', sizeMB, look }));
    expect(mergedBlocks(blocks, 4).map(({ sizeMB }) => sizeMB)).toEqual([3, 1, 9, 1]);
  });

  it('given a lost site, then its hosts have lost their machines, and the other site counts them without looking full', () => {
    const lab = openDatacenter('two-sites');
    const { length } = lab.engine.world.hosts['host:1'].vms;
    lab.inject({ kind: 'siteLoss', site: 'site:1' });
    lab.after(5 * MINUTE);
    expect(failureCard(...hostIn(lab, 'host:1')).verdict).toBe(`${length} of ${length} still down`);
    expect(hostBlocks(...hostIn(lab, 'host:3'))).toMatchObject({
      alarm: '16 not started',
      blocks: [{ look: 'reserved' }],
    });
  });
});

it('given a host that quorum needs, then its card leads with the stop, and counts the machines of the other host', () => {
  const { engine, after } = openDatacenter('reference');
  for (const name of ['HVNODE02', 'HVNODE03']) {
    kill(engine, name);
    after(5 * MINUTE);
  }
  expect(
    forecastCard(answer(engine, 'actionForecast', { action: 'nodePowerLoss', host: 'host:1' }), String),
  ).toMatchObject({
    verdict: 'The cluster would stop',
    warning: `Also affects ${engine.world.hosts['host:4'].vms.length} other machines`,
  });
});

it.each([
  ['reference', 'quickMigrate', ['Save', 'Move', 'Restore']],
  ['r2-shared-volumes', 'liveMigrate', ['Copy memory', 'Pause']],
] as const)(
  'given %s and %s, then the bar has the same steps from start to end, and their lengths come true',
  (sample, action, labels) => {
    const lab = openDatacenter(sample);
    accepted(lab.engine, action, { vm: 'vm:1', to: 'host:3' });
    const bars = Array.from({ length: 25 }, () => {
      lab.after(2 * SECOND);
      return vmCourse(...vmIn(lab, 'vm:1'))!.phases;
    });
    expect(lab.engine.world.vms['vm:1'].migration).toBeNull();
    for (const bar of bars) {
      expect(bar.map(({ label }) => label)).toEqual(labels);
      for (const [i, { ms }] of bar.entries()) expect(ms / bars.at(-1)![i].ms).toBeCloseTo(1, 0);
    }
  },
);

it('given a host without storage paths, then its I/O is drawn through the owner, and its machines name that first', () => {
  const lab = openDatacenter('r2-shared-volumes');
  lab.inject({ kind: 'hostStorageLoss', host: 'host:2' });
  lab.after(MINUTE);
  const { wires } = pathsTo(lunRowsIn(lab.state())[1], lab.state())!;
  expect(wires[0].filter(({ from }) => from === 1)).toMatchObject([
    { look: 'lost' },
    { look: 'lost' },
    { look: 'used', to: 0, turnsBack: true },
  ]);
  expect(vmNeeds(...vmIn(lab, lab.engine.world.hosts['host:2'].vms[0]))[0].word).toBe('Redirected');
});

it('given that the only other node is paused, then the card names it, and does not count its memory', () => {
  const lab = openDatacenter('two-node');
  accepted(lab.engine, 'pauseNode', { host: 'host:2' });
  const forecast = answer(lab.engine, 'actionForecast', { action: 'nodePowerLoss', host: 'host:1' });
  expect(forecastCard(forecast, String)).toMatchObject({
    verdict: 'All 2 stay down',
    warning: 'host:2 is paused',
  });
  expect(takeoverBlocks(...hostIn(lab, 'host:1')).free).toEqual([]);
});

it('given a node without storage, then its memory is not counted as free for a failover', () => {
  const lab = openDatacenter('reference');
  lab.inject({ kind: 'hostStorageLoss', host: 'host:3' });
  expect(takeoverBlocks(...hostIn(lab, 'host:1')).free.map(({ id }) => id)).toEqual(['host:2', 'host:4']);
});
