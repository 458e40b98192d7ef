/**
 * Replaces the text in a datacenter file or in the arguments of an action. Text survives only in the fields listed
 * here, so a new field that is forgotten makes the result invalid instead of leaking a name.
 */
import { shareServerOf, sharePath } from '../../../domain/clusters/witness-share.ts';
import { seriesOf } from '../../../domain/hosts/processors.ts';
import { CLOCK_PATTERN } from '../../../domain/business-figures/working-hours.ts';
import type { Host } from '../../../domain/records/hardware.ts';
import type { NeutralNames } from './names.ts';
import { neutralSeed } from './seed.ts';

/** Fields whose text is a choice from a list, an amount or a time. */
const WITHOUT_NAMES = new Set(
  `adapter afterward app application assignedMB assumed days authentication replication replicaHealth workAtRisk workLost runningCopies screen uptime pingsLost automatic balancing balancingLevel client configurationVersion controller count
  criticalErrorAction currency curve curves diskType do downtime edition end fabric fact fault goal guest hostsOn install kind
  lastTested letter longest lostMemory macType media memoryStatus moveType mpio newLunKind node obtained offlineAction os outage parked path paths place
  plan power powerPlan priority profile protection purpose quorumModel raid readyWhen refused resiliency resiliencyLevel restartAction restarted
  result role roles failedTests functionalLevel spareVotes stage startAction startsAt state test times tip topic transfer transport type unavailable updates used
  failures timing lacks poolOs proAutomation session vendor version votes watts when checked notChecked notInFiles product`.split(
    /\s+/,
  ),
);

/** Fields that have a choice or an amount in some objects, and a name in others. */
const CHOICES: Partial<Record<string, RegExp>> = {
  replication: /^(synchronous|asynchronous|scheduled)$/,
  model: /^(NM|NDM|NFSM|DO|NCM)$/,
  source: /^(library|host)$/,
  cause: /^(kerberos|port)$/,
  nodes: /^[<>=]/,
  machines: /^([<>=]|(migrate|save)$)/,
  firstAt: CLOCK_PATTERN,
  from: CLOCK_PATTERN,
  to: CLOCK_PATTERN,
};

const ID =
  /^(array|cluster|fault|group|guestCluster|host|hostGroup|job|libraryItem|lun|network|resource|server|site|siteLink|store|vm):\d+$/;

/** The stem of a neutral name, by the field that holds the name, or by the parent of a `name` field. */
const STEMS: Partial<Record<string, string>> = {
  affinityRule: 'Rule',
  antiAffinity: 'Class',
  checkpoint: 'Checkpoint',
  contacts: 'Contact',
  disk: 'Disk',
  disks: 'Disk',
  fileServers: 'FS',
  inSet: 'Set',
  needsSets: 'Set',
  newLun: 'NEWLUN',
  phone: 'Phone',
  team: 'Team',
  text: 'Step',
};

/**
 * MAC addresses from VMM's pool or assigned by simulated hosts. They are preserved, because actions find an adapter by
 * them.
 */
const GIVEN_MAC = /^00-(1D-D8|15-5D-00)-/;

/** Returns a function that gives each different text the next number, from 1. */
const numbering = () => {
  const numbers = new Map<string, number>();
  return (text: string): number => numbers.get(text) ?? numbers.set(text, numbers.size + 1).size;
};

const LEFT_OUT = '(left out)';

const networkOf = (subnet: string): string => subnet.split('.', 3).join('.');

/** Returns the replacement for a text. `owner` is the object that contains it. */
type Replace = (text: string, owner: object) => string;

/** Returns the replacers for text that must keep its format, or that rules read. */
const formsWith = (names: NeutralNames): Partial<Record<string, Replace>> => {
  const [subnet, mac, model, family] = [numbering(), numbering(), numbering(), numbering()];
  const macOf = (n: number) => `02-00${n.toString(16).toUpperCase().padStart(8, '0').replace(/../g, '-$&')}`;
  return {
    description: () => '',
    notes: () => '',
    seed: neutralSeed,
    // Uses the addresses that RFC 2544 reserves for tests, which no company has.
    subnet: (text) => `198.${18 + (subnet(text) >> 8)}.${subnet(text) & 255}.0/24`,
    failoverAddress: (text) => {
      const n = subnet(`${networkOf(text)}.0/24`);
      return `198.${18 + (n >> 8)}.${n & 255}.${text.split('.')[3]}`;
    },
    mac: (text) => (GIVEN_MAC.test(text) ? text : macOf(mac(text))),
    model: (text) => text && `Model ${model(text)}`,
    // Preserves the series, which decides where a running virtual machine can move (see `domain/hosts/processors.ts`).
    family: (text, cpu) => `Family ${family(text)} ${seriesOf(cpu as Host['cpu']) ?? ''}`.trim(),
    share: (text) => {
      const server = shareServerOf(text);
      if (server === null) return names.of(text, 'FS');
      const folder = sharePath(text).slice(server.length + 3);
      return `\\\\${names.of(server, 'FS')}\\${names.of(folder, 'Share')}`;
    },
  };
};

/** Returns a function that copies a value with its text replaced. The same text always gets the same replacement. */
export const replacerWith = (names: NeutralNames): (<T extends object>(value: T) => T) => {
  const forms = formsWith(names);
  const text = (value: string, field: string, parentField: string, owner: object): string => {
    // No other text repeats a note, so the table of names does not list it.
    if (field === 'note') return '';
    if (WITHOUT_NAMES.has(field) || CHOICES[field]?.test(value) || ID.test(value)) return value;
    const formed = forms[field]?.(value, owner);
    if (formed === undefined) return names.of(value, STEMS[field === 'name' ? parentField : field] ?? 'Name');
    names.note(value, formed || LEFT_OUT);
    // The addresses of adapters and clusters begin like their subnet.
    if (field === 'subnet') names.note(networkOf(value), networkOf(formed));
    return formed;
  };
  const copy = (value: unknown, field: string, parentField: string, owner = {}): unknown => {
    if (typeof value === 'string') return text(value, field, parentField, owner);
    if (Array.isArray(value)) return value.map((one) => copy(one, field, parentField));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [
        // The keys of `perHour` are names of virtual machines.
        field === 'perHour' ? text(key, 'vm', field, value) : key,
        copy(inner, key, field, value),
      ]),
    );
  };
  return <T extends object>(value: T) => copy(value, '', '') as T;
};
