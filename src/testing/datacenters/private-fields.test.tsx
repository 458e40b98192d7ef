/** Every text and number of a setup is classified. A private one is saved and printed, and is in no neutral copy. */
import { act, fireEvent, screen } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { ConsoleReport } from '../../app/dialogs/report.tsx';
import { openMarkedConsole } from '../../console/datacenters/testing/marked-console.tsx';
import { neutralAgenda } from '../../learn/trainer/agenda-file.ts';
import {
  designWithoutMoney,
  hasEnteredMoney,
} from '../../simulation/domain/business-figures/entered-money.ts';
import { FIGURES } from '../../simulation/domain/business-figures/figures.ts';
import { AGENDA_FORMAT } from '../../simulation/domain/exercise/formats.ts';
import { isPrivate } from '../../simulation/domain/import/real-names.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { asEntered } from '../../simulation/domain/setup/entered.ts';
import { isPrivateText } from '../../simulation/domain/setup/private-texts.ts';
import { reproductionOf } from '../../simulation/protocol/saved.ts';
import { neutralSteps } from '../../simulation/replay/files/neutral/steps.ts';
import { savedFile } from '../../simulation/replay/files/to-saved-file.ts';
import { DURATION_PATTERN } from '../../simulation/scenario/schema/duration.ts';
import { name, portName } from '../../simulation/scenario/schema/fields.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { fieldsOf, fileWithMark, SETUP_FIELDS, valuesAt, type SetupField } from './marked-fields.ts';
import { checked } from './own-company.ts';
import { productDatacenter } from './product-datacenters.ts';
import { PRESETS } from '../../simulation/domain/targets/targets.ts';

const MARK = 'zqx';
const words = (text: string) => new Set(text.split(/\s+/));

/** The private texts that are no names of objects, by the last step of their path. Some need a mark in their format. */
const PRIVATE_TEXTS: Partial<Record<string, string>> = {
  ...Object.fromEntries(
    words(
      `antiAffinity author billedAs description excludedDisks family inSet item model name needsSets network notes option owner phone seed site text volume what`,
    )
      .values()
      .map((field) => [field, MARK]),
  ),
  share: String.raw`\\zqx\zqx`,
  subnet: '172.29.7.0/24',
  failoverAddress: '172.29.7.9',
  mac: 'AC-DE-48-00-00-07',
};

/** Numbers are no secret if they end in a technical unit, or are listed here. */
const UNITS = /(MB|MBs|GB|MBPerHour|Mbps|MHz|Ms|Seconds|Minutes?|Hours|Percent|Threshold|Weight)$/;
const PUBLIC_NUMBERS = words(
  `applied approvedLevel cacheDrives cluster controllers cores count diskNumber disks drives end formerServers gbits
  gigabytes iops keep keepBackups keepDays keepMonthly keepWeekly km liveMigrations logicalCpus maximumIops mbits minutes movedTo plannedFor poolDrives
  port ports processors quantity recoveryPoints reserveNodes routeHistoryLength servers sizedFor sockets start storageMigrations
  threadsPerCore threshold updateLevel users vcpus volumeNumber weight`,
);

const NAME_PATTERNS = new Set(fieldsOf(z.object({ name, portName })).map(({ pattern }) => pattern));

const withNumber = ({ path }: SetupField): unknown =>
  path.split('.').reduceRight<unknown>((inner, step) => ({ [step]: inner }), 37);

/** Returns the mark for a private field, null for a public one, and undefined if nobody has classified the field. */
const markOf = (field: SetupField): string | number | null | undefined => {
  const step = field.path.split('.').at(-1)!;
  if (field.type === 'text') {
    if (NAME_PATTERNS.has(field.pattern)) return MARK;
    const isPublic = field.pattern === DURATION_PATTERN || (field.pattern && !isPrivateText(step, '05:00'));
    return isPublic ? null : PRIVATE_TEXTS[step];
  }
  if (hasEnteredMoney(withNumber(field))) return field.nodes.at(-1)!.maximum! > 1_000 ? 76_543 : 43.21;
  const isFigure = field.path.startsWith('money.') && step in FIGURES;
  return isFigure || UNITS.test(step) || PUBLIC_NUMBERS.has(step) ? null : undefined;
};

const unclassifiedIn = (fields: SetupField[]) =>
  fields.filter((field) => markOf(field) === undefined).map(({ path }) => path);

const PRIVATE = SETUP_FIELDS.flatMap((field) => {
  const mark = markOf(field);
  return mark ? { field, path: field.path, mark } : [];
});

const savedText = (scenario: Scenario): string =>
  JSON.stringify(savedFile(scenario, reproductionOf({ commands: [] }, 0)));

