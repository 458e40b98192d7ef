import { expect, it } from 'vitest';
import { checksOf } from '../model/checks.ts';
import { marginsOf } from '../model/margin.ts';
import { questionsOf } from '../model/in-risks.ts';
import { verdictsSummary } from '../model/summary.ts';
import { verdictsOf } from '../model/verdicts.ts';
import { collected, csv, importOf, wholeExport } from './testing/inventories.ts';

const siteOf = (name: string, nodes: number) => {
  const hosts = Array.from({ length: nodes }, (_, i) => `${name}${i + 1}`);
  return { hosts, hostSize: 64, guests: hosts.map((host) => ({ name: `on-${host}`, host, size: 4 })) };
};

const fileOf = (name: string, nodes: number, parts = {}) =>
  collected({ ...siteOf(name, nodes), parts: { cluster: { Name: name, DynamicQuorum: 1 }, ...parts } });

it('given a failed request in the file of one cluster, then the other keeps its verdict and margin', async () => {
  const failures = [{ FailedCommand: 'Get-VM', Target: 'elm3', Category: 'Timeout' }];
  const { analysis } = await importOf([fileOf('oak', 3), fileOf('elm', 3, { failures })]);
  expect(verdictsSummary(analysis)).toBe(
    'The files cannot tell whether elm survives the loss of a host. oak survives the loss of a host.',
  );
  expect(marginsOf(analysis).flatMap((it) => (it.assigned ? it.cluster : []))).toEqual(['oak']);
});

it.each([
  [5, /^Survives the loss of any one host\.$/, true],
  [6, /^Cannot tell .* cut off the possible owners of 1 machine\./, false],
])(
  'given four owners and an ellipsis among %i nodes, then the memory is reported',
  async (nodes, text, hasMore) => {
    const { analysis } = await importOf([
      fileOf('oak', nodes),
      csv(['Name', 'OwnerNode', 'State', 'GroupType'], ['on-oak1', 'oak1', 'Online', 'VirtualMachine']),
      csv(['ClusterObject', 'OwnerNodes'], ['Virtual Machine on-oak1', '{oak1, oak2, oak3, oak4...}']),
    ]);
    const [{ assigned, more }] = marginsOf(analysis);
    expect(verdictsOf(analysis)[0].text).toMatch(text);
    expect([assigned?.leftMB, more !== null]).toEqual([(nodes - 1) * 62 * 1_024, hasMore]);
  },
);

it.each([
  ['C:\\Setup\\a.iso', /^Does not survive the loss of oak1\. on-oak1 has an ISO file mounted/],
  ['D:\\Setup\\a.iso', /^Cannot tell .* may be a local drive/],
  ['\\\\files\\setup\\a.iso', /^Survives/],
])('given a DVD drive with %s, then it is no disk', async (path, text) => {
  const { analysis, inventory } = await importOf([
    fileOf('oak', 3),
    csv(['VMName', 'ControllerType', 'DvdMediaType', 'Path'], ['on-oak1', 'SCSI', 'ISO', path]),
  ]);
  expect(inventory.files[1].forms).toEqual([{ title: 'Get-VMDvdDrive', rows: 1 }]);
  expect(verdictsOf(analysis)[0].text).toMatch(text);
});

it('given a cluster on NFS, then its storage paths are not checked, and nothing asks for them', async () => {
  const { analysis } = await importOf(
    wholeExport(siteOf('oak', 3), ({ vDatastore, vMultiPath }) => {
      for (const row of vDatastore) row.Type = 'NFS';
      vMultiPath.length = 0;
    }),
  );
  expect(checksOf(analysis, 'Main')?.notChecked).toContain('storage paths');
  expect(questionsOf(analysis).map(({ assumption }) => assumption.topic)).not.toContain('paths');
});

it('given more memory in use than VMware would have left, then the headline says no more than the verdict', async () => {
  const { analysis } = await importOf(
    wholeExport(siteOf('oak', 2), ({ vHost }) => vHost.map((row) => (row['Memory usage %'] = 80))),
  );
  expect(verdictsSummary(analysis)).toBe('Main is short of memory after the loss of a host.');
});

it('given that the restart of every machine is disabled, then the cluster does not survive', async () => {
  const { analysis } = await importOf(
    wholeExport(siteOf('oak', 2), ({ vInfo }) =>
      vInfo.map((row) => (row['HA Restart Priority'] = 'disabled')),
    ),
  );
  expect(verdictsSummary(analysis)).toBe('Main does not survive the loss of a host.');
});
