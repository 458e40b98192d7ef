/** The sheets of RVTools that have a row for each device of a machine or of a host. */
import type { TableField } from '../../../../lib/tables/fields.ts';
import { PATH_NUMBERS, RVTOOLS_SHEETS } from './columns.ts';
import { form, type RowContext } from './form.ts';
import { TRUTH, healthVocabulary, datastoreIn } from './values.ts';

/** RVTools' internal headings begin with the name of their sheet. */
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
  sheet: RVTOOLS_SHEETS.vDisk,
  platform: 'vmware',
  fits: ({ has, first }) =>
    has('vdiskvm(name)?', 'vdiskpath') ||
    (has('vm', 'path') && (has('disk') || first('path').endsWith('.vmdk')) && !has('memory(mi?b)?')),
  fields: {
    ...ofMachine('vdisk'),
    path: { label: 'Path', headings: '(vdisk)?path', marksRecord: true },
    raw: { label: 'Raw', headings: '(vdisk)?raw' },
  },
  read: (row, at) => {
    if (!isTemplate(row, at))
      at.facts.devices.push({
        machine: row.name!,
        host: row.host,
        disksOn: datastoreIn(row.path),
        isRaw: at.meaning(row.raw, TRUTH) === true,
      });
  },
});

const vNetwork = form({
  title: 'RVTools vNetwork',
  sheet: RVTOOLS_SHEETS.vNetwork,
  platform: 'vmware',
  fits: ({ has }) => has('vnetworkvm(name)?', 'vnetworkswitch') || has('vm', 'network', 'switch'),
  fields: {
    ...ofMachine('vnetwork'),
    network: { label: 'Network', headings: 'network|vnetworkname' },
    switch: { label: 'Switch', headings: '(vnetwork)?switch', marksRecord: true },
    connected: { label: 'Connected', headings: '(vnetwork)?connected' },
  },
  read: (row, at) => {
    if (row.switch === null || isTemplate(row, at) || at.meaning(row.connected, TRUTH) === false) return;
    const portGroups = row.network === null ? [] : [{ name: row.network, switch: row.switch }];
    at.facts.devices.push({ machine: row.name!, host: row.host, switches: [row.switch], portGroups });
  },
});

const vCd = form({
  title: 'RVTools vCD',
  sheet: RVTOOLS_SHEETS.vCD,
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
    const isosOn = datastoreIn(/\[.*/.exec(row.device ?? '')?.[0] ?? null);
    if (!isTemplate(row, at) && at.meaning(row.connected, TRUTH))
      at.facts.devices.push({ machine: row.name!, host: row.host, isosOn });
  },
});

const vNic = form({
  title: 'RVTools vNIC',
  sheet: RVTOOLS_SHEETS.vNIC,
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

/**
 * Lists the port groups of standard switches. A distributed switch has its port groups on every host that has the
 * switch.
 */
const vPort = form({
  title: 'RVTools vPort',
  sheet: RVTOOLS_SHEETS.vPort,
  platform: 'vmware',
  fits: ({ has }) => has('host|vporthost(name)?', '(vport)?portgroup', '(vport)?switch'),
  fields: {
    name: { label: 'Host', headings: 'host|vporthost(name)?' },
    group: { label: 'Port Group', headings: '(vport)?portgroup', verbatim: true, marksRecord: true },
    switch: { label: 'Switch', headings: '(vport)?switch' },
  },
  read: (row, at) => {
    if (row.group !== null && row.switch !== null)
      at.facts.hostParts.push({ host: row.name!, portGroups: [{ name: row.group, switch: row.switch }] });
  },
});

const PATH_STATES = healthVocabulary('a state of a path', [
  ['active(io)?|standby', 'working'],
  ['dead|disabled|off|lostcommunication', 'dead'],
  ['unknown', null],
]);

const PATH_FIELDS: object = Object.fromEntries(
  PATH_NUMBERS.flatMap((n): [string, TableField][] => [
    [`path${n}`, { label: 'Path', headings: `(vmultipath)?path${n}` }],
    [`path${n}state`, { label: 'Path state', headings: `(vmultipath)?path${n}state`, marksRecord: true }],
  ]),
);

/**
 * Returns the adapter number in `vmhba2`, as RVTools writes a path, or in `vmhba2:C0:T1:L7`. Numbers from 32 up are
 * ignored: ESX also gives them to software adapters, and an iSCSI one can use several network adapters.
 */
const adapterOf = (path: string | null): string | undefined =>
  /^vmhba([12]?\d|3[01])(:|$)/.exec(path ?? '')?.[1];

type Path = { adapter: string | undefined; state: 'working' | 'dead' };

/**
 * Counts working and dead adapters, or returns null if unknown. The sheet holds only eight paths, so a second adapter's
 * may be cut off.
 */
const adaptersOf = (paths: readonly Path[]) => {
  const byAdapter = Map.groupBy(paths, ({ adapter }) => adapter);
  if (byAdapter.has(undefined) || (byAdapter.size === 1 && paths.length === PATH_NUMBERS.length)) return null;
  const working = [...byAdapter.values()].filter((own) =>
    own.some(({ state }) => state === 'working'),
  ).length;
  return { working, dead: byAdapter.size - working };
};

const vMultiPath = form({
  title: 'RVTools vMultiPath',
  sheet: RVTOOLS_SHEETS.vMultiPath,
  platform: 'vmware',
  fits: ({ has }) => has('host|vmultipathhost(name)?', '(vmultipath)?path1state'),
  fields: {
    name: { label: 'Host', headings: 'host|vmultipathhost(name)?' },
    volume: { label: 'Datastore', headings: '(vmultipath)?datastore' },
    vendor: { label: 'Vendor', headings: '(vmultipath)?vendor' },
    model: { label: 'Model', headings: '(vmultipath)?model' },
    ...PATH_FIELDS,
  },
  read: (row, at) => {
    const cells: Record<string, unknown> = row;
    const paths = PATH_NUMBERS.flatMap((n) => {
      const state = at.meaning(cells[`path${n}state`] as string | null, PATH_STATES);
      return state ? { state, adapter: adapterOf(cells[`path${n}`] as string | null) } : [];
    });
    if (row.volume === null || paths.length === 0) return;
    const working = paths.filter(({ state }) => state === 'working').length;
    const counted = {
      volume: row.volume,
      working,
      dead: paths.length - working,
      adapters: adaptersOf(paths),
      ...(row.vendor && row.model && { array: `${row.vendor} ${row.model}` }),
    };
    at.facts.hostParts.push({ host: row.name!, paths: [counted] });
  },
});

export const RVTOOLS_DEVICES = [vDisk, vNetwork, vCd, vNic, vPort, vMultiPath];
