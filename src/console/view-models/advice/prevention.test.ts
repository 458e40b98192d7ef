/** Advice about a hang depends on whether a cluster monitors the virtual machine, and how. */
import { describe, expect, it } from 'vitest';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { designFor } from './design.ts';
import { PREVENTION } from './prevention.ts';
import { openDatacenter, type DatacenterName } from '../testing/datacenter.ts';

const adviceIn = (datacenter: DatacenterName, change: Partial<Vm>): string => {
  const { tables } = openDatacenter(datacenter).state();
  const clustered = [...tables.vms.values()].find(({ group }) => group !== null)!;
  const advice = PREVENTION.guestHang as (affected: object) => string;
  return advice(designFor({ ...clustered, ...change }, tables.hosts.get(clustered.lastHost)!, tables));
};

describe('what helps against a hang of a guest', () => {
  it.each([
    ['reference', {}, /^A Windows Server 2008 failover cluster checks only whether/],
    ['r2-shared-volumes', { checkHeartbeat: true }, /after a minute without a heartbeat/],
    ['r2-shared-volumes', { checkHeartbeat: false }, /^The cluster does not monitor the heartbeat/],
    ['reference', { group: null }, /^This virtual machine is not highly available/],
  ] as const)('given %s with %o, then it says what is so there', (datacenter, change, says) => {
    expect(adviceIn(datacenter, change)).toMatch(says);
  });
});
