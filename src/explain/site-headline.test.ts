import { expect, it } from 'vitest';
import { openDatacenter } from './testing/datacenter.ts';

const ASKS = /Fail over to the copies/;

it('given a cluster that outlives a site, then the headline never asks for the failover that the cluster will do', () => {
  const lab = openDatacenter('four-in-two-sites');
  lab.inject({ kind: 'siteLoss', site: 'site:1' });
  const details: string[] = [];
  do {
    lab.after(10_000);
    details.push(lab.headline().detail);
  } while (lab.outage()!.overAt === null && details.length < 90);
  expect(lab.outage()!.overAt).not.toBeNull();
  expect(details.filter((detail) => ASKS.test(detail))).toEqual([]);
  expect(details[5]).toMatch(/The cluster will fail over to the copies in Site B automatically\./);
});
