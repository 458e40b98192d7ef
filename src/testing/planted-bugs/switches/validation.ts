/** Switches that disable the rules of cluster validation. */
import { OS_KEYS } from '../../../simulation/domain/versions/cluster-os.ts';
import type { Fault } from '../../../simulation/domain/faults.ts';
import type { ClusterLoad } from '../../../simulation/domain/clusters/reserve.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { ValidationReport, ValidationTestName } from '../../../simulation/domain/validation.ts';
import type { ValidationContext } from '../../../simulation/engine/manage/validation/context.ts';
import type { Checked, Lab } from './checks.ts';
import { always, off, type SwitchedOff } from './off.ts';

/** A replacement that reports Success for every test. */
const allTestsPass =
  (real: (...args: unknown[]) => unknown) =>
  (...args: unknown[]) => {
    const report = real(...args) as ValidationReport;
    return { ...report, tests: report.tests.map((test) => ({ ...test, result: 'Success' })) };
  };

export const VALIDATION_SWITCHES: readonly SwitchedOff[] = [
  off(
    'R-802',
    'nobody is missed by a validation',
    'a-validation-finds-a-lost-route',
    ['manage/validation/context.ts', 'bundled'],
    always([]),
  ),
  off(
    'R-803',
    'a validation finds every disk on every node',
    'only-idle-disks-are-tested',
    ['manage/validation/disks.ts', 'byHosts'],
    always([]),
  ),
  off(
    'BP-15',
    'machines that are off need no room',
    'stopped-machines-need-room',
    ['checks/memory-reserve.ts', 'clusterLoad'],
    (real) =>
      (...args) => ({ ...(real(...args) as ClusterLoad), stopped: [] }),
  ),
  off(
    'BP-06',
    'nobody compares updates',
    'updates-on-one-host',
    ['manage/validation/report.ts', 'validate'],
    allTestsPass,
  ),
];

const SETUPS = 'src/simulation/engine/manage/validation/setups.test.ts';
const REPORT = 'src/simulation/engine/manage/validation/report.test.ts';

type ValidationSetup = {
  change?: (scenario: Scenario) => void;
  fault?: Fault;
};

const reportOn = (lab: Lab, { change, fault }: ValidationSetup): ValidationReport => {
  const scenario = lab.datacenter({ nodes: 2, vmsPerNode: 2, install: 'Core' });
  change?.(scenario);
  const engine = lab.createEngine(scenario);
  if (fault) engine.order('injectFault', { fault });
  return lab.validate(engine.world, 'cluster:1')!;
};

/** Disables the test of a best practice. When enabled, it has one finding in a datacenter that violates the practice. */
const practice = (
  rule: string,
  test: ValidationTestName,
  look: readonly [file: string, name: string],
  given: ValidationSetup,
): Checked => ({
  ...off(rule, `nobody looks at: ${test}`, SETUPS, look, always({ says: '', findings: [], applies: true })),
  check: (lab) => reportOn(lab, given).tests.find(({ name }) => name === test)!.findings.length,
  sees: 1,
});

/** Disables a test's text, which says what the simulation cannot check, or describes something that always holds. */
const reportedDetail = (
  rule: string,
  test: ValidationTestName,
  name: 'checkResult' | 'notApplicable',
  sees: string,
): Checked => ({
  ...off(
    rule,
    `nobody says a word of: ${test}`,
    REPORT,
    ['manage/validation/context.ts', name],
    always({ says: '', findings: [], applies: true }),
  ),
  check: (lab) => reportOn(lab, {}).tests.find((one) => one.name === test)!.says,
  sees,
});

const [hosts, disks] = ['manage/validation/host-practices.ts', 'manage/validation/storage-practices.ts'];

