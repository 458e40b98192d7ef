/** The figures of the clinic, calculated by hand from the rules, without and with its purchases. */
import { describe, expect, it } from 'vitest';
import type { ScenarioStore } from '../../simulation/domain/backup/stores.ts';
import type { Fault } from '../../simulation/domain/faults.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { DAY, HOUR, MINUTE } from '../../simulation/domain/units.ts';
import {
  playDisaster,
  playDisasterOn,
  type PlayedDisaster,
} from '../../simulation/engine/answers/recovery/play-disaster.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { checkInvariants } from '../../simulation/engine/invariants.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';

const today = productDatacenter('clinic');
const [nas, tapes] = today.backupStores!;

const server: ScenarioStore = { ...nas, name: 'Server', protection: 'immutable', runsMachines: 'onHosts' };
const provider: ScenarioStore = {
  name: 'Provider',
  outside: true,
  everyHours: 0.25,
  keepDays: 1,
  runsMachines: 'atProvider',
};

const DATACENTERS = {
  today,
  'an immutable server': { ...today, backupStores: [nas, tapes, server] },
  'also a provider and a spare firewall': {
    ...today,
    backupStores: [nas, tapes, server, provider],
    equipment: today.equipment!.map((it) => (it.outside ? it : { ...it, recoveryMinutes: 180 })),
  },
} satisfies Record<string, Scenario>;

const FAILURES = {
  storage: { fault: { kind: 'arrayDestroyed', array: 'array:1' }, startsAt: today.startsAt },
  fire: { fault: { kind: 'datacenterDestroyed' }, startsAt: today.startsAt },
  attack: { fault: { kind: 'ransomwareAttack' }, startsAt: '2025-03-11T01:00:00' },
} satisfies Record<string, { fault: Fault; startsAt: string }>;

const worldOf = (scenario: Scenario, failure: keyof typeof FAILURES) =>
  createEngine({ ...scenario, startsAt: FAILURES[failure].startsAt }).world;

/** The hours of downtime of Records, Files, Images and Mail, and the hours of work that the first three lose. */
const TABLE: [keyof typeof FAILURES, keyof typeof DATACENTERS, down: number[], lost: number[]][] = [
  // 48 h for the array; then at 360 GB/h, DC1 0.5, SQL 2, APP 0.5, FILE 4 and PACS 25 h.
  ['storage', 'today', [51, 55, 80, 0], [0, 10.5, 10.5]],
  // 2 h to assess and 4 h for the backup server, or none at a provider; then 0.25 h for each machine.
  ['storage', 'an immutable server', [6.75, 7, 7.25, 0], [0, 10.5, 10.5]],
  ['storage', 'also a provider and a spare firewall', [2.75, 3, 3.25, 0], [0, 0, 0]],
  // The newest tape burns, which leaves one of 82.5 + 168 h. 240 h for the room; then twice as fast as the NAS.
  ['fire', 'today', [241.5, 243.5, 256, 36], [250.5, 250.5, 250.5]],
  ['fire', 'an immutable server', [241.5, 243.5, 256, 36], [250.5, 250.5, 250.5]],
  ['fire', 'also a provider and a spare firewall', [3, 3, 3.25, 3], [0, 0, 0]],
  // 4 + 62 h to contain, 4 h for the backup server, 0.25 + 12 h for the directory; the restores; 4 h to check.
  ['attack', 'today', [87.5, 89.5, 102, 66], [243, 243, 243]],
  ['attack', 'an immutable server', [86.75, 87, 87.25, 66], [0, 3, 3]],
  ['attack', 'also a provider and a spare firewall', [86.75, 87, 87.25, 66], [0, 3, 3]],
];

/** For boots, and for users to connect again. */
const TOLERANCE_MS = 10 * MINUTE;

describe('the clinic', () => {
  it.each(TABLE)(
    'given the %s and %s, then the services lose what was calculated',
    (failure, name, down, lost) => {
      const played = playDisasterOn(
        worldOf(DATACENTERS[name], failure),
        FAILURES[failure].fault,
      ) as PlayedDisaster;
      expect(played.outcome.services.slice(0, 4)).toMatchObject(
        down.map((hours, i) => ({
          downtimeMs: expect.toSatisfy(
            (ms: number | null) => ms !== null && Math.abs(ms - hours * HOUR) <= TOLERANCE_MS,
            `${hours} h`,
          ),
          lostWorkMs: (lost[i] ?? 0) * HOUR,
        })),
      );
      expect(Object.values(played.world.vms).filter(({ loss, fromStore }) => loss ?? fromStore)).toEqual([]);
      expect(checkInvariants(played.world)).toEqual([]);
    },
  );

  it('given log backups, then Records loses at most their interval', () => {
    expect(playDisaster(worldOf(today, 'storage'), FAILURES.storage.fault)).toMatchObject({
      services: [{ worstLostWorkMs: 15 * MINUTE }, { worstLostWorkMs: DAY }, {}, {}, {}],
    });
  });

  it.each([
    // The last backup or log before the break-in, and the time until the next, as with all lost work at its worst.
    [14, { Records: 5 * DAY + 30 * MINUTE, Files: 6 * DAY, Mail: 0 }],
    [3, { Records: null, Files: null, Mail: 0 }],
  ])(
    'given an attack and backups of %i days, then it says what a point before the break-in loses',
    (keepDays, lostWorkMs) => {
      const world = worldOf({ ...today, backupStores: [{ ...server, keepDays }] }, 'attack');
      expect(playDisaster(world, FAILURES.attack.fault)).toMatchObject({
        breakIn: { beforeMs: 5 * DAY, lostWorkMs },
      });
    },
  );
});
