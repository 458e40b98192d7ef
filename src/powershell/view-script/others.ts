/** Scripts for volumes and applications in guests, and the actions that have no script. */
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import { CLUSTERED_GUESTS, GUEST_CLUSTERS } from '../../simulation/domain/clusters/guest-clusters.ts';
import { volumePath } from '../../simulation/domain/storage/drive-letters.ts';
import { fillIn } from '../../simulation/domain/text/powershell.ts';
import { invented } from './invented-names.ts';
import { atPrompt, inPowerShell as quoted } from './quoting.ts';
import { nameOrId, type ScriptWriter } from './script.ts';

/** Runs on the node that owns the disk. `diskpart` finds a volume by its letter or by the folder where it is mounted. */
const changeDriveLetter: ScriptWriter<'changeDriveLetter'> = (context, { lun: id, letter }) => {
  const { tables } = context;
  const lun = tables.luns.get(id);
  if (!lun) return { none: 'This LUN no longer exists.' };
  if (lun.letter === null)
    return {
      none: `${lun.name} has no drive letter, so diskpart can find it only by its volume number, which is different on each host.`,
    };
  const host = lun.mountedOn ?? lun.reservedBy ?? lun.access.at(0)?.host ?? null;
  const change = letter === null ? `remove letter=${lun.letter}` : `assign letter=${letter}`;
  return [
    {
      shell: 'prompt',
      on: host === null ? null : nameOrId(tables.hosts, host),
      lines: [
        'diskpart',
        `select volume ${volumePath(lun, null).replace(':', '')}${invented(context, `the volume ${lun.name}`)}`,
        change,
        'exit',
      ],
    },
  ];
};

/** The guest cluster moves the application. A clustered mailbox server is moved with an Exchange cmdlet. */
const failOverApplication: ScriptWriter<'failOverApplication'> = ({ tables }, { guestCluster, to }) => {
  const cluster = tables.guestClusters.get(guestCluster);
  if (!cluster) return { none: 'This guest cluster no longer exists.' };
  const { name, kind } = cluster;
  const target = to === null ? null : nameOrId(tables.vms, to);
  if (kind === 'file-server' || kind === 'sql-server-fci') {
    const where = target === null ? '' : `:${atPrompt(target)}`;
    const line = `cluster /cluster:${atPrompt(name)} group ${atPrompt(name)} /moveto${where}`;
    return [{ shell: 'prompt', on: null, lines: [line] }];
  }
  if (target === null) return { none: 'The Exchange cmdlet needs a target. For a script, choose a node.' };
  const what = `-Identity ${quoted(name)} -TargetMachine ${quoted(target)} -MoveComment 'Planned move'`;
  return [{ shell: 'exchange', on: null, lines: [`Move-ClusteredMailboxServer ${what}`] }];
};

/** Only the cluster itself has a command: the application is installed by its own setup program. */
const createGuestCluster: ScriptWriter<'createGuestCluster'> = ({ tables }, { name, kind, members }) => {
  const nodes = members.map((vm) => nameOrId(tables.vms, vm));
  const { sharedStorage, app } = GUEST_CLUSTERS[kind];
  const setup =
    app === 'file-server'
      ? 'add the file server in Failover Cluster Management'
      : 'run the setup program of the application on each node';
  const none = `A guest cluster is set up inside its guests, and the prompt does not simulate that. ${sharedStorage ? 'Connect the shared disk with the iSCSI initiator of each guest, create' : 'Create'} the cluster, then ${setup}.`;
  const guest = tables.vms.get(members[0])?.guest;
  if (guest === undefined || (CLUSTERED_GUESTS[guest] ?? 'unsupported') === 'unsupported') return { none };
  // Windows Server 2008 has no cmdlet for this.
  if (['windows-2008-full', 'windows-2008-core'].includes(guest)) return { none };
  const lines = [
    fillIn('$Name', `Name of the cluster. Clients use ${name} for the application`),
    `New-Cluster -Name $Name -Node ${nodes.map(quoted).join(', ')}`,
  ];
  return { none, byHand: [{ shell: 'failoverClusters', on: nodes[0], lines }] };
};

/** Until it is formatted, a disk has only a number, which differs from host to host. */
export const NEW_DISK =
  'Use the management software of the array vendor. Windows knows a new disk only by its number, so format it in Disk Management.';

const ONLY_HERE = 'These services exist only in Failover Lab.';

const ORGANIZATIONAL_UNIT = fillIn('$Path', 'Distinguished name of the organizational unit');

