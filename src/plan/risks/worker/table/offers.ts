/** Prices the changes that protect a datacenter, and builds the setup that has each. */
import { formatCount, formatMB } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { coresOf } from '../../../../simulation/domain/business-figures/core-licenses.ts';
import { DRIVE_MB } from '../../../../simulation/domain/business-figures/designs.ts';
import { basisOf, FIGURES, moneyOf } from '../../../../simulation/domain/business-figures/figures.ts';
import type { FigureName } from '../../../../simulation/domain/business-figures/money.ts';
import { figureOriginOf } from '../../../../simulation/domain/business-figures/origins.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { carryingLoad } from '../../../../simulation/domain/setup/carry-load.ts';
import { counted } from '../../../../simulation/domain/text/listed.ts';
import { newestVersionOf } from '../../../../simulation/domain/versions/versions.ts';
import { parseScenario } from '../../../../simulation/scenario/parse.ts';
import { toFile } from '../../../../simulation/scenario/to-file.ts';
import type { PriceLine, Purchase } from '../../model/table/table.ts';
import { type ProtectionKind, PROTECTION_KINDS } from '../../../../simulation/domain/replay/changes.ts';
import {
  ROTATED_DISKS,
  PROTECTIONS,
  type Protection,
} from '../../../../simulation/what-if/changes/backups.ts';

export type Offer = Pick<Purchase, 'kind' | 'title' | 'price' | 'perYear' | 'lines' | 'setup'>;

/** Our estimates. A store holds twice the size of its machines, for their older points. */
const STORED_FACTOR = 2;
const TERABYTES = { removableDisk: 20, nas: 40, immutableServer: 80 };
const HOURS_TO_LEAVE_DOMAIN = 8;
const LICENSED_CORES = 16;
/** `terabytes`: the size of all machines. */
type Shop = {
  machines: number;
  terabytes: number;
  termYears: number;
  hasEarlyPrices: boolean;
  line: (figure: FigureName, count: number, text: string) => PriceLine;
};

const unitsOf = ({ terabytes }: Shop, device: keyof typeof TERABYTES): number =>
  Math.max(1, Math.ceil((STORED_FACTOR * terabytes) / TERABYTES[device]));

const roomLines = ({ line, hasEarlyPrices }: Shop, { room }: Protection): PriceLine[] => {
  const { host, memoryMB, diskMB } = room!;
  const memory = line(
    hasEarlyPrices ? 'memoryPerGB' : 'memoryToday',
    memoryMB / 1_024,
    `${formatMB(memoryMB)} of memory`,
  );
  const drives = 2 * Math.ceil(diskMB / DRIVE_MB);
  const packs = Math.max(1, coresOf(host) / LICENSED_CORES);
  const [disks, license] = hasEarlyPrices
    ? [line('localDisks', 1, 'Disks'), line('windowsDatacenter', host.cpu.sockets ?? 2, 'Datacenter license')]
    : [
        line('driveToday', drives, `${drives} mirrored drives`),
        line('datacenterToday', packs, 'Datacenter license'),
      ];
  return [...(memoryMB > 0 ? [memory] : []), disks, ...(host.edition === 'Datacenter' ? [] : [license])];
};

const devices =
  (device: keyof typeof TERABYTES, noun: string, plural?: string, each = 1) =>
  (shop: Shop): PriceLine[] => {
    const units = each * unitsOf(shop, device);
    return [shop.line(device, units, counted(units, noun, plural))];
  };

/** A setting has no lines. */
const LINES: Partial<Record<ProtectionKind, (shop: Shop, made: Protection) => PriceLine[]>> = {
  cloud: ({ terabytes, termYears, line }) => {
    const stored = STORED_FACTOR * terabytes;
    const text = `${formatCount(Math.ceil(1_000 * stored))} GB of cloud storage for ${counted(termYears, 'year')}`;
    return [line('cloudStorage', stored * 12 * termYears, text)];
  },
  provider: ({ machines, terabytes, termYears, line }) => {
    const [months, term] = [12 * termYears, counted(termYears, 'year')];
    return [
      line('providerMachine', machines * months, `${counted(machines, 'machine')} for ${term}`),
      line(
        'providerStorage',
        terabytes * months,
        `${formatCount(Math.ceil(1_000 * terabytes))} GB for ${term}`,
      ),
    ];
  },
  immutableServer: devices('immutableServer', 'immutable backup server'),
  rotatedDisks: devices('removableDisk', 'removable disk', undefined, ROTATED_DISKS),
  secondNas: devices('nas', 'NAS', 'NAS'),
  spares: ({ line }, { spares }) => [line('spareEquipment', spares!, counted(spares!, 'spare'))],
  replicas: roomLines,
  leaveDomain: ({ line }) => [
    line(
      'projectHour',
      HOURS_TO_LEAVE_DOMAIN,
      `${HOURS_TO_LEAVE_DOMAIN} hours of work, with certificates for the replication`,
    ),
  ],
};

/** The setup is only read when it is needed. Its `scenario` is null if it exceeds a limit, such as the number of stores. */
export type PricedProtection = Omit<Offer, 'setup'> & {
  kind: ProtectionKind;
  scenario: () => Scenario | null;
};

/** Returns the changes that apply to a setup, the cheapest first. */
export const protectionsFor = (setup: Scenario, terabytes: number): PricedProtection[] => {
  const os = newestVersionOf([...setup.clusters, ...setup.hosts]);
  const [money, basis] = [moneyOf(setup.money, os), basisOf(setup.money, os)];
  const line: Shop['line'] = (figure, count, text) => ({
    text,
    amount: Math.round(count * money[figure]),
    source: `${FIGURES[figure].label}. ${figureOriginOf(figure, money[figure], basis, money.exchangeRate)}`,
  });
  const { termYears } = money;
  const shop = {
    machines: setup.vms.length,
    terabytes,
    termYears,
    hasEarlyPrices: basis.priceYear === 2008,
    line,
  };
  return PROTECTION_KINDS.flatMap((kind) => {
    const draft = structuredClone(setup);
    const made = PROTECTIONS[kind](draft);
    if (!made) return [];
    const lines = LINES[kind]?.(shop, made) ?? [];
    const price = sumOf(lines, ({ amount }) => amount);
    const scenario = () => {
      // Setup enters it in the same way, so that the table after saving is the promised one.
      const read = parseScenario(toFile(carryingLoad(draft)));
      return read.ok ? read.scenario : null;
    };
    const perYear = kind === 'cloud' || kind === 'provider' ? price / termYears : null;
    return { kind, title: made.title, lines, price, perYear, scenario };
  }).sort((a, b) => a.price - b.price);
};
