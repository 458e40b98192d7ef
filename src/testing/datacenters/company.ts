/**
 * The file of a company of any size, for tests and benchmarks of growth: one cluster with a spare
 * host, a replica of every seventh machine in a branch, three backup stores, and services of five machines.
 */
const GB = 1_024;
const APPS = ['file-server', 'web-aspnet', 'terminal-server', 'line-of-business', 'sql-server'];
const MAX_SERVICES = 99;
const HOST = { edition: 'Datacenter', ramMB: 512 * GB, logicalCpus: 64, fabric: 'iscsi-10g' };

const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: Math.ceil(count) }, (_, i) => `${prefix}${i + 1}`);

const servicesOf = (vms: readonly string[]) => {
  const count = Math.min(MAX_SERVICES, Math.ceil(vms.length / 5));
  return numbered('Service ', count).map((name, i) => {
    const own = vms.slice(5 * i, 5 * i + 5);
    const needs = [{ service: 'Directory', holds: '10h' }];
    return { name, vms: own, parts: own.map((vm) => [vm]), users: 30, workLostPercent: 50, needs };
  });
};

export const companyFile = (machines: number) => {
  const [nodes, volumes] = [numbered('HV', Math.max(3, machines / 40 + 1)), numbered('CSV', machines / 50)];
  const standby = numbered('DR', machines / 250);
  const names = ['DC1', 'DC2', ...numbered('VM', machines - 2)];
  const controllers = names.slice(0, 2);
  const speed = (times: number) => ({ writeMBs: 450 * times, readMBs: 800 * times, iops: 10_000 * times });
  return {
    format: 'failover-lab/1',
    name: `Company of ${machines}`,
    startsAt: '2025-03-11T08:30:00',
    sites: [{ name: 'Main' }, { name: 'Branch' }],
    siteLinks: [{ name: 'Fiber', between: ['Main', 'Branch'], mbits: 10_000, km: 1 }],
    hosts: [
      ...nodes.map((name) => ({ name, site: 'Main', ...HOST })),
      ...standby.map((name) => ({
        name,
        site: 'Branch',
        os: '2022',
        ...HOST,
        replicaServer: { lun: `${name} data` },
      })),
    ],
    arrays: [
      {
        name: 'SAN',
        site: 'Main',
        model: 'iSCSI array',
        disks: 24,
        raid: 'RAID-6',
        ...speed(2 * volumes.length),
        luns: volumes.map((name) => ({ name, sizeMB: 8 * GB * GB, kind: 'csv' })),
      },
      ...standby.map((name) => ({
        name: `${name} disks`,
        site: 'Branch',
        model: 'Local disks',
        disks: 8,
        raid: 'RAID-10',
        ...speed(1),
        luns: [{ name: `${name} data`, sizeMB: 8 * GB * GB }],
      })),
    ],
    clusters: [
      {
        name: 'CLUSTER',
        os: '2022',
        quorumModel: 'NM',
        nodes,
        replicaBroker: 'BROKER',
        replicaServer: { lun: volumes[0] },
      },
    ],
    vms: names.map((name, i) => ({
      name,
      guest: 'windows-2022',
      app: i < controllers.length ? 'domain-controller' : APPS[i % APPS.length],
      ramMB: 8 * GB,
      vcpus: 2,
      diskMB: 80 * GB,
      luns: [volumes[i % volumes.length]],
      on: nodes[i % nodes.length],
      offlineAction: 'shutDown',
      ...(i % 7 === 0 && { replica: { to: standby[(i / 7) % standby.length], connected: true } }),
    })),
    servers: controllers.map((name) => ({ name, roles: ['directory', 'dns'], vm: name })),
    backupStores: [
      { name: 'NAS', site: 'Main' },
      { name: 'Cloud', protection: 'immutable', keep: 30, restoreMBs: 20, outside: true },
      { name: 'Tapes', protection: 'offline', keep: 7, outside: true },
    ],
    services: [
      ...servicesOf(names.slice(controllers.length)),
      { name: 'Directory', servers: controllers, role: 'directory', users: 150, client: 'none' },
    ],
  };
};

/** The four events whose cost may grow no faster than the company, as timed actions of its file. */
export const COMPANY_EVENTS = {
  'a failed host': { do: 'injectFault', fault: 'nodePowerLoss', host: 'HV2' },
  'a drain': { do: 'evacuateNode', host: 'HV2' },
  'a fire': { do: 'injectFault', fault: 'siteDestroyed', site: 'Main' },
  ransomware: { do: 'injectFault', fault: 'ransomwareAttack' },
};

export type CompanyEvent = keyof typeof COMPANY_EVENTS;

export const ordersFor = (event: CompanyEvent) => ({
  orders: [{ at: '10s', ...COMPANY_EVENTS[event] }],
});