/** `CC;computer` is the permission Create Computer objects. An explicit denial outweighs what a group grants. */
const setComputerPermission: ScriptWriter<'setComputerPermission'> = (_, { account, allowed }) => {
  const who = account === 'clusters' ? 'the cluster, as DOMAIN\\NAME$' : 'the administrator, as DOMAIN\\NAME';
  const lines = [
    ORGANIZATIONAL_UNIT,
    fillIn('$Account', `Account of ${who}`),
    `dsacls $Path ${allowed ? '/G' : '/D'} ($Account + ':CC;computer')`,
  ];
  return {
    none: `A domain administrator sets this for each account, and the prompt does not simulate that.${allowed ? ' Remove any entry that denies the permission first.' : ''}`,
    byHand: [{ shell: 'powerShell', on: null, lines }],
  };
};

const prestageComputer: ScriptWriter<'prestageComputer'> = (_, { name }) => ({
  none: 'A domain administrator creates the object, then gives the administrator or the cluster Full Control of it in Active Directory Users and Computers.',
  byHand: [
    {
      shell: 'powerShell',
      on: null,
      lines: [ORGANIZATIONAL_UNIT, `New-ADComputer -Name ${quoted(name)} -Path $Path -Enabled $false`],
    },
  ],
});

export const OTHER_SCRIPTS = {
  setComputerPermission,
  prestageComputer,
  changeDriveLetter,
  createGuestCluster,
  failOverApplication,
} satisfies { [N in CommandName]?: ScriptWriter<N> };

/** Actions without a script, and the reason. */
export const NO_SCRIPTS = {
  startHost:
    'A host that is off cannot run commands. Turn it on with its power button or its remote management card.',
  addHostAdapter:
    'No command can add a physical adapter to a host. Install the adapter, and connect its cable to the switch of the network.',
  addService: ONLY_HERE,
  changeService: ONLY_HERE,
  removeService: ONLY_HERE,
  writeNote: 'The note exists only in Failover Lab.',
  saveNote: 'The note exists only in Failover Lab.',
  changeCustomers: 'The number of customers exists only in Failover Lab.',
  configureMoney: 'These figures exist only in Failover Lab.',
  setTargets: 'Targets exist only in Failover Lab.',
  setProposal: 'The proposal exists only in Failover Lab.',
  setRunbook: 'The runbook exists only in Failover Lab.',
  createLun: NEW_DISK,
  addDrive: 'No command is needed. Storage Spaces Direct adds a new drive to its pool automatically.',
  rebalanceLuns: 'Windows has no command for this. Use the management software of the array vendor.',
  updateFirmware: 'Windows has no command for this. Use the management software of the array vendor.',
  configureReplication: 'Windows has no command for this. Use the management software of the array vendor.',
  resyncReplication: 'Windows has no command for this. Use the management software of the array vendor.',
  backUpVm:
    'VMM has no command for this. Use a backup program that calls the Hyper-V VSS writer on the host.',
  restoreVm: 'VMM has no command for this. Use the backup program that made the backup.',
  addBackupStore: 'VMM has no command for this. Backup stores are set up in the backup program.',
  changeBackupStore: 'VMM has no command for this. Backup stores are set up in the backup program.',
  removeBackupStore: 'VMM has no command for this. Backup stores are set up in the backup program.',
  restoreMachines: 'VMM has no command for this. Use the backup program that made the backups.',
  replaceHardware: 'No command replaces hardware. It is ordered, delivered and installed by hand.',
  containAttack:
    'No command contains an attack. Networks are isolated, and the hosts are reinstalled by hand.',
  recoverDirectory:
    'No single command recovers a directory. Follow the guide Active Directory Forest Recovery of Microsoft.',
  installAnew:
    'No single command does this. Windows and the application are installed and configured by hand.',
  addSite:
    'No command builds a site. The hardware is installed by hand, and the software of the array vendor starts the replication. From Windows Server 2016, New-ClusterFaultDomain names the site, which the prompt does not simulate. Configure cluster quorum and Add node have scripts of their own.',
  failOverSite:
    'Windows has no command for this. The replication software of the array vendor makes the copies writable; Force quorum and Bring online have scripts of their own.',
  updateSiteAddresses:
    'The address is changed inside each guest, which then registers it with ipconfig /registerdns.',
  injectFault: 'Faults exist only in this simulation.',
  healFault: 'Real hardware has to be repaired by hand.',
  healEverything: 'Real hardware has to be repaired by hand.',
} as const satisfies { [N in CommandName]?: string };
