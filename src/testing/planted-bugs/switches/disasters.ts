/** Switches that disable the rules of backup stores, disasters and their recovery. */
import { HOUR } from '../../../simulation/domain/units.ts';
import { productDatacenter } from '../../datacenters/product-datacenters.ts';
import type { Checked, Lab } from './checks.ts';
import { always, idle, off, type SwitchedOff } from './off.ts';

const STORAGE = 'storage-is-destroyed';
const FIRE = 'a-fire-takes-the-backup';
const AT_HOME = 'a-fire-spares-the-disks-at-home';
const ATTACK = 'ransomware-attacks-the-domain';

const TIMES = ['hardware/recovery-times.ts', 'recoveryTime'] as const;
const takesNoTime =
  (part: string): SwitchedOff['by'] =>
  (real) =>
  (world, asked) =>
    asked === part ? 0 : real(world, asked);

export const DISASTER_SWITCHES: readonly SwitchedOff[] = [
  off('R-2100', 'a store covers nothing', STORAGE, ['../domain/backup/stores.ts', 'covers'], always(false)),
  off(
    'R-2101',
    'a store has no points',
    STORAGE,
    ['../domain/backup/points.ts', 'eachPoint'],
    () => () => [].values(),
  ),
  off(
    'R-2102',
    'no disk is plugged in',
    AT_HOME,
    ['../domain/backup/survival.ts', 'takenWithSite'],
    always('none'),
  ),
  off(
    'R-2117',
    'no entry is kept',
    'a-proposal-is-entered',
    ['../domain/targets/proposal.ts', 'tidyProposal'],
    always(undefined),
  ),
  off('R-2103', 'the files survive', STORAGE, ['hyperv/lost-files.ts', 'loseVmFiles'], idle),
  off('R-2104', 'the NAS does not burn', FIRE, ['faults/store-losses.ts', 'losePoints'], idle),
  off('R-2105', 'the array is spared', ATTACK, ['faults/destruction.ts', 'eraseArrays'], idle),
  off('R-2106', 'hardware arrives at once', FIRE, TIMES, takesNoTime('replaceSite')),
  off(
    'R-2107',
    'restores need not wait',
    ATTACK,
    ['manage/recovery/directory.ts', 'checkContained'],
    always(null),
  ),
  off('R-2108', 'the break-in is ignored', ATTACK, TIMES, takesNoTime('breakIn')),
  off('R-2109', 'a store has any rate', STORAGE, ['hardware/stores.ts', 'storeMBs'], always(1)),
  off('R-2110', 'no machine holds data', FIRE, ['../domain/backup/disaster.ts', 'holdsData'], always(false)),
  off(
    'R-2113',
    'a copy takes no time',
    'the-quicker-copy-is-chosen',
    ['manage/recovery/sizes.ts', 'pointMB'],
    always(0),
  ),
  off(
    'R-2114',
    'a store runs nothing',
    'a-machine-runs-from-its-store',
    ['manage/recovery/sizes.ts', 'capacityOf'],
    always(0),
  ),
  off(
    'R-2115',
    'equipment never stops',
    'equipment-returns-in-its-own-time',
    ['manage/recovery/equipment.ts', 'updateEquipment'],
    idle,
  ),
];

const WHOLESALER = 'src/testing/disasters/wholesaler.test.ts';

const withoutArray = (lab: Lab, name: string) => {
  const { world } = lab.createEngine(productDatacenter('wholesaler'));
  const outcome = lab.playDisaster(world, { kind: 'arrayDestroyed', array: 'array:1' });
  return 'services' in outcome ? outcome.services.find((it) => it.name === name) : undefined;
};

export const DISASTER_CHECKS: readonly Checked[] = [
  {
    ...off(
      'R-2111',
      'the services come last',
      WHOLESALER,
      ['answers/recovery/rebuild-order.ts', 'inRebuildOrder'],
      (real) =>
        (...args) =>
          (real(...args) as unknown[]).toReversed(),
    ),
    check: (lab) => Math.floor(withoutArray(lab, 'Files')!.downtimeMs! / HOUR),
    sees: 53,
  },
  {
    ...off(
      'R-2112',
      'the worst loss is that of now',
      WHOLESALER,
      ['../domain/backup/points.ts', 'intervalOf'],
      always(HOUR),
    ),
    check: (lab) => withoutArray(lab, 'Files')!.worstLostWorkMs,
    sees: 24 * HOUR,
  },
  {
    ...off(
      'R-2116',
      'a test measures nothing',
      'src/testing/disasters/recovery-rules.test.ts',
      ['../domain/backup/tests.ts', 'testedFields'],
      always({}),
    ),
    check: (lab) => {
      const tests = [
        { date: '2025-01-10', what: 'FILE', store: 'NAS', minutes: 60, gigabytes: 168, passed: true },
      ];
      return Math.round(
        lab.createEngine({ ...productDatacenter('wholesaler'), tests }).world.stores['store:1'].restoreMBs,
      );
    },
    sees: 50,
  },
];
