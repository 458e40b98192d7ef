/** The findings that reading files can produce, with their texts. Findings with the same code are counted together. */
import { formatQuantity as some } from '../../../../lib/format/format.ts';
import type { InventoryFinding } from '../inventory.ts';

type FindingText = readonly [kind: InventoryFinding['kind'], text: (count: number) => string];

const machines = (count: number): string => some(count, 'machine');
const was = (count: number, one: string, many?: string): string =>
  `${some(count, one, many)} ${count === 1 ? 'was' : 'were'}`;
const countThatHas = (count: number, one: string): string =>
  `${some(count, one)} ${count === 1 ? 'has' : 'have'}`;

/** In display order: the findings that change the result most come first. */
const FINDINGS = {
  'missing-machines': [
    'contradiction',
    (n) =>
      `${some(n, 'running machine is', 'running machines are')} missing from the files, so the result is too optimistic.`,
  ],
  'machines-not-read': [
    'contradiction',
    (n) =>
      `${was(n, 'machine')} found only in a table that was not read. To import such machines, choose Machines for the rows of their table, which needs a column of memory.`,
  ],
  'missing-hosts': [
    'contradiction',
    (n) =>
      `${countThatHas(n, 'cluster')} more or fewer hosts in vCluster than in the other sheets. The listed hosts are used.`,
  ],
  'unknown-host': [
    'contradiction',
    (n) =>
      `${countThatHas(n, 'machine')} a host that is not in the list of hosts. Such a machine is placed like one without a host.`,
  ],
  'unlisted-host': [
    'contradiction',
    (n) =>
      `${was(n, 'host')} named by machines, but not found in the list of hosts. Such a host is added, and its size is an assumption.`,
  ],
  'duplicate-name': [
    'contradiction',
    (n) => `${was(n, 'name')} found on more than one machine. Each of these machines is counted.`,
  ],
  'duplicate-host': [
    'contradiction',
    (n) => `${was(n, 'host')} listed again in the same table. Each host is counted once.`,
  ],
  'values-differ': [
    'contradiction',
    (n) => `Two tables disagree about ${some(n, 'value')}. The value that was read first is used.`,
  ],
  'other-cluster': [
    'contradiction',
    (n) =>
      `${countThatHas(n, 'machine')} a cluster and a host that do not belong together. The cluster of the host is used.`,
  ],
  'host-as-machine': [
    'contradiction',
    (n) =>
      `${countThatHas(n, 'machine')} the name or type of a host. Such a row is counted as a machine. If it describes the host, remove it from the list.`,
  ],
  'host-down': ['contradiction', (n) => `${was(n, 'machine')} listed as running on a host that is down.`],
  'unknown-volume': [
    'contradiction',
    (n) =>
      `${was(n, 'volume')} named by machines, but not found in the list of volumes. Such a volume is added without a size.`,
  ],
  'volume-inaccessible': [
    'contradiction',
    (n) => `${was(n, 'machine')} listed as running on a volume that is not accessible.`,
  ],
  'row-unreadable': [
    'left-out',
    (n) =>
      `${was(n, 'row')} left out because of missing or shifted cells. Correct the file and import it again.`,
  ],
  'silent-node': [
    'left-out',
    (n) =>
      `${some(n, 'request')} of the collector got no answer from a node. Unless that node is down, run the collector again.`,
  ],
  'no-answer': [
    'left-out',
    (n) =>
      `${some(n, 'request')} of the collector failed, so its file is incomplete. Run the collector again.`,
  ],
  'table-not-read': ['left-out', (n) => `${was(n, 'table')} not recognized and not read.`],
  'stray-line': ['left-out', (n) => `${was(n, 'line')} not part of a table and not read.`],
  'group-unmatched': [
    'left-out',
    (n) =>
      `${was(n, 'clustered role')} left out because no virtual machine of the same name is listed on the owner node.`,
  ],
  'other-role': [
    'left-out',
    (n) => `${was(n, 'clustered role')} left out. Only virtual machines are imported.`,
  ],
  replica: [
    'left-out',
    (n) =>
      `${was(n, 'replica')} left out. A replica is turned off until a failover, and is imported only with its primary: add the files of that host. Test and extended replicas are not imported.`,
  ],
  'not-in-service': [
    'left-out',
    (n) => `${was(n, 'row')} left out, because the server is out of service or not yet delivered.`,
  ],
  template: ['left-out', (n) => `${was(n, 'template')} left out.`],
  agent: ['left-out', (n) => `${was(n, 'vCLS agent')} left out. vCenter replaces those by itself.`],
  'which-cluster': [
    'left-out',
    (n) =>
      `${was(n, 'row')} left out, because the files have several clusters and do not say which is meant. Put the name of the cluster into the name of the file.`,
  ],
  'fault-of-which': [
    'doubt',
    (n) => `${was(n, 'failed part')} left out, because the files do not say of which cluster.`,
  ],
  placeholder: ['left-out', (n) => `${was(n, 'SRM placeholder')} left out.`],
  rule: [
    'left-out',
    (n) =>
      `${was(n, 'cluster rule')} left out. Only affinity and anti-affinity rules between machines are imported.`,
  ],
  'other-row': ['left-out', (n) => `${was(n, 'row')} taken for a title, a note or totals, and left out.`],
  'same-file': ['left-out', (n) => `${was(n, 'file')} identical to another one and not read again.`],
  'device-unmatched': [
    'left-out',
    (n) =>
      `The disks, adapters or paths of ${some(n, 'computer')} were left out, because no machine or host has that name.`,
  ],
  'too-large': [
    'left-out',
    (n) =>
      `${was(n, 'RVTools sheet')} not read, because the workbook is too large. Export fewer clusters at a time.`,
  ],
  'other-resource': [
    'left-out',
    (n) => `${was(n, 'Proxmox resource')} left out. Only nodes and guests are imported.`,
  ],
  'not-needed': ['left-out', (n) => `${was(n, 'RVTools sheet')} not needed.`],
  'replica-critical': [
    'doubt',
    (n) =>
      `The replication of ${machines(n)} is Critical. A failover would lose all work since the last replication. Run Measure-VMReplication on the host, then resume or resynchronize.`,
  ],
  'replica-runs': [
    'doubt',
    (n) =>
      `${some(n, 'replica is', 'replicas are')} running after a failover, and counted like any other machine. Nothing is replicated until you reverse the replication.`,
  ],
  'replica-unreadable': [
    'doubt',
    (n) =>
      `${some(n, 'value')} about Hyper-V Replica could not be read. A replica may be counted as a machine, or a critical one overlooked.`,
  ],
  'cell-unreadable': ['doubt', (n) => `${some(n, 'cell')} could not be read. Such a cell counts as empty.`],
  'unit-guessed': [
    'doubt',
    (n) => `The unit of ${some(n, 'column')} was guessed from the size of the values.`,
  ],
  'odd-memory': [
    'doubt',
    (n) => `${countThatHas(n, 'machine')} less than 32 MB or at least 2 TB of memory. Check the unit.`,
  ],
  'no-memory': [
    'doubt',
    (n) => `No memory is given for ${machines(n)}. The totals count such a machine with 0 MB.`,
  ],
  'one-host-only': [
    'doubt',
    (n) =>
      `In ${some(n, 'cluster')}, all machines are on one node. Get-VM lists one host only; for all of them, run Get-VM -ComputerName (Get-ClusterNode).Name.`,
  ],
  'only-role': [
    'doubt',
    (n) =>
      `${was(n, 'machine')} found only as a clustered role, without memory or processors. Add the output of Get-VM for the owner node.`,
  ],
  'host-joined': [
    'doubt',
    (n) => `${was(n, 'host')} taken to be in the cluster, because no table lists the nodes.`,
  ],
  rounded: [
    'doubt',
    (n) =>
      `A spreadsheet has rounded the sizes in ${some(n, 'column')} to a few digits. For exact sizes, import the file as it was exported.`,
  ],
  cut: [
    'doubt',
    (n) => `The console has cut off ${some(n, 'value')}. For whole values, use Export-Csv or ConvertTo-Json.`,
  ],
  'cut-list': [
    'doubt',
    (n) =>
      `The console has cut off ${some(n, 'path or list', 'paths or lists')}. For whole values, use ConvertTo-Json.`,
  ],
  'cut-owners': [
    'doubt',
    (n) =>
      `The console has cut off the possible owners of ${machines(n)}. Set $FormatEnumerationLimit = -1, and list them again.`,
  ],
  unnamed: ['doubt', (n) => `${countThatHas(n, 'machine')} no name. Such a machine is called Unnamed.`],
  numbered: ['doubt', (n) => `The list has no column of names, so ${was(n, 'machine')} numbered.`],
  'host-table': [
    'doubt',
    (n) => `${was(n, 'table')} read as a list of hosts, because of the names or the hardware in it.`,
  ],
  'machine-table': [
    'doubt',
    (n) => `${was(n, 'table')} read as a list of machines, although the headings would also fit hosts.`,
  ],
  'unread-column': [
    'doubt',
    (n) =>
      `${some(n, 'fact is', 'facts are')} assumed, but may be in a column that was not read. If so, choose that column.`,
  ],
  'rival-column': [
    'doubt',
    (n) =>
      `${some(n, 'unread column')} could hold an amount that was read from another. Choose the right one. If two counts of processors multiply, choose one as Cores per processor.`,
  ],
  'spare-column': [
    'doubt',
    (n) =>
      `${was(n, 'column')} not read. If one holds a quantity, a further disk, or whether a server is in service, choose it in its table, or correct the file.`,
  ],
  quantity: [
    'doubt',
    (n) =>
      `${countThatHas(n, 'row')} a quantity other than 1. The sizes in such a row are read as those of each server.`,
  ],
  'unknown-stage': [
    'doubt',
    (n) =>
      `${countThatHas(n, 'row')} an unknown word for the life cycle. Such a server counts as in service. If it is not, remove its row.`,
  ],
  'listed-twice': [
    'doubt',
    (n) => `${was(n, 'machine')} found in more than one table. Each is counted once.`,
  ],
  'more-sheets': ['doubt', (n) => `${was(n, 'other table')} read as a list of machines too.`],
  'nearest-version': [
    'doubt',
    (n) =>
      `${countThatHas(n, 'node')} a version of Windows that is not simulated. The nearest version is used.`,
  ],
} as const satisfies Record<string, FindingText>;

