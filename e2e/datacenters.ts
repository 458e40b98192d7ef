/** Datacenter files that strain the layout. */
import { readFileSync } from 'node:fs';
import { newDatacenterFileOf } from '../src/simulation/domain/new-datacenter/file.ts';
import { typicalMix } from '../src/simulation/domain/new-datacenter/mix.ts';
import { withAnswer, INITIAL_ANSWERS } from '../src/simulation/domain/new-datacenter/sizing.ts';
import { withChange, FIRST_VALUES, type FormValues } from '../src/simulation/domain/new-datacenter/values.ts';

export const sample = (
  name:
    | 'reference'
    | 'two-node'
    | 'twelve-nodes'
    | 'two-sites'
    | 'replica'
    | 'four-in-two-sites'
    | 'bare-hosts'
    | 'cloud-witness'
    | 'hyperconverged'
    | 'software-company'
    | 'r2-shared-volumes'
    | 'four-nodes-and-a-spare'
    | 'fuel-company'
    | 'vmware-beside-hyper-v'
    | 'wholesaler'
    | 'one-server-and-a-cluster',
): object => JSON.parse(readFileSync(new URL(`../public/datacenters/${name}.json`, import.meta.url), 'utf8'));

export const clusterOf2016 = (): object =>
  JSON.parse(readFileSync(new URL('../public/lessons/upgrading-a-cluster.json', import.meta.url), 'utf8'));

export const withOrders = (file: object, ...orders: object[]): object => ({ ...file, orders });

export const powerLoss = (host: string, at = '4s') => ({
  at,
  do: 'injectFault',
  fault: 'nodePowerLoss',
  host,
});

const renamed = (file: object, site: string): object =>
  JSON.parse(
    JSON.stringify(file)
      .replaceAll('HVNODE', `HVNODE-${site}`)
      .replaceAll('VM-STATIC', 'VM-WWW')
      .replaceAll('VM-', `VM-${site}-`)
      .replaceAll('HVCLUSTER01', `HVCLUSTER-${site.slice(0, -3)}01`),
  );

/** With names of 15 letters: HVNODE-DUBLIN01, VM-DUBLIN-SQL01, HVCLUSTER-DUB01. */
export const longNames = (file = sample('reference')): object => renamed(file, 'DUBLIN');

/** With names of 63 letters, the most that a file may have. */
export const longestNames = (file = sample('reference')): object => renamed(file, 'DUBLIN'.repeat(9));

/** 120 virtual machines on HVNODE01 to HVNODE12. */
export const manyMachines = (): object =>
  newDatacenterFileOf({
    ...FIRST_VALUES,
    name: '120 virtual machines',
    hosts: 12,
    memoryGB: 64,
    storage: 'fibreChannel',
    quorum: 'NDM',
    machines: {
      ...FIRST_VALUES.machines,
      'file-server': 10,
      'web-aspnet': 72,
      'sql-server': 12,
      'line-of-business': 24,
    },
  });

/** 256 virtual machines on 16 hosts with Windows Server 2025. */
export const sixteenHosts = (): object =>
  newDatacenterFileOf({
    ...withChange(FIRST_VALUES, { os: '2025' }),
    name: '256 virtual machines',
    hosts: 16,
    machines: { ...FIRST_VALUES.machines, 'file-server': 30, 'web-aspnet': 192, 'sql-server': 32 },
  });

/** Ten virtual machines, and so many hosts in each of two sites. */
export const inTwoSites = (hosts: number, secondSite: FormValues['secondSite']): object =>
  newDatacenterFileOf(
    withAnswer(withAnswer(INITIAL_ANSWERS, { hosts, machines: typicalMix(10) }), { secondSite }).values,
  );

/** On HVNODE01 to HVNODE32. */
export const thousandMachines = (): object =>
  newDatacenterFileOf({
    ...withChange(FIRST_VALUES, { os: '2025' }),
    name: '1,000 virtual machines',
    hosts: 32,
    machines: { ...FIRST_VALUES.machines, 'file-server': 198, 'web-aspnet': 768, 'sql-server': 32 },
  });

/** The reference datacenter, whose array is copied to a second site over a link of this speed. */
export const replicated = (mbits: number): object => {
  const reference = sample('reference') as { hosts: object[]; arrays: object[] };
  return {
    ...reference,
    sites: [{ name: 'Main' }, { name: 'Standby' }],
    siteLinks: [{ name: 'Line', between: ['Main', 'Standby'], mbits, km: 80 }],
    hosts: reference.hosts.map((host) => ({ ...host, site: 'Main' })),
    arrays: [
      { ...reference.arrays[0], site: 'Main', replication: { to: 'COPY', kind: 'asynchronous' } },
      { ...reference.arrays[0], name: 'COPY', site: 'Standby', luns: [] },
    ],
  };
};

export const wholesalerOnFire = (): object =>
  withOrders(sample('wholesaler'), {
    at: '4s',
    do: 'injectFault',
    fault: 'siteDestroyed',
    site: 'Server room',
  });
