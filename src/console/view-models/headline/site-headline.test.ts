import { expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { copyLossText } from '../../../simulation/domain/array-replication/loss.ts';
import { fileOf, openDatacenter, type DatacenterName } from '../testing/datacenter.ts';
import { underWayIn } from '../advice/under-way.ts';

const FORCED = { site: 'site:1', to: null, forced: true, updateDns: true } as const;
const ASKS = /Fail over to the copies/;

it('given a cluster that outlives a site, then the console never asks for the failover that the cluster will do', () => {
  const lab = openDatacenter('four-in-two-sites');
  lab.inject({ kind: 'siteLoss', site: 'site:1' });
  const details: string[] = [];
  do {
    lab.after(10_000);
    details.push(lab.explanations());
  } while (lab.outage()!.overAt === null && details.length < 90);
  expect(lab.outage()!.overAt).not.toBeNull();
  expect(details.filter((detail) => ASKS.test(detail))).toEqual([]);
  expect(details[5]).toMatch(/The cluster will fail over to the copies in Site B automatically\./);
});

it('given a forced failover, then no repair is advised while it runs, and its end has no second figure of the wait', () => {
  const lab = openDatacenter('two-sites');
  lab.inject({ kind: 'siteLoss', site: 'site:1' });
  lab.after(10 * MINUTE);
  lab.engine.order('failOverSite', FORCED);
  lab.after(2 * MINUTE);
  expect(underWayIn(lab.state())).toEqual({ isComingBack: true, hasJob: true, holdsPlan: true });
  const reasons = () => lab.troubles().map(({ reason }) => reason);
  expect(reasons()).toContain('Restoring it now can stop the failover.');
  lab.after(20 * MINUTE);
  expect(reasons()).not.toContain('Restoring it now can stop the failover.');
  expect(lab.overviewHeadline()).toMatchObject({
    tone: 'warning',
    detail: 'Site B took over from Site A, and no saved work was lost.',
  });
});

it('given a link that is cut during a planned failover, then the band is red, and the reason of the failed job is dated', () => {
  const lab = openDatacenter('two-sites');
  lab.engine.order('failOverSite', { ...FORCED, forced: false });
  lab.after(2 * MINUTE);
  lab.inject({ kind: 'siteLinkLoss', siteLink: 'siteLink:1' });
  lab.after(2 * MINUTE);
  expect(lab.headline().tone).toBe('error');
  expect(lab.explanations()).toContain('The WAN link is cut');
  lab.after(20 * MINUTE);
  expect(lab.explanations()).toContain('The job "Fail over site" failed');
  expect(lab.troubles().find(({ id }) => id.startsWith('job:'))?.reason).toMatch(
    /^Its error was "The failover of Site A to Site B stopped/,
  );
});

it('given machines that two faults took down at different times, then the ending names both', () => {
  const lab = openDatacenter('reference');
  lab.inject({ kind: 'guestHang', vm: 'vm:1' });
  lab.after(MINUTE);
  const { phase } = lab.state().tables.vms.get('vm:1')!;
  const host = phase.kind === 'running' && phase.on === 'host:2' ? 'host:3' : 'host:2';
  lab.inject({ kind: 'nodePowerLoss', host });
  lab.after(6 * MINUTE);
  lab.engine.order('resetVm', { vm: 'vm:1' });
  for (let i = 0; i < 60 && lab.headline().tone !== 'good'; i++) lab.after(MINUTE / 12);
  expect(lab.headline().detail).toMatch(/stopped responding, \S+ lost power, and /);
});

const withArrayDestroyed = (name: DatacenterName, { isCut = false, kind = 'plain' } = {}) => {
  const { arrays } = fileOf(name) as { arrays: { luns: object[] }[] };
  const lab = openDatacenter(name, {
    arrays: arrays.map((it) => ({ ...it, raid: 'RAID-5', luns: it.luns.map((lun) => ({ ...lun, kind })) })),
  });
  const cut = isCut && lab.inject({ kind: 'siteLinkLoss', siteLink: 'siteLink:1' });
  lab.after(30 * MINUTE);
  lab.inject({ kind: 'diskFailure', array: 'array:1', rebuildMs: 60 * MINUTE });
  lab.inject({ kind: 'secondDiskFailure', array: 'array:1' });
  if (cut) lab.engine.order('healFault', { fault: cut.fault! });
  lab.after(10 * MINUTE);
  return lab;
};

it.each([
  ['two-sites', {}, 'no work'],
  ['two-sites', { isCut: true }, '30 min of work'],
  ['four-in-two-sites', {}, 'no work'],
  ['four-in-two-sites', { kind: 'csv' }, 'no work'],
] as const)(
  'given %s with %o, when its array is destroyed, then the copies come first, and lose %s',
  (name, how, lost) => {
    const lab = withArrayDestroyed(name, how);
    expect(lab.explanations()).toMatch(
      new RegExp(`Fail over to the copies of .* in Site B, which loses ${lost}\\. Otherwise, re`),
    );
    lab.engine.order('failOverSite', FORCED);
    expect(lab.explanations()).not.toMatch(/Fail over|from backup/);
    lab.after(60 * MINUTE);
    expect(copyLossText({ workLostMs: lab.engine.world.sites['site:1'].failover!.workLostMs! })).toBe(lost);
    expect(lab.state().diagnosis.machines).toEqual([]);
  },
);

it('given a destroyed array whose copy is down, too, then only the backups are advised', () => {
  const lab = withArrayDestroyed('two-sites');
  lab.inject({ kind: 'arrayDown', array: 'array:2' });
  expect(lab.explanations()).toContain('Restore 16 virtual machines from backup');
  expect(lab.explanations()).not.toMatch(ASKS);
});
