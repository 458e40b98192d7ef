/** Schema of the backup stores, the equipment and the tests. */
import { z } from 'zod';
import {
  DEFAULT_STORE,
  MAX_STORES,
  PROTECTION_LABELS,
  STORE_LIMITS,
  type StoreProtection,
} from '../../domain/backup/stores.ts';
import { DEFAULT_RECOVERY_MINUTES, EQUIPMENT_LIMITS, MAX_EQUIPMENT } from '../../domain/backup/equipment.ts';
import { MAX_TESTS, TEST_LIMITS } from '../../domain/backup/tests.ts';
import { WEEKDAYS } from '../../domain/business-figures/working-hours.ts';
import { RUNBOOK_FAILURES } from '../../domain/failures/runbook.ts';
import { LIMITS } from '../limits.ts';
import { TEXTS } from './action-fields.ts';
import { line, listSchema, measureSchema, name, oneOf, wholeSchema } from './fields.ts';

const { firstAt, everyHours, keepDays, restoreMBs } = DEFAULT_STORE;

const optional = <T extends z.ZodType>(schema: T, description: string) =>
  schema.optional().meta({ description });

const answer = (fact: string) =>
  optional(z.boolean().nullable(), `${fact}. It is only printed, for insurers`);

const store = z.strictObject({
  name,
  site: optional(name, 'The site in which it stands, or in which its offline media are kept'),
  outside: optional(
    z.boolean().nullable(),
    'It is in none of the sites; false puts it into a datacenter without sites. Without this or a site, and with null, its place is unknown',
  ),
  protection: optional(
    oneOf(Object.keys(PROTECTION_LABELS) as [StoreProtection, ...StoreProtection[]]),
    'Ransomware deletes all online points, the newest offline one, and no immutable one; default: online',
  ),
  machines: optional(listSchema(name, LIMITS.vms), 'Its virtual machines; default: all'),
  servers: optional(
    listSchema(name, LIMITS.servers),
    'Its physical servers; default: all if machines is left out, and otherwise none',
  ),
  firstAt: optional(TEXTS.timeOfDay({}), `The time of day of its first point; default: ${firstAt}`),
  weekday: optional(
    oneOf(WEEKDAYS).nullable(),
    'The day of its first point, for a weekly store; default: the day on which the datacenter starts',
  ),
  everyHours: optional(
    measureSchema(...STORE_LIMITS.everyHours, 'hours'),
    `Hours between points; default: ${everyHours}`,
  ),
  keepDays: optional(
    measureSchema(...STORE_LIMITS.keepDays, 'days'),
    `It keeps all points for these days; default: as long as ${keepDays} points take`,
  ),
  keepWeekly: optional(
    wholeSchema(...STORE_LIMITS.keepWeekly, 'weeks'),
    'It keeps the last point of so many weeks; default: 0',
  ),
  keepMonthly: optional(
    wholeSchema(...STORE_LIMITS.keepMonthly, 'months'),
    'It keeps the last point of so many months; default: 0',
  ),
  logs: optional(
    z
      .strictObject({
        everyMinutes: measureSchema(...STORE_LIMITS.logMinutes, 'minutes'),
        machines: listSchema(name, LIMITS.vms),
      })
      .nullable(),
    'Backups of database logs, which add points for these virtual machines. An offline store has none',
  ),
  runsMachines: optional(
    oneOf(['onHosts', 'atProvider']).nullable(),
    'It starts machines straight from their backups, on hosts of the datacenter or at a provider; default: no',
  ),
  encrypted: answer('Its backups are encrypted'),
  ownCredentials: answer('It has credentials of its own'),
  outsideDomain: answer('It is outside the domain'),
  restoreMBs: optional(
    measureSchema(...STORE_LIMITS.restoreMBs, 'MB/s'),
    `The rate of a restore, MB/s; default: ${restoreMBs}`,
  ),
  keep: optional(
    wholeSchema(...STORE_LIMITS.keep, 'points'),
    'In place of keepDays: how many points it keeps',
  ),
  lastTested: optional(
    TEXTS.date({}).nullable(),
    'From earlier versions: the date of a test without a result',
  ),
  assumed: optional(z.boolean(), 'From earlier versions: a store that was only assumed is ignored'),
});

export const backupStores = optional(
  listSchema(store, MAX_STORES),
  'Where scheduled backups are kept. Manual backups go to the first. Left out: unknown; empty: there are none',
);

export const equipment = optional(
  listSchema(
    z.strictObject({
      name,
      site: optional(name, 'The site in which it stands; default: the first'),
      outside: optional(z.boolean(), 'It is an outside service, which never fails'),
      recoveryMinutes: optional(
        measureSchema(...EQUIPMENT_LIMITS.recoveryMinutes, 'minutes'),
        `The time in which it returns after its own failure or a fire; default: ${DEFAULT_RECOVERY_MINUTES}`,
      ),
    }),
    MAX_EQUIPMENT,
  ),
  'Firewalls, lines and outside services. A service that needs one lists it among its servers',
);

export const tests = optional(
  listSchema(
    z.strictObject({
      date: TEXTS.date({}),
      what: line,
      minutes: optional(measureSchema(...TEST_LIMITS.minutes, 'minutes'), 'How long it took'),
      passed: optional(
        z.boolean(),
        'While the newest test of a store has failed, outcomes that use it are unknown',
      ),
      store: optional(name, 'The backup store from which it restored'),
      gigabytes: optional(
        measureSchema(...TEST_LIMITS.gigabytes, 'GB'),
        'What it restored. A passed restore with its size and time sets the rate of its store',
      ),
      failure: optional(oneOf(RUNBOOK_FAILURES), 'The failure that it rehearsed'),
      service: optional(name, 'The service whose downtime it measured'),
    }),
    MAX_TESTS,
  ),
  'Real tests of restores and recoveries',
);

export const inDomain = optional(
  z.boolean(),
  'False for a single host outside the domain, which an attack on the domain spares; default: true',
);

export const holdsData = optional(
  z.boolean(),
  'False for a machine that loses no work, and is reinstalled if no copy survives; default: true, whatever its app',
);