describe('the fields of a setup', () => {
  it('given its schema, then every text and number is classified', () => {
    expect(unclassifiedIn(SETUP_FIELDS)).toEqual([]);
    expect(PRIVATE.length).toBeGreaterThan(150);
  });

  it('given a new text or amount, then it is found as unclassified', () => {
    const added = z.object({ stores: z.array(z.object({ vendorContact: z.string(), rent: z.number() })) });
    expect(unclassifiedIn(fieldsOf(added))).toEqual(['stores.vendorContact', 'stores.rent']);
  });

  it.each(PRIVATE)(
    'given a mark in $path, then it is saved and private, and in no neutral copy',
    ({ field, mark }) => {
      const file = fileWithMark(field, mark);
      const [scenario, text] = [checked(file), JSON.stringify(mark)];
      const saved = savedText(scenario);
      expect(valuesAt(JSON.parse(saved), ['datacenter', ...field.path.split('.')])).toContain(mark);

      // The same setup without the mark stands for a sample, in which Setup enters nothing else.
      const sample = JSON.parse(
        JSON.stringify(scenario).replaceAll(text, typeof mark === 'string' ? '""' : '0'),
      ) as Scenario;
      const entered = asEntered({ ...sample, realNames: false }, { ...scenario, realNames: false });
      expect(isPrivate(entered)).toBe(true);

      const agenda = {
        format: AGENDA_FORMAT,
        title: 'Monday',
        datacenter: toFile({ ...scenario, realNames: true }),
        items: [],
      };
      const copies = [neutralSteps(saved).text, JSON.stringify(neutralAgenda(agenda).file)];
      expect(copies.filter((copy) => copy.includes(text.replaceAll('"', '')) || copy.includes(MARK))).toEqual(
        [],
      );
    },
  );
});

const ownFile = () => {
  const sample = productDatacenter('two-node');
  return {
    ...toFile(sample),
    name: 'Kohl & Rübe',
    services: [{ name: 'Kommission', vms: [sample.vms[0].name], users: 70, costPerHour: 2_400 }],
    money: { currency: '€', costOfWorkingHour: 7_650 },
    backupStores: [{ name: 'Bandlager' }],
    targets: PRESETS.basic.targets,
    runbook: {
      steps: [
        { text: 'Call the landlord', owner: 'Kim Roe', failures: ['site'], minutes: 5, timing: 'last' },
      ],
      contacts: [{ name: 'Kim Roe', phone: '555 0111' }],
      notes: 'Meet at the gate.',
    },
  };
};

const nothing = () => {};

/** Prints the proposal and the continuity plan, and returns their text on the screen and in the print. */
const papersOf = async (file: object) => {
  const lab = await openMarkedConsole(file);
  await lab.advance(1);
  const calls = { goTo: nothing, onCompare: nothing, onClose: nothing };
  await act(async () => void lab.show(<ConsoleReport {...calls} files={lab.later} section="continuity" />));
  fireEvent.click(await screen.findByLabelText('Proposal'));
  await screen.findByRole('article', { name: 'Proposal' }, { timeout: 30_000 });
  await screen.findByText('The report is ready.');
  const pages = () => Array.from(document.querySelectorAll('.ui-printed'), (page) => page.textContent).join();
  const papers = { shown: pages(), printed: '' };
  vi.stubGlobal('print', () => {
    dispatchEvent(new Event('beforeprint'));
    papers.printed = pages();
  });
  fireEvent.click(screen.getByRole('button', { name: 'Print report' }));
  return papers;
};

afterEach(() => vi.unstubAllGlobals());

it('given a company, when its papers are printed, then they have all that the screen shows of its private fields', async () => {
  const file = ownFile();
  const { shown, printed } = await papersOf(file);
  expect(printed).toBe(shown);
  const onPaper = PRIVATE.filter(({ path }) =>
    valuesAt(file, path.split('.')).some((value) =>
      printed.includes((value as number).toLocaleString('en-US')),
    ),
  );
  const wanted = `name vms.name services.name backupStores.name
    runbook.steps.text runbook.steps.owner runbook.contacts.name runbook.contacts.phone runbook.notes`;
  expect(words(wanted).difference(new Set(onPaper.map(({ path }) => path)))).toEqual(new Set());
});

describe('a copy without the amounts', () => {
  const copy = () => toFile(designWithoutMoney(checked(ownFile())));

  it('when its papers are opened, then they show no other amount', async () => {
    const { shown } = await papersOf(copy());
    expect([shown.includes('€…'), shown.match(/.{0,30}[€$]…?\s?\d/g)]).toEqual([true, null]);
  });

  it('when its recipient changes a rate, then it still shows no amount, until one is entered', async () => {
    const lab = await openMarkedConsole(copy());
    await lab.link.send('configureMoney', { restoreDefaults: true, currency: '€', serverStopsPerYear: 2 });
    const currency = async () => lab.until(lab.link.ask('enteredMoney', {}));
    expect(await currency()).toMatchObject({ value: { figures: { currency: '€…' } } });
    await lab.link.send('configureMoney', { costOfWorkingHour: 5_000 });
    expect(await currency()).toMatchObject({ value: { figures: { currency: '€' } } });
  });

  it('given that no amount was entered, then it shows those of the original', () => {
    const original = { ...productDatacenter('two-node'), money: { salesPerDay: 0, currency: '€' } };
    expect(designWithoutMoney(original)).toEqual(original);
  });
});
