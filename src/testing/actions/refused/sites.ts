/** Refusals of actions and faults on sites. NODE3 is in site B, and all else in A. */
import type { Change } from '../../../simulation/scenario/testing/small-file.ts';
import { fault, refused, type FileAction, type RefusedActionCase } from './row.ts';

const COPY = {
  name: 'COPY',
  site: 'B',
  model: 'Array',
  disks: 15,
  raid: 'RAID-5',
  writeMBs: 230,
  readMBs: 430,
  iops: 2_500,
  capacityMB: 2_000_000,
  luns: [],
};

const SITES: Change[] = [
  ['sites', [{ name: 'A', fileServers: ['FS1'] }, { name: 'B' }]],
  ['siteLinks', [{ name: 'WAN', between: ['A', 'B'], mbits: 1_000, km: 10 }]],
  ...['A', 'A', 'B', 'A'].map((site, i): Change => [`hosts[${i}].site`, site]),
  ['arrays[0].site', 'A'],
  ['arrays[0].replication', { to: 'COPY', kind: 'synchronous' }],
  ['arrays[1]', COPY],
  ['clusters[0].quorumModel', 'NM'],
  ['clusters[0].witness', undefined],
  ['vms[2].state', 'off'],
];

const failOver = (more: object = {}): FileAction => ({ do: 'failOverSite', site: 'A', ...more });
const FORCED = failOver({ forced: true });
const CUT = fault('siteLinkLoss', { siteLink: 'WAN' });
const LOST = fault('siteLoss', { site: 'A' });

const given = (before: FileAction[], ...changes: Change[]) => ({ before, changes: [...SITES, ...changes] });

const addSite = (more: object = {}): FileAction => ({ do: 'addSite', cluster: 'CLUSTER1', ...more });

export const REFUSED_SITES: RefusedActionCase[] = [
  refused('a third site', addSite(), 'has-sites cluster', given([])),
  refused('one name for both sites', addSite({ name: 'site a' }), 'site-name-taken name'),
  refused('17 nodes', addSite({ hosts: 14 }), 'amount-out-of-range hosts'),
  refused('a cluster file system', addSite(), 'site-with-shared-volume cluster', {
    changes: [
      ['arrays[0].luns[1].kind', 'cluster-file-system'],
      ['arrays[0].luns[1].letter', undefined],
    ],
  }),
  refused('a SAS array', addSite(), 'site-with-sas cluster', { changes: [['hosts[0].fabric', 'sas-3g']] }),
  refused('a cluster without data', addSite(), 'site-without-luns cluster', {
    changes: [
      ['vms', []],
      ['guestClusters', []],
    ],
  }),
  refused('a single node', addSite(), 'site-needs-two-nodes cluster', {
    changes: [['clusters[0].nodes', ['NODE1']]],
  }),
  refused('a node that is down', addSite(), 'site-needs-all-nodes cluster', {
    before: [fault('nodePowerLoss', { host: 'NODE3' })],
  }),
  refused(
    'a guest cluster whose shared disk is in the other site',
    { do: 'createGuestCluster', name: 'SQL', kind: 'file-server', members: ['SQL01', 'WEB01'], lun: 'Far' },
    'guest-disk-elsewhere members',
    given([], ['arrays[1]', { ...COPY, luns: [{ name: 'Far', sizeMB: 1_024 }] }]),
  ),
  refused('an unknown site', failOver({ site: 'C' }), 'unknown-site site', {
    ...given([]),
    pastReader: true,
  }),
  refused('an unknown link', fault('siteLinkLoss', { siteLink: 'LAN' }), 'unknown-site-link fault.siteLink', {
    ...given([]),
    pastReader: true,
  }),
  refused(
    'a node in the other site',
    { do: 'quickMigrate', vm: 'SQL01', to: 'NODE3' },
    'target-in-other-site to',
    given([]),
  ),
  refused(
    'a group with only a copy of its disks',
    { at: '10m', do: 'onlineGroup', group: 'SQL01' },
    'disks-in-other-site group',
    given([LOST, { at: '3m', do: 'forceQuorum', host: 'NODE3' }]),
  ),
  refused('the site with the copies', failOver({ site: 'B' }), 'site-not-replicated site', given([])),
  refused('a running failover', failOver(), 'site-failover-running site', given([failOver()])),
  refused(
    'a dead copy',
    failOver(),
    'site-copy-unusable site',
    given([fault('arrayDown', { array: 'COPY' })]),
  ),
  refused(
    'no node in the other site',
    failOver(),
    'site-has-no-node to',
    given([fault('nodePowerLoss', { host: 'NODE3' })]),
  ),
  refused('a cut link', failOver(), 'site-not-ready forced', given([CUT])),
  refused('a site that works', FORCED, 'site-is-working forced', given([])),
  refused(
    'a lost domain controller',
    FORCED,
    'site-has-no-directory to',
    given([LOST], ['servers[0].site', 'A']),
  ),
  refused(
    'a virtual machine outside the cluster',
    failOver(),
    'site-has-local-machine site',
    given([], ['vms[2].state', 'running']),
  ),
  refused(
    'two truths',
    { ...FORCED, at: '10m' },
    'site-runs-twice site',
    given([CUT, { ...FORCED, at: '1m' }]),
  ),
  refused(
    'no resynchronization',
    failOver({ site: 'B', at: '30m' }),
    'site-copy-suspended site',
    given([LOST, { ...FORCED, at: '1m' }]),
  ),
  refused('one subnet', { do: 'updateSiteAddresses', site: 'B' }, 'site-addresses-fit site', given([])),
];
