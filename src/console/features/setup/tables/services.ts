/** The table of services, in the order in which they are recovered. */
import { isLeftOut, plainCurrency } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { formatCount, formatQuantity } from '../../../../lib/format/format.ts';
import { isForStaff } from '../../../../simulation/domain/services/people.ts';
import { moneyOf } from '../../../../simulation/domain/business-figures/figures.ts';
import { figureText, readAmount } from '../../../../simulation/domain/business-figures/typed-amount.ts';
import { nameKey } from '../../../../simulation/domain/names.ts';
import { CLIENT_LABELS, CURVE_LABELS } from '../../../../simulation/domain/services/setting-labels.ts';
import { SERVICE_LIMITS, type ScenarioService } from '../../../../simulation/domain/services/settings.ts';
import { isAssumed } from '../../../../simulation/domain/setup/assumed.ts';
import { needsText, parseNeeds } from '../../../../simulation/domain/setup/needs-text.ts';
import {
  assumedCostOf,
  newServiceRow,
  serviceRowsOf,
  setMembers,
  withServiceRows,
} from '../../../../simulation/domain/setup/service-rows.ts';
import { count, minutes, minutesText } from '../draft/amounts.ts';
import {
  checkField,
  completeLast,
  completions,
  labelField,
  marked,
  numberColumn,
  numberField,
} from '../draft/fields.ts';
import { nameColumn, removeNamed, takeName } from '../draft/names.ts';
import type { Column, CellRefusal, Table } from '../draft/table.ts';
import { confirm, type Workspace } from '../draft/workspace.ts';
import { DEPENDENCY_COLUMNS } from './dependencies.ts';
import { type OwnTargetName, OWN_TARGET_LABELS } from '../../../../simulation/domain/targets/own-targets.ts';

const machineNames = ({ scenario: { vms, guestClusters = [], equipment = [] } }: Workspace): string[] =>
  [...vms, ...guestClusters, ...equipment].map(({ name }) => name);

/** Offers the text in which each unknown word is the one machine whose name contains it. */
const repairOf = (text: string, workspace: Workspace): Pick<CellRefusal, 'repair'> => {
  const names = workspace.cached(machineNames);
  const meant = text.replaceAll(/(?<!\S)(?!(?:and|or)\b)[^\s,;()]+/gi, (word) => {
    const near = completions(names, word);
    return near.some((it) => nameKey(it) === nameKey(word)) || near.length === 0
      ? word
      : near.slice(0, 4).join(' or ');
  });
  return 'value' in parseNeeds(meant, workspace.scenario)
    ? { repair: { label: `Use ${meant}`, text: meant } }
    : {};
};

const needs: Column<ScenarioService> = {
  id: 'vms',
  title: 'Needs',
  hint: 'Machines, equipment and outside services. “and” means all of them, “or” any one.',
  kind: 'text',
  width: 190,
  headings: 'machines|vms|servers|runson|requires|braucht',
  fileFields: ['parts', 'guestClusters', 'servers'],
  explain: (service) =>
    needsText(service) === ''
      ? {
          reason: `${service.name} needs a machine.`,
          next: 'Enter one or several, such as ERP and SQL, or RDS1 or RDS2.',
        }
      : undefined,
  field: (service, workspace) =>
    marked(service, 'vms', {
      text: needsText(service),
      suggest: (typed) => completeLast(workspace.cached(machineNames), typed),
      write: (text) => {
        const read = parseNeeds(text, workspace.scenario);
        if (!('value' in read))
          return { reason: read.problem, next: read.next ?? '', ...repairOf(text, workspace) };
        // "or" says that any one machine is enough.
        setMembers(workspace.scenario, service, { ...read.value, split: false });
        return undefined;
      },
    }),
};

const people = numberColumn<ScenarioService>(
  'users',
  count(0, SERVICE_LIMITS.users),
  { title: 'People', width: 62, headings: 'users|staff|benutzer|personen' },
  (service, users, { scenario }) => {
    const staff = scenario.money?.employees;
    if (!staff || users <= staff || users === service.users || !isForStaff(service))
      return void (service.users = users);
    return {
      reason: `The company has only ${formatQuantity(staff, 'person', 'people')}.`,
      next: 'Count customers in the cost of an hour instead.',
      repair: { label: `Use ${formatCount(staff)}`, text: String(staff) },
    };
  },
);