export type ReadFindingCode = keyof typeof FINDINGS;

const LISTED = 100;

export class FindingCollector {
  readonly #found = new Map<ReadFindingCode, Pick<InventoryFinding, 'count' | 'details' | 'isOfHealth'>>();

  readonly #files = new Map<ReadFindingCode, Set<number | null>>();
  /** The file that is being read. */
  file: number | null = null;

  #trace(code: ReadFindingCode, file: number | null): void {
    this.#files.set(code, (this.#files.get(code) ?? new Set<number | null>()).add(file));
  }

  /** `count`: how many objects the `detail` line covers. */
  add(code: ReadFindingCode, detail: string, count = 1, file = this.file): void {
    // An unreadable cell puts its cluster in doubt only if it is about health; see `addUnknownWord`.
    if (code !== 'cell-unreadable') this.#trace(code, file);
    const found = this.#found.get(code) ?? { count: 0, details: [] };
    found.count += count;
    if (found.details.length < LISTED) found.details.push(detail);
    this.#found.set(code, found);
  }

  addUnknownWord(detail: string, { isOfHealth }: { isOfHealth?: boolean }): void {
    this.add('cell-unreadable', detail);
    if (!isOfHealth) return;
    this.#found.get('cell-unreadable')!.isOfHealth = true;
    this.#trace('cell-unreadable', this.file);
  }

  /** `ofFiles`: the clusters of each file, or null for a file that may concern any cluster. */
  list(ofFiles: readonly (string[] | null)[] = []): InventoryFinding[] {
    return (Object.keys(FINDINGS) as ReadFindingCode[]).flatMap((code) => {
      const [found, [kind, text]] = [this.#found.get(code), FINDINGS[code]];
      const own = Array.from(this.#files.get(code) ?? [null], (file) => ofFiles[file ?? -1]);
      const clusters = own.every(Boolean) && [...new Set(own.flatMap((it) => it!))];
      return found ? { code, kind, text: text(found.count), ...found, ...(clusters && { clusters }) } : [];
    });
  }
}
