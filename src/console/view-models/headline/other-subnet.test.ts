/** What the console says before and after a virtual machine comes to a host on another subnet. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { causeOf } from '../../../simulation/domain/outages/causes.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { openDatacenter } from '../testing/datacenter.ts';

const CASE = new URL('../../../../scenarios/an-address-from-the-other-site/case.json', import.meta.url);
const file = JSON.parse(readFileSync(CASE, 'utf8')) as object;

/** WEB01 is on NODE2, and NODE3 is at the other site. */
const opened = () => openDatacenter('two-node', { guestClusters: [], ...file, orders: [], expect: [] });
const vm = 'vm:1';

describe('given a node on another subnet for virtual machines', () => {
  it.each(['quickMigrate', 'liveMigrate'] as const)(
    'when %s moves one there, then Why? names the address, the way back and the prevention',
    (order) => {
      const lab = opened();
      lab.engine.order(order, { vm, to: 'host:3' });
      lab.after(2 * MINUTE);
      const { outage, causes } = answer(lab.engine, 'why', { vm })!;
      expect(outage).toMatchObject({ to: null, planned: false });
      expect(causeOf(causes, nameOfIn(lab.state().tables))!.text).toBe(
        'WEB01 was moved to NODE3, where its address does not work',
      );
      expect(lab.troubles()).toMatchObject([
        { name: 'WEB01', text: 'is running, but users cannot reach it' },
      ]);
      expect(lab.nextStep(vm)).toBe(
        'WEB01 has an address in 192.168.10.0/24, but the network for virtual machines on NODE3 is 192.168.50.0/24. Migrate it to NODE1 or NODE2.',
      );
      expect(lab.advice(vm)).toContainEqual(expect.stringContaining('Stretch one subnet'));
    },
  );

  it('when targets are listed or a node is evacuated, then that node is avoided', () => {
    const { engine } = opened();
    expect(answer(engine, 'migrationTargets', { vm })!.map(({ unfit }) => unfit)).toEqual([
      null,
      null,
      'NODE3 is not on the subnet 192.168.10.0/24, so users could not reach WEB01 there',
    ]);
    expect(answer(engine, 'departures', { host: 'host:2', machines: 'move' })!.items).toMatchObject([
      { to: 'host:1' },
    ]);
  });

  it('when the loss of a host is forecast, then a restart on that node is unreachable', () => {
    expect(answer(opened().engine, 'restartForecast', { host: 'host:2' })).toMatchObject([
      { vm, outcome: 'unreachable', to: 'host:3', downtime: null },
    ]);
  });

  it('when the cluster is validated, then the report names the subnet that the node lacks', () => {
    expect(JSON.stringify(answer(opened().engine, 'validation', { cluster: 'cluster:1' }))).toContain(
      'NODE3 has no network for virtual machines on 192.168.10.0/24.',
    );
  });
});
