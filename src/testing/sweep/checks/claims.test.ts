import { describe, expect, it } from 'vitest';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { vmNamed } from '../../../simulation/engine/testing/run.ts';
import { downtimeIn } from '../../../console/view-models/outages/machine-outages.ts';
import { HOUR, MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { openDatacenter, type Opened } from '../../../console/view-models/testing/datacenter.ts';
import type { CommandName } from '../../../simulation/protocol/commands.ts';
import { sampleSize } from '../../sample-size.ts';
import { untrueClaims, untrueDrain, untrueHeadlinePromises } from './claims.ts';
import { sweptHistory } from '../histories.ts';
import { sweep } from '../sweep.ts';

const order = ({ engine }: Opened, name: CommandName, args: object) =>
  expect(engine.order(name, args as never)).toMatchObject({ ok: true });

const rowsOf = (lab: Opened): string =>
  lab
    .troubles()
    .map(({ name, text, reason = '' }) => `${name} ${text} ${reason}`)
    .join('\n');

const untrueIn = ({ engine }: Opened) => [...untrueClaims(engine), ...untrueHeadlinePromises(engine)];

describe('what the Overview claims', () => {
  it('given machines that are paused and others that died, then one row has both, and only the first are promised to continue', () => {
    const lab = openDatacenter('hyperconverged');
    for (const host of ['host:1', 'host:2', 'host:3'] as const) {
      lab.inject({ kind: 'nodePowerLoss', host });
      lab.after(6 * MINUTE);
    }
    const paused = lab.engine.world.hosts['host:4'].vms.length;
    expect(rowsOf(lab)).toContain(` ${paused} virtual machines are Paused-Critical. If storage is`);
    expect(lab.troubles().flatMap(({ claim }) => claim?.vms.length ?? [])).toEqual([12]);
    expect(untrueIn(lab)).toEqual([]);
  });

  it('given a node that is lost for the third time, then it is Quarantined, and not also Isolated', () => {
    const lab = openDatacenter('cloud-witness');
    for (let i = 0; i < 2; i += 1) {
      lab.inject({ kind: 'partition', host: 'host:2' });
      lab.after(MINUTE);
      order(lab, 'healFault', { fault: Object.keys(lab.engine.world.faults)[0] });
      lab.after(2 * MINUTE);
    }
    lab.inject({ kind: 'partition', host: 'host:2' });
    lab.after(45 * SECOND);
    expect(lab.troubles().map(({ gist }) => gist)).toContain('is Quarantined');
    expect(untrueIn(lab)).toEqual([]);
  });

  it('given an isolated node, when the cluster is about to lose quorum, then no failover is promised', () => {
    const lab = openDatacenter('four-in-two-sites');
    lab.inject({ kind: 'partition', host: 'host:2' });
    lab.after(45 * SECOND);
    expect(rowsOf(lab)).toContain('The failover begins');
    lab.inject({ kind: 'siteLoss', site: 'site:2' });
    lab.after(10 * SECOND);
    expect(rowsOf(lab)).not.toContain('The failover begins');
    expect(untrueIn(lab)).toEqual([]);
  });

  it('given machines that stay saved after maintenance, and a failover in between, then the wait is theirs', () => {
    const lab = openDatacenter('reference');
    order(lab, 'startMaintenanceMode', { host: 'host:1', machines: 'save' });
    lab.after(200 * SECOND);
    lab.inject({ kind: 'nodePowerLoss', host: 'host:3' });
    lab.after(5 * MINUTE);
    order(lab, 'stopMaintenanceMode', { host: 'host:1' });
    lab.after(5 * MINUTE);
    expect(downtimeIn(lab.state())!.ms).toBeGreaterThan(13 * MINUTE);
    expect(untrueIn(lab)).toEqual([]);
  });

  it('given a dead host, when maintenance saves all machines, then the headline is about the machines', () => {
    const lab = openDatacenter('two-sites');
    lab.inject({ kind: 'nodePowerLoss', host: 'host:2' });
    lab.after(10 * MINUTE);
    order(lab, 'startMaintenanceMode', { host: 'host:1', machines: 'save' });
    lab.after(20 * MINUTE);
    expect(lab.headline().sentence).toBe('16 machines are saved on purpose.');
  });

  it('given a serious problem, then a later one takes the first line if it is as serious, and otherwise goes to the list', () => {
    const lab = openDatacenter('four-in-two-sites');
    lab.inject({ kind: 'arrayDown', array: 'array:2' });
    lab.after(MINUTE);
    lab.inject({ kind: 'nodePowerLoss', host: 'host:4' });
    lab.after(10 * MINUTE);
    lab.inject({ kind: 'patchDrift', host: 'host:1' });
    expect(lab.headline().sentence).toBe('HV-B2 has no power.');
    expect(rowsOf(lab)).toContain('HV-A1 has updates that the other nodes do not have');
  });

  it('given a failover, when a machine is later restored from its backup, then the restore is the last incident', () => {
    const lab = openDatacenter('reference');
    lab.inject({ kind: 'nodePowerLoss', host: 'host:2' });
    lab.after(10 * MINUTE);
    const vm = vmNamed(lab.engine, 'VM-EX01');
    order(lab, 'backUpVm', { vm });
    lab.after(6 * HOUR);
    order(lab, 'turnOffVm', { vm });
    lab.after(MINUTE);
    order(lab, 'restoreVm', { vm, lun: null, newLunMB: null });
    lab.after(12 * HOUR);
    expect(answer(lab.engine, 'currentIncident', {})).toMatchObject({
      planned: true,
      vms: [vm],
      unavailable: [],
    });
  });

  it('given machines that die while maintenance mode saves them, then they did not simply stop', () => {
    const lab = openDatacenter('fuel-company');
    order(lab, 'startMaintenanceMode', { host: 'host:2', machines: 'save' });
    lab.after(10 * SECOND);
    expect(rowsOf(lab)).toContain('HVNODE02 is entering maintenance mode');
    lab.inject({ kind: 'clusterServiceKill', host: 'host:2' });
    lab.after(2 * MINUTE);
    expect(rowsOf(lab)).toContain('failed while being saved');
  });

  it('given a node that is being evacuated, when it loses power, then neither its pause nor its job is the problem', () => {
    const lab = openDatacenter('fuel-company');
    order(lab, 'evacuateNode', { host: 'host:1' });
    lab.after(45 * SECOND);
    expect(lab.troubles()).toMatchObject([{ text: 'is paused and being evacuated', remedy: null }]);
    lab.inject({ kind: 'nodePowerLoss', host: 'host:1' });
    lab.after(20 * MINUTE);
    lab.inject({ kind: 'hostStorageLoss', host: 'host:1' });
    expect(lab.headline().sentence).toBe('HVNODE01 has no power.');
    expect(rowsOf(lab)).toContain('HVNODE01 will still be paused when it is back');
    expect(rowsOf(lab)).not.toContain('The job');
  });

  it('given a node without storage, when the array fails and returns, then the witness blames only the array', () => {
    const lab = openDatacenter('three-nodes');
    lab.inject({ kind: 'hostStorageLoss', host: 'host:3' });
    lab.after(20 * MINUTE);
    lab.inject({ kind: 'arrayDown', array: 'array:1' });
    lab.after(HOUR);
    expect(rowsOf(lab)).toContain('has failed Cause: FLASH01 went down.');
    order(lab, 'healFault', { fault: Object.keys(lab.engine.world.faults)[1] });
    lab.after(SECOND);
    expect(lab.headline().sentence).not.toContain('went down');
  });

  it('given a witness disk that was replaced, then only its resource is still to come online', () => {
    const lab = openDatacenter('reference');
    lab.inject({ kind: 'witnessDiskFail', cluster: 'cluster:1' });
    lab.after(7 * MINUTE);
    expect(rowsOf(lab)).not.toContain('The fault is over');
    order(lab, 'healFault', { fault: Object.keys(lab.engine.world.faults)[0] });
    expect(rowsOf(lab)).toContain('The fault is over, but the witness has not come back online.');
  });

  it('given saved machines, when a host and the array of the copies fail, then each keeps its own effect', () => {
    const lab = openDatacenter('four-in-two-sites');
    order(lab, 'saveVm', { vm: 'vm:1' });
    lab.after(10 * MINUTE);
    lab.inject({ kind: 'arrayDown', array: 'array:2' });
    lab.after(MINUTE);
    expect(rowsOf(lab)).toContain('VM-DC01 is saved');
    expect(rowsOf(lab)).toContain('FLASH-A cannot replicate to FLASH-B');
    lab.inject({ kind: 'nodePowerLoss', host: 'host:2' });
    lab.after(MINUTE);
    expect(lab.headline().detail).toMatch(/^HV-A2 lost power, /);
  });

  it.each(Array.from({ length: sampleSize(10, 500) }, (_, i) => `claims-${i}`))(
    'given the history %s, then it is true',
    (seed) => {
      expect(
        sweep(sweptHistory(seed), {
          claims: { when: 'event', untrue: untrueClaims },
          promises: { when: 'action', untrue: untrueHeadlinePromises },
          drain: { when: 'end', untrue: untrueDrain },
        }),
      ).toEqual([]);
    },
  );
});
