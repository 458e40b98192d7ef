/** The arrangement of a design, for the picture on the decision paper. */
import { isNeverStarted } from '../../../../simulation/domain/machines/vm-status.ts';
import type { Entities } from '../../../../simulation/domain/records.ts';
import { isLocalDisks } from '../../../../simulation/domain/storage/local-disks.ts';
import { HOUR } from '../../../../simulation/domain/units.ts';
import { roundedTimeText } from '../../../../simulation/domain/targets/time-text.ts';
import type { RisksJob } from '../../../risks/model/analysis.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';

type Records = { [K in keyof Entities]: Entities[K][] };

/** One host, or several that share a box. With `isSpare`, its squares are replicas. */
export type DesignHostBox = { title: string; caption: string; squares: number; isSpare: boolean };

/** `storage` is null for local disks. */
export type SiteLayout = {
  title: string;
  network: string;
  boxes: DesignHostBox[];
  storage: string | null;
  hasDrives: boolean;
  directories: number;
  stores: string[];
};

export type DesignLayout = {
  places: SiteLayout[];
  hasOutsideWitness: boolean;
  hasOutsideDirectory: boolean;
  outsideStores: string[];
};

type Host = Entities['hosts'];

/** The number of boxes that fit across the paper. */
const MAX_BOXES = 4;

const boxOf = ({ vms }: Records, hosts: readonly Host[]): DesignHostBox => {
  const isHere = (host?: string) => hosts.some(({ id }) => id === host);
  const used = vms.filter((vm) => !isNeverStarted(vm));
  const machines = used.filter(({ lastHost }) => isHere(lastHost)).length;
  const copies = used.filter(({ replica }) => isHere(replica?.host)).length;
  const noun = hosts.every(({ cluster }) => cluster) ? 'node' : 'host';
  const spare = copies > 0 ? formatQuantity(copies, 'replica') : 'In reserve';
  return {
    title: hosts.length > 1 ? formatQuantity(hosts.length, noun) : hosts[0].name,
    caption: machines > 0 ? formatQuantity(machines, 'machine') : spare,
    squares: machines || copies,
    isSpare: machines === 0,
  };
};

const switchesOf = ({ nics }: Host): number =>
  new Set(nics.flatMap(({ purpose, network }) => (purpose === 'guest' && network) || [])).size;

const storeText = ({ everyHours }: Entities['stores']): string =>
  everyHours === 24 ? 'Daily backup' : `Backup every ${roundedTimeText(everyHours * HOUR)}`;

// The cast is needed because the API contract types the state of a saved datacenter only as an object.
const recordsOf = ({ saved }: RisksJob): Records => (saved.state as unknown as { records: Records }).records;

const siteName = ({ sites }: Records, site: Host['site']): string | undefined =>
  sites.find(({ id }) => id === site)?.name;

/** A design without sites stands where the first host of the `open` datacenter does. */
export const designLayoutOf = (design: RisksJob, open: RisksJob): DesignLayout => {
  const [records, today] = [recordsOf(design), recordsOf(open)];
  const all = records.hosts;
  const sites = [...Map.groupBy(all, ({ site }) => site)];
  const directories = records.servers.filter((it) => !it.vm && it.roles.includes('directory'));
  // With several sites, a domain controller without a site is outside them all, and survives the loss of any.
  const within = directories.filter(({ site }) => site !== null || sites.length === 1);
  const places = sites.map(([site, hosts]): SiteLayout => {
    const isHere = (it: Pick<Host, 'site'>) => (it.site ?? sites[0][0]) === site;
    const shared = records.arrays.filter((it) => isHere(it) && !isLocalDisks(it));
    const arrays = shared.filter(({ pool }) => !pool).length;
    const hasPool = arrays < shared.length;
    const groups = all.length <= MAX_BOXES ? hosts.map((host) => [host]) : [hosts];
    const named =
      arrays === 1 ? `Array ${shared.find(({ pool }) => !pool)!.name}` : formatQuantity(arrays, 'array');
    const storage = [hasPool && 'Mirrored drives', arrays > 0 && named];
    return {
      title: siteName(records, site) ?? siteName(today, today.hosts[0].site) ?? 'One site',
      network: formatQuantity(Math.max(1, Math.min(...hosts.map(switchesOf))), 'LAN switch', 'LAN switches'),
      boxes: groups.map((group) => boxOf(records, group)),
      storage: storage.filter(Boolean).join(', ') || null,
      hasDrives: hasPool || arrays === 0,
      directories: within.filter(isHere).length,
      stores: records.stores.filter((it) => it.outside === false && isHere(it)).map(storeText),
    };
  });
  const models = records.clusters.map(({ quorumModel }) => quorumModel);
  return {
    places,
    outsideStores: [...new Set(records.stores.filter(({ outside }) => outside).map(storeText))],
    hasOutsideDirectory: within.length < directories.length,
    hasOutsideWitness: models.includes('NFSM') || models.includes('NCM'),
  };
};
