/** The actions on services, cost figures, targets and the number of customers. */
import { BACKUP_HOURS } from '../backup/stores.ts';
import { MAX_CUSTOMERS } from '../customers/customers.ts';
import { CURVE_KEYS } from '../load/curves.ts';
import { FIGURES, VM_AMOUNT, type FigureInfo } from '../business-figures/figures.ts';
import { CLIENT_LABELS, CURVE_LABELS } from '../services/setting-labels.ts';
import { SERVICE_LIMITS } from '../services/settings.ts';
import { TARGET_LABELS } from '../targets/stored-targets.ts';
import { MAX_TARGET_MINUTES } from '../targets/targets.ts';
import {
  allOptional,
  choice,
  flag,
  group,
  id,
  labeled,
  list,
  mapValues,
  number,
  text,
  time,
  whole,
  type Actions,
} from './field.ts';
import { OWN_TARGET_LABELS } from '../targets/own-targets.ts';
import { PROPOSAL_FIELDS } from '../targets/proposal.ts';

const MACHINES = [0, SERVICE_LIMITS.machines] as const;
const SERVICES = [0, SERVICE_LIMITS.services] as const;
const WAIT = [0, SERVICE_LIMITS.waitMs] as const;

const NEED = group({
  service: text('name'),
  holdsMs: time(WAIT, { description: 'How long the service is only Degraded without the other one' }),
  recoversMs: time(WAIT, {
    description: 'How long it stays Unavailable after an outage of a minute or more',
  }),
});

export const SERVICE_SETTINGS = {
  split: flag({ title: 'Each machine has its own users' }),
  role: choice(['directory', 'dns'], {
    optional: true,
    inForm: false,
    inFile: { description: 'The role that its servers must have running' },
  }),
  needs: list(NEED, SERVICES, { inForm: false, description: 'Services without which it is Unavailable' }),
  uses: list(text('name'), SERVICES, { inForm: false, description: 'Services without which it is Degraded' }),
  users: whole([0, SERVICE_LIMITS.users], { description: 'The highest number of a working day' }),
  curve: choice(CURVE_KEYS, { words: CURVE_LABELS, title: 'Use over the day' }),
  client: labeled(CLIENT_LABELS, { title: 'Users connect with' }),
  workLostPercent: whole([0, 100], { description: 'The part of their work that its users lose without it' }),
  salesLostPercent: whole([0, 100], { description: 'The part of all sales that stops without it' }),
};

const SERVICE_CHANGES = allOptional({
  vms: list(id('vm'), MACHINES, { title: 'Virtual machines' }),
  guestClusters: list(id('guestCluster'), MACHINES),
  servers: list(id('server'), MACHINES),
  ...SERVICE_SETTINGS,
});

const OWN_TARGETS = allOptional(
  mapValues(OWN_TARGET_LABELS, (label) =>
    number([0, SERVICE_LIMITS.targetMinutes], {
      unit: 'minutes',
      nullable: true,
      inForm: false,
      description: `${label}, in minutes; null removes this target`,
    }),
  ),
);

export const service = text('name', { description: 'The name of the service' });

const figure = ({ label, unit, min, max }: Omit<FigureInfo, 'group'>) => ({
  ...(unit === 'count' ? whole([min, max]) : number([min, max])),
  title: unit === 'percent' ? `${label} (%)` : label,
});

export const MONEY_FIGURES = {
  ...mapValues(FIGURES, figure),
  currency: text('currency', { title: 'Currency' }),
};

export const TARGETS = mapValues(TARGET_LABELS, (label) =>
  number([0, MAX_TARGET_MINUTES], {
    unit: 'minutes',
    nullable: true,
    title: `${label} (min)`,
    description: 'In minutes; null: accept the risk',
  }),
);

export const alreadyOwned = flag({ description: 'Only future spending counts' });
export const keepsPlatform = flag({ description: 'No option that leaves VMware is recommended' });
const keepsStorage = flag({ description: 'No option that replaces the owned shared storage is recommended' });

export const BUSINESS_ACTIONS = {
  addService: {
    on: null,
    path: 'services',
    summary: 'Add service: something that users get from virtual machines',
    tag: 'Services',
    fields: { name: text('name', { creates: 'service' }), ...SERVICE_CHANGES },
  },
  changeService: {
    on: null,
    path: 'services/change',
    summary: 'Change service: settings that are left out stay as they are',
    tag: 'Services',
    fields: {
      service,
      name: text('name', { optional: true, creates: 'service', title: 'New name' }),
      ...SERVICE_CHANGES,
      ...OWN_TARGETS,
    },
  },
  removeService: {
    on: null,
    path: 'services/remove',
    summary: 'Remove service: its virtual machines keep running',
    tag: 'Services',
    fields: { service },
  },
  configureMoney: {
    on: null,
    path: 'cost/figures',
    summary: 'Cost figures: employees, sales, prices and the currency, from which all amounts are calculated',
    tag: 'Cost',
    ifMatch: 'the cost figures',
    present: 'money',
    fields: allOptional({
      ...MONEY_FIGURES,
      backupHours: number(BACKUP_HOURS.limits, { inForm: false, description: BACKUP_HOURS.description }),
      restoreDefaults: flag({ description: 'First return all figures to their defaults' }),
      vm: id('vm', { title: 'Virtual machine' }),
      perHour: figure(VM_AMOUNT),
    }),
  },
  setTargets: {
    on: null,
    path: 'cost/targets',
    summary:
      'Targets: the downtime and lost work that a recommended option may have. A risk that never got a target is accepted',
    tag: 'Cost',
    fields: allOptional({ ...TARGETS, alreadyOwned, keepsStorage, keepsPlatform }),
  },
  setProposal: {
    on: null,
    path: 'cost/proposal',
    summary:
      'Proposal: unit prices, own lines of the bill, hosts that are too old, and the summary. Each given field is replaced',
    tag: 'Cost',
    fields: PROPOSAL_FIELDS,
  },
  changeCustomers: {
    on: null,
    path: 'customers',
    summary: 'Change the number of customers: the load on processors, arrays and ports grows with it',
    tag: 'Services',
    fields: {
      count: whole([0, MAX_CUSTOMERS], { title: 'Customers' }),
      plannedFor: whole([1, MAX_CUSTOMERS], {
        optional: true,
        title: 'Planned for',
        description: 'The number of customers with which the virtual machines have their stated load',
      }),
    },
  },
} as const satisfies Actions;

export type ServiceAction = 'addService' | 'changeService' | 'removeService';
