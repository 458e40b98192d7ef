/** The company that a user describes in Setup: its services, its hours, its people, and what it owns. */
import { renamedDesign } from '../../simulation/replay/files/neutral/renamed-design.ts';
import { describe, expect, it } from 'vitest';
import {
  hasEnteredMoney,
  withoutEnteredMoney,
} from '../../simulation/domain/business-figures/entered-money.ts';
import { CURVE_KEYS } from '../../simulation/domain/load/curves.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { companyOf, withCompany } from '../../simulation/domain/setup/company.ts';
import { asEntered } from '../../simulation/domain/setup/entered.ts';
import { assumedCostOf, serviceRowsOf, withServiceRows } from '../../simulation/domain/setup/service-rows.ts';
import { HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { standInsIn } from '../../simulation/engine/answers/recovery/stand-ins.ts';
import { targetsIn } from '../../simulation/engine/business/figures/targets.ts';
import { createEngine, reopenEngine } from '../../simulation/engine/engine.ts';
import { storedForm } from '../../simulation/engine/stored/form.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { accepted, vmNamed } from '../../simulation/engine/testing/run.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { sampleSize } from '../sample-size.ts';
import { checked, ownCompany, ownHardware } from './own-company.ts';
import { productDatacenter } from './product-datacenters.ts';

const COMPANY = ownCompany('array');
const TUESDAY = '2025-03-04';

const without = (names: readonly string[], time = `${TUESDAY}T10:00:00`, scenario = COMPANY) => {
  const engine = createEngine({ ...scenario, startsAt: time });
  engine.runUntil(MINUTE);
  for (const name of names) accepted(engine, 'turnOffVm', { vm: vmNamed(engine, name) });
  engine.runUntil(2 * MINUTE);
  return engine;
};

const unavailableWithout = (names: string[], scenario = COMPANY): string[] =>
  answer(without(names, undefined, scenario), 'services', {}).items.flatMap((it) =>
    it.state === 'Unavailable' ? it.name : [],
  );

describe('what a service needs', () => {
  it.each([
    [['Scanner'], ['Kommission']],
    [['Kartei'], ['Kommission', 'Erfassung']],
    [['Pult1'], []],
    [['Pult1', 'Pult2'], ['Erfassung']],
    [['Fernruf'], ['Telefonie']],
  ])('given %j are off, then %j are unavailable', (off, services) => {
    expect(unavailableWithout(off)).toEqual(services);
  });

  it('given a machine that is needed alone, then all sessions end with it, and only its own part stands in for another', () => {
    const engine = without(['Scanner']);
    expect(answer(engine, 'services', {}).items[0].trouble).toMatchObject({ sessionsLost: 70 });
    const standIns = standInsIn(engine.world);
    expect(standIns(vmNamed(engine, 'Scanner'))).toEqual([]);
    expect(standIns(vmNamed(engine, 'Pult1'))).toEqual([vmNamed(engine, 'Pult2')]);
  });

  it('given a needed machine is deleted, then the service stays unavailable until its machines are changed', () => {
    const engine = without(['Scanner']);
    const stateNow = () => answer(engine, 'services', {}).items[0].state;
    accepted(engine, 'deleteVm', { vm: vmNamed(engine, 'Scanner'), keepLuns: false });
    engine.runUntil(HOUR);
    expect(stateNow()).toBe('Unavailable');
    accepted(engine, 'changeService', {
      service: 'Kommission',
      vms: [vmNamed(engine, 'Kontor'), vmNamed(engine, 'Kartei')],
    });
    expect(stateNow()).toBe('Available');
  });

  it('given three business applications and no entered service, then none stands in for another', () => {
    const { proposal, named } = ownHardware('array');
    const saved = checked(toFile(asEntered(proposal, named)));
    for (const name of ['Kontor', 'Scanner', 'Fernruf'])
      expect(unavailableWithout([name], saved)).toEqual([name]);
  });
});

describe('what an hour costs', () => {
  const perHour = (time: string, off = ['Scanner'], scenario = COMPANY) =>
    answer(without(off, time, scenario), 'businessImpact', {}).perHour;

  it.each([
    [`${TUESDAY}T05:00:00`, 2_400],
    [`${TUESDAY}T21:50:00`, 2_400],
    [`${TUESDAY}T04:30:00`, 120],
    ['2025-03-08T12:00:00', 2_400],
    ['2025-03-09T12:00:00', 120],
  ])(
    'given a stated cost and work from 05:00 to 22:00 except on Sundays, then at %s it is %d',
    (time, cost) => {
      expect(perHour(time)).toBeCloseTo(cost, 6);
    },
  );

  it('given no stated cost, then it is the wages of its people, as Setup shows, in a company of any size', () => {
    for (const scenario of [COMPANY, withCompany(COMPANY, { people: 900 })]) {
      const row = serviceRowsOf(scenario).find(({ name }) => name === 'Telefonie')!;
      expect(assumedCostOf(scenario, row)).toBeCloseTo(150 * 45 * 0.6, 6);
      expect(perHour(`${TUESDAY}T06:00:00`, ['Fernruf'], scenario)).toBeCloseTo(150 * 45 * 0.6, 6);
    }
  });

  it('given an entered cost of a working hour, then it stays the total, and the hours survive the change and a reload', () => {
    const engine = without([]);
    accepted(engine, 'configureMoney', { costOfWorkingHour: 20_000 });
    const { world } = reopenEngine(storedForm(engine.world), null);
    expect(targetsIn(world).workingHour).toBeCloseTo(20_000, 6);
    expect(world.money).toMatchObject({ workingHours: { from: '05:00' }, headCounts: true });
  });

  it('given stated costs, then they are entered money, which a neutral copy leaves out', () => {
    const file = toFile({ ...COMPANY, money: undefined });
    expect(hasEnteredMoney(file)).toBe(true);
    expect(JSON.stringify(withoutEnteredMoney(file))).not.toContain('costPerHour');
  });

  it.each(['reference', 'fuel-company', 'software-company'])(
    'given %s, when Setup lists its services, then a working hour costs the same',
    (name) => {
      const sample = productDatacenter(name);
      const hourOf = (scenario: Scenario) => targetsIn(createEngine(scenario).world).workingHour;
      const listed = checked(toFile(withServiceRows(sample, serviceRowsOf(sample))));
      expect(hourOf(listed) / hourOf(sample)).toBeCloseTo(1, 1);
    },
  );
});

describe('who waits', () => {
  const ALL = COMPANY.vms.map(({ name }) => name);

  it('given services of 70, 35, 150 and 120 users in a company of 180, then 173 wait, not 375', () => {
    const working = 180 * (110 / 180) * (145 / 180) * (30 / 180) * (60 / 180);
    expect(answer(without(ALL), 'work', {}).waiting).toEqual({
      staff: Math.round(180 - working),
      customers: 0,
    });
  });

  it.each(Array.from({ length: sampleSize(20, 500) }, (_, i) => `people-${i}`))(
    'given any company and outage (%s), then at least the users of one service wait, and at most all people',
    (seed) => {
      const dice = diceOf(seed);
      const people = 1 + dice.below(dice.pick([20, 600]));
      const own = COMPANY.services!.map((it) => ({
        ...it,
        users: dice.below(700),
        curve: dice.pick(CURVE_KEYS),
      }));
      const { workingHours } = COMPANY.money!;
      const money = { employees: people, ...dice.pick([{}, { headCounts: true }, { workingHours }]) };
      const time = `2025-03-0${1 + dice.below(7)}T${String(dice.below(24)).padStart(2, '0')}:00:00`;
      const off = ALL.filter(() => dice.roll() < 0.6);
      const engine = without(off, time, { ...COMPANY, money, services: dice.pick([own, undefined]) });
      const { waiting, services } = answer(engine, 'work', {});
      const counts = services.map(({ sessions, stopped }) => Math.ceil(sessions * stopped - 1e-9));
      expect(Math.max(...services.map(({ sessions }) => sessions))).toBeLessThanOrEqual(people);
      expect(waiting.staff).toBeLessThanOrEqual(
        Math.min(
          people,
          counts.reduce((a, b) => a + b, 0),
        ),
      );
      expect(waiting.staff).toBeGreaterThanOrEqual(Math.max(...counts));
      for (const { sessionsLost } of answer(engine, 'serviceOutages', {}).items)
        expect(sessionsLost).toBeLessThanOrEqual(people);
    },
  );
});

describe('what is assumed and what is owned', () => {
  const { proposal, named } = ownHardware();

  it('given a proposal, then its company is assumed until each value is typed, even with our own value', () => {
    expect(companyOf(proposal).assumed).toEqual(['people', 'workingHours', 'currency']);
    expect(companyOf(withCompany(proposal, { people: 200 })).assumed).toEqual(['workingHours', 'currency']);
  });

  it('given other people, then the users that we assumed follow, and entered ones stay', () => {
    const usersOf = ({ services }: Scenario) => services!.map(({ users }) => users);
    expect(usersOf(withCompany(COMPANY, { people: 360 }))).toEqual([70, 35, 150, 120, 360, 360]);
  });

  it('given neutral names, then hours, parts and marks stay, and no name does', () => {
    const { scenario } = renamedDesign(COMPANY);
    const neutral = checked(toFile(scenario));
    expect(JSON.stringify(neutral)).not.toMatch(/Kommission|Kontor|Pult|Kohl/);
    expect([neutral.money?.workingHours, neutral.hosts[0].assumed]).toEqual([
      COMPANY.money!.workingHours,
      COMPANY.hosts[0].assumed,
    ]);
    expect(neutral.services![1].parts!.map(({ length }) => length)).toEqual([2, 1, 1]);
  });

  it('given entered equipment, then it is owned and private, unless the user has said otherwise', () => {
    expect(asEntered(proposal, proposal)).toEqual(proposal);
    expect(targetsIn(createEngine(asEntered(proposal, named)).world).alreadyOwned).toBe(true);
    expect(asEntered(proposal, { ...named, alreadyOwned: false })).toMatchObject({
      alreadyOwned: false,
      realNames: true,
    });
  });
});