const cost: Column<ScenarioService> = {
  id: 'costPerHour',
  title: 'Cost of an hour down',
  kind: 'number',
  width: 84,
  headings: 'cost|costperhour|hourlycost|kosten\\w*',
  field: (service, { scenario }) => {
    const { currency } = moneyOf(scenario.money ?? {});
    const sign = plainCurrency(currency);
    const amount = service.costPerHour ?? Math.round(assumedCostOf(scenario, service));
    return {
      text:
        service.costPerHour === undefined && isLeftOut(currency)
          ? currency
          : `${sign}${sign.length > 1 ? ' ' : ''}${figureText(amount, 'amount')}`,
      isAssumed: service.costPerHour === undefined,
      write: (text) => {
        if (text === '') {
          delete service.costPerHour;
          return undefined;
        }
        // No amount of money has three decimals.
        const plain = text.replace(/^(\D*[1-9]\d{0,2})\.(\d{3})(?=\D*$)/, '$1$2');
        const read = readAmount(plain, { unit: 'amount', min: 0, max: SERVICE_LIMITS.costPerHour }, currency);
        if (!('value' in read)) return { reason: read.problem, next: '' };
        service.costPerHour = read.value;
        confirm(service, 'costPerHour');
        return undefined;
      },
    };
  },
};

const TARGET = minutes(0, SERVICE_LIMITS.targetMinutes, 'h');

const target = (id: OwnTargetName, headings: string): Column<ScenarioService> => ({
  id,
  title: OWN_TARGET_LABELS[id],
  headings,
  hint: `Such as 15 min, 4 h or 2 days. Empty: ${id === 'disasterMinutes' ? 'as its other downtime' : 'as for the datacenter'}.`,
  kind: 'number',
  width: 80,
  amount: TARGET,
  field: (service) => {
    const { write } = numberField(undefined, TARGET, (value) => void (service[id] = value));
    return marked(service, id, {
      text: service[id] === undefined ? 'Default' : minutesText(service[id]),
      write: (text, style) => {
        if (!/^(default|any|all|)$/i.test(text)) return write!(text, style);
        delete service[id];
        return undefined;
      },
    });
  },
});

const RARE: Column<ScenarioService>[] = [
  { ...target('disasterMinutes', 'disaster(rto|downtime)|dr(rto|target)'), isRare: true },
  ...DEPENDENCY_COLUMNS,
  numberColumn<ScenarioService>('workLostPercent', count(0, 100), {
    title: 'Work stopped, %',
    width: 80,
    isRare: true,
  }),
  numberColumn<ScenarioService>('salesLostPercent', count(0, 100), {
    title: 'Sales stopped, %',
    width: 80,
    isRare: true,
  }),
  {
    id: 'curve',
    title: 'Use over the day',
    kind: 'choice',
    width: 180,
    isRare: true,
    field: (it) =>
      marked(
        it,
        'curve',
        labelField(it.curve, CURVE_LABELS, (curve) => void (it.curve = curve)),
      ),
  },
  {
    id: 'client',
    title: 'Connection',
    kind: 'choice',
    width: 190,
    isRare: true,
    field: (it) =>
      marked(
        it,
        'client',
        labelField(it.client, CLIENT_LABELS, (client) => void (it.client = client)),
      ),
  },
  {
    id: 'split',
    title: 'Each machine has its own users',
    kind: 'check',
    width: 110,
    isRare: true,
    field: (it) => checkField(it.split, (split) => void (it.split = split)),
  },
];

const COLUMNS = [
  nameColumn<ScenarioService>('service', {
    title: 'Service',
    width: 134,
    headings: 'name|(business)?process|prozess|dienst',
  }),
  needs,
  people,
  cost,
  target('downtimeMinutes', 'rto|(max|maximum|target)?downtime(target)?|target'),
  target('lostWorkMinutes', 'rpo|(max|maximum)?(lostwork|dataloss)'),
  ...RARE,
];

const listed = ({ scenario }: Workspace) => scenario.services!;

export const SERVICES: Table<ScenarioService> = {
  id: 'services',
  title: 'Services',
  addLabel: 'Add a service',
  maxRows: SERVICE_LIMITS.services,
  subject: 'service',
  fileLists: ['services'],
  open: ({ scenario }) => void Object.assign(scenario, withServiceRows(scenario, serviceRowsOf(scenario))),
  rows: ({ scenario }) => serviceRowsOf(scenario),
  nameOf: ({ name }) => name,
  columns: () => COLUMNS,
  add: (workspace, text) => {
    const services = listed(workspace);
    if (services.length >= SERVICE_LIMITS.services)
      return {
        reason: `A datacenter has at most ${SERVICE_LIMITS.services} services.`,
        next: 'Remove one first.',
      };
    const row = structuredClone(newServiceRow(workspace.scenario, takeName(workspace, 'service', text)));
    services.splice(services.findLastIndex(({ role }) => !role) + 1, 0, row);
    return { row };
  },
  remove: (workspace, rows) => {
    removeNamed(workspace, 'service', listed(workspace), rows);
    return undefined;
  },
  isProposed: (service) => isAssumed(service, 'name'),
  swap: (workspace, a, b) => {
    const services = listed(workspace);
    const [i, j] = [services.indexOf(a), services.indexOf(b)];
    [services[i], services[j]] = [b, a];
  },
};
