/** Replaces the private texts in a datacenter file or in the arguments of an action. */
import { shareServerOf, sharePath } from '../../../domain/clusters/witness-share.ts';
import { seriesOf } from '../../../domain/hosts/processors.ts';
import { isPrivateText } from '../../../domain/setup/private-texts.ts';
import type { Host } from '../../../domain/records/hardware.ts';
import type { NeutralNames } from './names.ts';
import { neutralSeed } from './seed.ts';
import { LOCAL_DISKS } from '../../../domain/storage/local-disks.ts';

/** The stem of a neutral name, by the field that holds the name, or by the parent of a `name` field. */
const STEMS: Partial<Record<string, string>> = {
  affinityRule: 'Rule',
  antiAffinity: 'Class',
  billedAs: 'Option',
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
  what: 'Test',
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
    model: (text) => (text === LOCAL_DISKS ? text : text && `Model ${model(text)}`),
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
    if (!isPrivateText(field, value)) return value;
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
