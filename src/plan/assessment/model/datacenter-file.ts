/** The candidates as a datacenter file, for which Options can design hosts. They are off, so one host stands in for all. */
import { CORE_GROUP_NAMES, FreeNames } from '../../../simulation/domain/text/free-names.ts';
import { CURVES } from '../../../simulation/domain/load/curves.ts';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import { can, VERSIONS } from '../../../simulation/domain/versions/versions.ts';
import { companyFor } from '../../../simulation/domain/business-figures/company-size.ts';
import { hostEntriesOf, lunMB, networksOf } from '../../../simulation/domain/new-datacenter/file.ts';
import { withChange, FIRST_VALUES, STORAGE } from '../../../simulation/domain/new-datacenter/values.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { CandidateVm } from './candidates.ts';
import { averageLoadOf, busiestOf } from './day.ts';
import type { HostChoice } from './hosts.ts';

/** Estimates for one EqualLogic member with 16 disks of 450 GB in RAID-10. A group scales with its members. */
const MEMBER = { disks: 16, writeMBs: 250, readMBs: 320, iops: 2_500, sizeMB: 3_000_000 };
const MAX_DISKS = 960;
/** Waiting times grow quickly above this. */
const ARRAY_USE = 0.7;

/**
 * Returns one array of the hosts' era if that is enough, otherwise a group with enough members for the I/O and the
 * space.
 */
const arrayFor = (machines: readonly CandidateVm[], os: ClusterOs) => {
  const { amount } = busiestOf(
    machines.map(({ server }) => server),
    'iops',
  );
  if (can(os, 'laterHardware')) return STORAGE.flashIscsi.array;
  const members = Math.ceil(
    Math.max(amount / ARRAY_USE / MEMBER.iops, sumOf(machines, lunMB) / MEMBER.sizeMB),
  );
  if (members <= 1) return STORAGE.iscsi.array;
  return {
    name: 'PS-GROUP',
    model: `EqualLogic group of ${members} PS5000XV`,
    disks: Math.min(MAX_DISKS, members * MEMBER.disks),
    writeMBs: Math.min(100_000, members * MEMBER.writeMBs),
    readMBs: Math.min(100_000, members * MEMBER.readMBs),
    iops: members * MEMBER.iops,
  };
};

/** Leaves room for `LUN-` before a name and a number after it. */
const LONGEST_NAME = 50;

const percent = (share: number, min: number): number => Math.min(100, Math.max(min, Math.round(100 * share)));

const vmOf = ({ server, guest, vcpus, ramMB, diskMB }: CandidateVm, name: string, on: string) => ({
  name,
  guest,
  app: server.app,
  assumed: ['app'],
  ramMB,
  vcpus,
  diskMB,
  luns: [`LUN-${name}`],
  on,
  state: 'off',
  load: {
    curve: server.curve,
    cpuPercent: percent((averageLoadOf(server, 'processors') * CURVES[server.curve].peak) / vcpus, 0),
    memoryPercent: percent(server.usedMB / ramMB, 1),
    iops: server.iopsAverage,
    networkMbps: server.mbps,
  },
  // A domain controller must not go back in time, which a saved one can.
  ...(server.app === 'domain-controller' && {
    offlineAction: 'shutDown',
    antiAffinity: ['domain controllers'],
  }),
});

export const candidatesFileOf = (machines: readonly CandidateVm[], largest: HostChoice) => {
  const { os } = largest;
  const values = { ...withChange(FIRST_VALUES, { os }), ...largest, hosts: 1 };
  const [host] = hostEntriesOf(values, machines.length);
  const names = new FreeNames('Server', CORE_GROUP_NAMES, LONGEST_NAME);
  const vms = machines.map((it) => vmOf(it, names.take(it.server.name), host.name));
  return {
    format: 'failover-lab/1',
    name: 'Candidates',
    startsAt: VERSIONS[os].startsAt,
    ...companyFor(vms.length),
    networks: networksOf(values),
    hosts: [{ ...host, os }],
    arrays: [
      {
        ...arrayFor(machines, os),
        raid: 'RAID-10',
        luns: vms.map((vm) => ({ name: vm.luns[0], sizeMB: lunMB(vm) })),
      },
    ],
    clusters: [],
    vms,
  };
};
