/** The sheets of RVTools that have a row for each device of a machine or of a host. */
import type { Field } from '../../tables/fields.ts';
import { form, type RowContext } from './form.ts';
import { TRUTH, healthVocabulary, volumesIn } from './values.ts';

/** Internal headings begin with the name of their sheet. */
const ofMachine = (sheet: string) =>
  ({
    name: { label: 'VM', headings: `vm|${sheet}vm(name)?`, verbatim: true },
    template: { label: 'Template', headings: `(${sheet})?template` },
    placeholder: { label: 'SRM Placeholder', headings: `(${sheet})?srmplaceholder` },
    host: { label: 'Host', headings: `(${sheet})?host`, last: true },
  }) as const;

/** A template or placeholder can have the name of a machine. */
const isTemplate = (
  { template, placeholder }: Record<'template' | 'placeholder', string | null>,
  at: RowContext,
) => at.meaning(template, TRUTH) || at.meaning(placeholder, TRUTH);

const vDisk = form({
  title: 'RVTools vDisk',
  platform: 'vmware',
  fits: ({ has }) =>
    has('vdiskvm(name)?', 'vdisk(disk)?path') || (has('vm', 'disk', '(disk)?path') && !has('memory(mi?b)?')),
  fields: {
    ...ofMachine('vdisk'),
    path: { label: 'Path', headings: ['(vdisk)?diskpath', '(vdisk)?path'], marksRecord: true },
  },
  read: (row, at) => {
    if (!isTemplate(row, at))
      at.facts.devices.push({ machine: row.name!, host: row.host, disksOn: volumesIn(row.path) });
  },
});

const vNetwork = form({
  title: 'RVTools vNetwork',
  platform: 'vmware',
  fits: ({ has }) => has('vnetworkvm(name)?', 'vnetworkswitch') || has('vm', 'network', 'switch'),
  fields: {
    ...ofMachine('vnetwork'),
    switch: { label: 'Switch', headings: '(vnetwork)?switch', marksRecord: true },
    connected: { label: 'Connected', headings: '(vnetwork)?connected' },
  },
  read: (row, at) => {
    if (row.switch !== null && !isTemplate(row, at) && at.meaning(row.connected, TRUTH) !== false)
      at.facts.devices.push({ machine: row.name!, host: row.host, switches: [row.switch] });
  },
});

const vCd = form({
  title: 'RVTools vCD',
  platform: 'vmware',
  // vUSB has the same headings, but no Starts Connected. Its rows name no ISO file, so it does no harm.
  fits: ({ has }) => has('vcdvm(name)?', 'vcddevicetype') || has('vm', 'devicetype', 'connected'),
  fields: {
    ...ofMachine('vcd'),
    device: { label: 'Device Type', headings: '(vcd)?devicetype' },
    connected: { label: 'Connected', headings: '(vcd)?connected', marksRecord: true },
  },
  read: (row, at) => {
    // "ISO [datastore] folder/file.iso"
    const isosOn = volumesIn(/\[.*/.exec(row.device ?? '')?.[0] ?? null);
    if (!isTemplate(row, at) && at.meaning(row.connected, TRUTH))
      at.facts.devices.push({ machine: row.name!, host: row.host, isosOn });
  },
});

const vNic = form({
  title: 'RVTools vNIC',
  platform: 'vmware',
  fits: ({ has }) => has('vnichost(name)?', 'vnicswitch') || has('host', 'networkdevice', 'switch'),
  fields: {
    name: { label: 'Host', headings: 'host|vnichost(name)?' },
    device: { label: 'Network Device', headings: '(vnic)?(network)?device', marksRecord: true },
    switch: { label: 'Switch', headings: '(vnic)?switch' },
    speed: { label: 'Speed', headings: '(vnic)?(link)?speed' },
  },
  read: (row, at) => {
    // An adapter without a link has no speed.
    const isDown = at.hasColumn('speed') && !/[1-9]/.test(row.speed?.normalize('NFKC') ?? '');
    if (row.switch !== null)
      at.facts.hostParts.push({ host: row.name!, switches: [{ name: row.switch, uplinks: isDown ? 0 : 1 }] });
  },
});

const PATH_STATES = healthVocabulary('a state of a path', [
  ['active(io)?|standby', 'working'],
  ['dead|disabled|off|lostcommunication', 'dead'],
  ['unknown', null],
]);

const PATH_KEYS = Array.from({ length: 8 }, (_, i) => `path${i + 1}state`);
const PATH_FIELDS: object = Object.fromEntries(
  PATH_KEYS.map((key): [string, Field] => [
    key,
    { label: 'Path state', headings: `(vmultipath)?${key}`, marksRecord: true },
  ]),
);

const vMultiPath = form({
  title: 'RVTools vMultiPath',
  platform: 'vmware',
  fits: ({ has }) => has('host|vmultipathhost(name)?', '(vmultipath)?path1state'),
  fields: {
    name: { label: 'Host', headings: 'host|vmultipathhost(name)?' },
    volume: { label: 'Datastore', headings: '(vmultipath)?datastore' },
    ...PATH_FIELDS,
  },
  read: (row, at) => {
    const cells: Record<string, unknown> = row;
    const states = PATH_KEYS.map((key) => at.meaning(cells[key] as string | null, PATH_STATES));
    const [working, dead] = ['working', 'dead'].map((state) => states.filter((it) => it === state).length);
    if (row.volume !== null && working + dead > 0)
      at.facts.hostParts.push({ host: row.name!, paths: [{ volume: row.volume, working, dead }] });
  },
});

export const RVTOOLS_DEVICES = [vDisk, vNetwork, vCd, vNic, vMultiPath];