export const VALIDATION_CHECKS: readonly Checked[] = [
  {
    ...off(
      'R-801',
      'a report is as good as its best test',
      REPORT,
      ['../domain/validation.ts', 'worstResultOf'],
      always('Success'),
    ),
    check: (lab) => reportOn(lab, { fault: { kind: 'duplicateIP', cluster: 'cluster:1' } }).result,
    sees: 'Failed',
  },
  {
    ...off(
      'R-1620',
      'advice holds for every version',
      SETUPS,
      ['../domain/validation/test-info.ts', 'versionsOf'],
      always(OS_KEYS),
    ),
    check: (lab) =>
      reportOn(lab, { change: (it) => void (it.clusters[0].os = '2025') }).tests.find(
        ({ name }) => name === 'Separate ports',
      )!.result,
    sees: 'Not applicable',
  },
  {
    ...off(
      'R-804',
      'nodes that are off are looked at',
      REPORT,
      ['manage/validation/context.ts', 'validationContextOf'],
      (real) => {
        return (...args) => {
          const site = real(...args) as ValidationContext;
          return { ...site, hosts: Object.values(site.world.hosts) };
        };
      },
    ),
    check: (lab) =>
      reportOn(lab, { fault: { kind: 'nodePowerLoss', host: 'host:2' } })
        .tests.find(({ name }) => name === 'Validate Required Services')!
        .findings.map(({ level }) => level),
    sees: ['Warning'],
  },
  practice('BP-01', 'Number of nodes', [hosts, 'nodeCount'], {
    change: ({ clusters, vms }) => {
      clusters[0].nodes.length = 1;
      for (const vm of vms) vm.on = 'NODE1';
    },
  }),
  practice('BP-02', 'Edition of Windows Server', [hosts, 'edition'], {
    change: (it) => void (it.hosts[0].edition = 'Standard'),
  }),
  practice('BP-03', 'Certified servers', [hosts, 'certifiedServers'], {
    change: (it) => void (it.hosts[0].logo = false),
  }),
  reportedDetail(
    'BP-04',
    'Management by one console',
    'checkResult',
    'This console manages CLUSTER1 and all of its virtual machines.',
  ),
  reportedDetail(
    'BP-05',
    'Baseline of performance',
    'notApplicable',
    'The simulation has no record of how these hosts were sized: to take a baseline, use File, Import, Physical servers.',
  ),
  practice('BP-07', 'Storage made for clusters', [disks, 'clusterStorage'], {
    change: ({ arrays }) => void (arrays[0].persistentReservations = false),
  }),
  practice('BP-08', 'Quorum configuration', ['manage/validation/quorum.ts', 'quorum'], {
    change: ({ clusters }) => void Object.assign(clusters[0], { quorumModel: 'NM', witness: null }),
  }),
  practice('BP-09', 'Server Core', [hosts, 'serverCore'], {}),
  practice('BP-10', 'A LUN for each virtual machine', [disks, 'ownLuns'], {
    change: ({ vms }) => void (vms[2].luns = vms[0].luns),
  }),
  practice('BP-11', 'Drive letters and mount points', [disks, 'driveLetters'], {
    change: ({ arrays }) => void (arrays[0].luns[1].letter = arrays[0].luns[2].letter = 'E'),
  }),
  practice('BP-12', 'Fixed virtual hard disks', [disks, 'fixedDisks'], {
    change: ({ vms }) => void (vms[0].disks = [{ type: 'dynamic' }]),
  }),
  practice('BP-13', 'Ports for virtual machines', [hosts, 'guestPorts'], {
    change: (it) => void it.hosts[0].nics.push({ name: 'VM 1', purpose: 'guest', network: null }),
  }),
  practice('BP-14', 'Separate ports', [hosts, 'separatePorts'], {}),
  practice('BP-15', 'Room for the loss of a node', [hosts, 'failoverCapacity'], {
    fault: { kind: 'hostMemoryPressure', host: 'host:2', megabytes: 25_000 },
  }),
  practice('BP-16', 'Same processors', [hosts, 'sameProcessors'], {
    fault: { kind: 'cpuMismatch', host: 'host:2' },
  }),
  {
    ...off(
      'BP-17',
      'nobody knows which machine is a domain controller',
      SETUPS,
      ['hardware/directory.ts', 'isController'],
      always(false),
    ),
    check: (lab) =>
      reportOn(lab, {
        change: (it) =>
          void (it.servers = [
            { name: 'DC1', roles: ['directory', 'dns'], vm: null, reachableAtMs: 0 },
            { name: 'DC2', roles: ['directory'], vm: 'VM01', reachableAtMs: 0 },
          ]),
      }).tests.find(({ name }) => name === 'Directory and DNS outside of the cluster')!.result,
    sees: 'Warning',
  },
  practice(
    'R-527',
    'Clusters of virtual machines',
    ['manage/validation/guest-clusters.ts', 'clustersOfGuests'],
    {
      change: (it) =>
        void (it.guestClusters = [
          {
            name: 'GUESTS',
            kind: 'file-server',
            quorumModel: 'NM',
            members: ['VM01', 'VM02'],
            active: 'VM01',
            lun: null,
            keepApart: false,
          },
        ]),
    },
  ),
  practice('BP-19', 'Latest updates', [hosts, 'latestUpdates'], {}),
  practice('BP-20', 'Integration components', ['manage/validation/machines.ts', 'integrationComponents'], {
    change: (it) => void (it.vms[0].integrationServices = false),
  }),
  practice('BP-21', 'File and printer sharing', [disks, 'fileSharing'], {
    change: (it) => void (it.clusters[0].os = '2008R2'),
    fault: { kind: 'fileSharingOff', network: 'network:1' },
  }),
  practice('BP-22', 'Support of applications', ['manage/validation/esx.ts', 'supportedApplications'], {
    change: (it) =>
      void it.hosts.push({
        ...it.hosts[0],
        name: 'ESX1',
        esx: { version: '3.5', virtualCenter: 'VC01', cluster: null, ha: false, credentials: true },
      }),
  }),
  practice('BP-18', 'Virtual networks on all nodes', [hosts, 'virtualNetworks'], {
    fault: { kind: 'virtualNetworkMissing', host: 'host:2' },
  }),
];
