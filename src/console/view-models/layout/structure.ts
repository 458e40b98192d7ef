/**
 * The input of the layout: what a picture has to make room for. It holds nothing that a fault or the passing of time can
 * change, which is why a picture keeps its layout throughout an incident. Only a disaster can: it brings the assumed
 * backup stores into view, and moves a destroyed site behind the others.
 */
import type { ArrayId, HostId, NetworkId, SiteId } from '../../../simulation/domain/ids.ts';
import type { RowId } from './store-rows.ts';

/** The hosts of one cluster in one site, or hosts that are in no cluster. They share a quiet line. */
export type HostGroup = {
  hosts: HostId[];
  /** The labels on the quiet line. Each is null if the group has none, or if another group of its cluster shows it. */
  title: string | null;
  networks: number | null;
  witness: string | null;
  /** The group belongs to a cluster that has nodes in several sites. */
  isStretched: boolean;
  /** A storage pool inside the hosts. `copies` is the number of lines that the copies of a volume need. */
  pool: { id: ArrayId; copies: number; hasDrives: boolean } | null;
  /** The name of a frame around the hosts, such as a room of a story. */
  room?: string;
  /** The number of spare lanes below the quiet line. */
  spareLanes: number;
};

/** A site, or the whole datacenter if it has no sites. */
export type Zone = {
  site: { id: SiteId; name: string; isDestroyed?: true } | null;
  groups: HostGroup[];
  arrays: ArrayId[];
  stores?: RowId[];
};

export type Structure = {
  zones: Zone[];
  /** The backup stores and outside services that stand in none of the zones. */
  outside?: RowId[];
  /** The number of services; null if the picture has no row for them. */
  services: number | null;
  /** The switches through which users reach the virtual machines. */
  switches: { id: NetworkId; name: string }[];
  /** The virtual machines of a host: normally, and after the loss of one other host or site. */
  machines: { typical: number; max: number };
  /** The width of the longest name of a host, and of a virtual machine. */
  widest: { host: number; machine: number; service?: number };
  /** With `ifRoom`, the disks are drawn only if no virtual machine loses its name for them. */
  disks: { count: number; shown: boolean | 'ifRoom' };
  /** Nothing is clicked or reported there, so the drives of a pool and the quiet line may give way. */
  mayLoseLine?: boolean;
  /** The first spare lane is left out even where there is room, and its labels stand on the quiet line. */
  lacksSpareLane?: boolean;
};

/** The lengths in which pictures differ, in pixels at a smallest font of 12 px. */
export type Measures = {
  /** The space left and right of the picture, the gap between hosts, and that between sites. */
  margin: number;
  street: number;
  between: number;
  /** The space between a frame and its hosts, and between a host and its virtual machines. */
  wall: number;
  padding: number;
  head: number;
  minHost: number;
  /** The width that a host needs besides the name of a virtual machine; null if it may be narrower than the name. */
  besideName: number | null;
  /** The height of a virtual machine with one line of text and with two, including the gap below it. */
  row: number;
  tallRow: number;
  /** The side of a virtual machine without a name, including its gap. */
  square: { min: number; max: number };
  /** The height that a host keeps free below its squares, for a restart or a note. */
  spare: number;
  /** Healthy virtual machines have their names wherever these fit. */
  hasNames: boolean;
  /** The gap between groups that stand side by side, if it has to hold more than a street. */
  groupGap?: number;
  /** The picture cannot scroll, so squares shrink, and a host may only count its virtual machines. */
  isFixed?: boolean;
};

/** The size of a pointer target (WCAG 2.2), and thus the height of a lane with labels. */
export const TARGET = 24;

/** The width of the place where a pile of waiting work lies, and of one that has given way to the text beside it. */
export const BAY = 26;
export const NARROW_BAY = 14;

/** Smaller squares cannot be told apart. */
export const MIN_SQUARE = 10;

/** The least height of a row with two lines of text, including the gap below it. */
export const TWO_LINES = 32;

/** The measures of a picture in which every object can be clicked. */
export const FULL: Measures = {
  margin: 20,
  street: 14,
  between: 88,
  wall: 8,
  padding: 6,
  head: 27,
  minHost: 100,
  besideName: BAY + 22,
  row: 26,
  tallRow: 40,
  square: { min: TARGET, max: TARGET },
  spare: 33,
  hasNames: true,
};

/** The measures of a picture whose virtual machines are only looked at. */
export const SMALL: Measures = {
  margin: 2,
  street: 6,
  between: 88,
  wall: 6,
  padding: 4,
  head: TARGET,
  minHost: 36,
  besideName: null,
  row: 18,
  tallRow: 33,
  square: { min: 10, max: 16 },
  spare: 20,
  hasNames: true,
};
