/** A company as Setup leaves it: a wholesaler with a shift from 05:00, whose names appear in no sample and no default. */
import { NO_MACHINES } from '../../simulation/domain/new-datacenter/values.ts';
import { toDesign } from '../../simulation/domain/new-datacenter/designs.ts';
import { newDatacenterFileOf } from '../../simulation/domain/new-datacenter/file.ts';
import { INITIAL_ANSWERS, withAnswer } from '../../simulation/domain/new-datacenter/sizing.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { Assumable } from '../../simulation/domain/setup/assumed.ts';
import { withCompany } from '../../simulation/domain/setup/company.ts';
import { asEntered } from '../../simulation/domain/setup/entered.ts';
import { parseNeeds } from '../../simulation/domain/setup/needs-text.ts';
import { newServiceRow, withServiceRows } from '../../simulation/domain/setup/service-rows.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';

const NAMES = {
  'Site A': 'Kellerraum',
  'Site B': 'Hochregal',
  HVCLUSTER01: 'Verbund',
  HVNODE01: 'Anton',
  HVNODE02: 'Berta',
  HVNODE03: 'Caesar',
  HVREPLICA01: 'Veteran',
  FLASH01: 'Tresor',
  'VM-DC01': 'Pforte1',
  'VM-DC02': 'Pforte2',
  'VM-FS01': 'Ablage',
  'VM-SQL01': 'Kartei',
  'VM-APP01': 'Kontor',
  'VM-APP02': 'Scanner',
  'VM-APP03': 'Fernruf',
  'VM-TS01': 'Pult1',
  'VM-TS02': 'Pult2',
};

const SERVICES = [
  { name: 'Kommission', needs: 'Scanner and Kontor and Kartei', users: 70, costPerHour: 2_400 },
  { name: 'Erfassung', needs: 'Pult1 or Pult2 and Kontor and Kartei', users: 35, costPerHour: 1_200 },
  { name: 'Telefonie', needs: 'Fernruf', users: 150 },
  { name: 'Akten', needs: 'Ablage', users: 120 },
];

export const checked = (file: object): Scenario => {
  const read = parseScenario(file);
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};

/** The proposal of New datacenter, and the same with the company's names, people and hours. */
export const ownHardware = (design: Parameters<typeof toDesign>[0] = 'replica') => {
  const machines = {
    ...NO_MACHINES,
    'domain-controller': 2,
    'file-server': 1,
    'sql-server': 1,
    'line-of-business': 3,
    'terminal-server': 2,
  };
  const answers = withAnswer(INITIAL_ANSWERS, { os: '2022', machines });
  const file = newDatacenterFileOf(withAnswer(answers, toDesign(design, answers.values)).values);
  const text = Object.entries(NAMES).reduce(
    (it, [ours, own]) => it.replaceAll(ours, own),
    JSON.stringify(file),
  );
  const named = withCompany(checked(JSON.parse(text) as object), {
    name: 'Kohl & Rübe',
    people: 180,
    currency: '€',
    workingHours: { from: '05:00', to: '22:00', days: ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'] },
  });
  return { proposal: checked(file), named };
};

/** Returns the row with entered values, which are no longer assumed even if they equal ours. */
export const typedOver = <Row extends Assumable>(row: Row, change: Partial<Row>): Row => {
  const { assumed = [], ...values } = { ...row, ...change };
  const still = assumed.filter((field) => !Object.hasOwn(change, field));
  return { ...values, ...(still.length > 0 && { assumed: still }) } as Row;
};

export const ownCompany = (design?: Parameters<typeof toDesign>[0]): Scenario => {
  const { proposal, named } = ownHardware(design);
  const rows = SERVICES.map(({ name, needs, ...values }) => {
    const read = parseNeeds(needs, named);
    if ('problem' in read) throw new Error(read.problem);
    return typedOver(newServiceRow(named, name), { ...read.value, ...values });
  });
  return checked(toFile(asEntered(proposal, withServiceRows(named, rows))));
};
