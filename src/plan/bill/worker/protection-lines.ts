/** The backup stores and spares that a setup buys, and the backup services that it pays each year. */
import { keepDaysOf, storesOf, type ScenarioStore } from '../../../simulation/domain/backup/stores.ts';
import type { Pricing } from '../../../simulation/domain/business-figures/design-price.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { type BillItem, item, type BillLine, subtractItems, billLineOf, workItem } from '../model/bill.ts';
import type { FigureName } from '../../../simulation/domain/business-figures/money.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { storeKindOf, ROTATED_DISKS, isStoreOf } from '../../../simulation/domain/backup/store-kinds.ts';
import { DEFAULT_RECOVERY_MINUTES } from '../../../simulation/domain/backup/equipment.ts';

/** Our estimates. A store holds twice the size of its machines, for their older points. */
const STORED_FACTOR = 2;
const DEVICES = {
  nas: { terabytes: 40, label: 'NAS' },
  immutableServer: { terabytes: 80, label: 'Immutable backup server' },
  removableDisk: { terabytes: 20, label: 'Removable disk' },
  tapeLibrary: { terabytes: 12, label: 'Tape library' },
};
const HOURS_TO_LEAVE_DOMAIN = 8;
const MONTHS = 12;

/** `terabytes`: the size of each machine's backup, by its name. */
export type ProtectionInput = Pricing & {
  terabytes: ReadonlyMap<string, number>;
  owned: Scenario | undefined;
};

type Priced = { item: BillItem; isYearly?: true };

const figured = (
  label: string,
  figure: FigureName,
  quantity: number,
  { money }: Pricing,
  times = 1,
): BillItem => ({
  ...item(label, times * money[figure], quantity),
  figure,
});

const itemsOf = (store: ScenarioStore, input: ProtectionInput): Priced[] => {
  const machines = store.machines ?? [...input.terabytes.keys()];
  const [size, kind] = [sumOf(machines, (name) => input.terabytes.get(name) ?? 0), storeKindOf(store)];
  const yearly = (label: string, figure: FigureName, quantity: number): Priced => ({
    item: figured(label, figure, quantity, input, MONTHS),
    isYearly: true,
  });
  const inHundredths = (terabytes: number) => Math.ceil(100 * terabytes) / 100;
  if (kind === 'cloud')
    return [yearly('Cloud storage, per TB', 'cloudStorage', inHundredths(STORED_FACTOR * size))];
  if (kind === 'provider')
    return [
      yearly('Recovery at a provider, per machine', 'providerMachine', machines.length),
      yearly('Recovery at a provider, per TB', 'providerStorage', inHundredths(size)),
    ];
  const offline = input.basis.priceYear === 2008 ? 'tapeLibrary' : 'removableDisk';
  const device = ({ offline, immutable: 'immutableServer', nas: 'nas' } as const)[kind];
  const { label, terabytes } = DEVICES[device];
  const sets = device === 'removableDisk' ? Math.min(ROTATED_DISKS, Math.ceil(keepDaysOf(store))) : 1;
  const count = sets * Math.max(1, Math.ceil((STORED_FACTOR * size) / terabytes));
  return [{ item: figured(`${label}, ${terabytes} TB`, device, count, input) }];
};

/** A shorter replacement time than today's needs a spare. Without anything owned, the spares are part of the equipment. */
export const sparesIn = ({ equipment = [] }: Scenario, today: Scenario): string[] => {
  const minutesOf = ({ recoveryMinutes = DEFAULT_RECOVERY_MINUTES }) => recoveryMinutes;
  return equipment
    .filter((it) => today.equipment?.some((was) => was.name === it.name && minutesOf(it) < minutesOf(was)))
    .map(({ name }) => name);
};

export const protectionLines = (setup: Scenario, today: Scenario, input: ProtectionInput): BillLine[] => {
  const all = storesOf(setup).flatMap((store) =>
    itemsOf(store, input).flatMap(({ item: it, isYearly }) =>
      isYearly || !isStoreOf(input.owned, store) ? { item: { ...it, parts: [store.name] }, isYearly } : [],
    ),
  );
  const [once, yearly] = [undefined, true].map((is) =>
    subtractItems(all.flatMap((it) => (it.isYearly === is ? it.item : []))),
  );
  const leaving = setup.hosts.filter(
    ({ name, inDomain }) =>
      inDomain === false && !input.owned?.hosts.some((it) => it.name === name && it.inDomain === false),
  );
  return [
    billLineOf('protection', [
      ...once,
      figured('Spare for equipment', 'spareEquipment', sparesIn(setup, today).length, input),
      workItem(leaving.length * HOURS_TO_LEAVE_DOMAIN, input.money, 'replication outside the domain'),
    ]),
    billLineOf('backups', yearly),
  ];
};
