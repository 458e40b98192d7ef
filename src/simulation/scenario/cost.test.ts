/** What a large file costs: counts are checked before anything else, and checks look at each thing a few times at most. */
import { describe, expect, it } from 'vitest';
import { benchFile } from '../../../bench/datacenter.ts';
import { checkFile } from './checks/check.ts';
import { datacenterFile, type DatacenterFile } from './schema/file-schema.ts';
import { LIMITS } from './limits.ts';
import { parseScenario } from './parse.ts';
import { fileWith } from './testing/small-file.ts';

const untouchable = new Proxy(
  {},
  {
    get: () => {
      throw new Error('It was looked at before the list was counted.');
    },
  },
);

describe('counts', () => {
  it.each([
    ['hosts', LIMITS.hosts],
    ['vms', LIMITS.vms],
    ['clusters', LIMITS.clusters],
    ['arrays', LIMITS.arrays],
    ['networks', LIMITS.networks],
    ['orders', LIMITS.orders],
    ['expect', LIMITS.expectations],
    ['randomFaults', LIMITS.randomFaults],
  ])(
    'given more %s than the %i that there can be, when the file is read, then none of them is',
    (list, max) => {
      const read = parseScenario(fileWith([list, Array.from({ length: max + 1 }, () => untouchable)]));
      expect(read).toMatchObject({
        ok: false,
        problems: [{ field: list, reason: `The value is a list with ${max + 1} entries.` }],
      });
    },
  );
});

/** The same file, and how often something in it was looked at. */
const counted = (file: DatacenterFile) => {
  let reads = 0;
  const wrapped = new WeakMap<object, object>();
  const wrap = <T extends object>(thing: T): T => {
    const proxy =
      wrapped.get(thing) ??
      new Proxy(thing, {
        get: (target, key) => {
          reads += 1;
          const value: unknown = Reflect.get(target, key);
          return typeof value === 'object' && value !== null ? wrap(value) : value;
        },
      });
    wrapped.set(thing, proxy);
    return proxy as T;
  };
  return { file: wrap(file), reads: () => reads };
};

type Plain = ReturnType<typeof benchFile> & Record<string, unknown>;

const readsOf = (machines: number, change: (file: Plain) => object): number => {
  const file = benchFile({ hosts: 16, vms: machines });
  const { file: watched, reads } = counted(datacenterFile.parse({ ...file, ...change(file) }));
  checkFile(watched);
  return reads();
};

const lunsOf = (file: Plain) => file.arrays.flatMap(({ luns }) => luns.slice(1));
const withLuns = (file: Plain, luns: object[]) => [
  { ...file.arrays[0], luns: [file.arrays[0].luns[0], ...luns] },
];

const LARGE: [given: string, change: (file: Plain) => object][] = [
  ['virtual machines with a LUN each', () => ({})],
  [
    'virtual machines with a pass-through disk each',
    (file) => ({
      arrays: withLuns(file, [
        ...lunsOf(file),
        ...lunsOf(file).map((lun) => ({ ...lun, name: `Data ${lun.name}` })),
      ]),
      vms: file.vms.map((vm) => ({
        ...vm,
        luns: [...vm.luns, `Data ${vm.luns[0]}`],
        disks: [{ type: 'fixed' }, { type: 'pass-through' }],
      })),
    }),
  ],
  [
    'virtual machines on one LUN',
    (file) => ({ vms: file.vms.map((vm) => ({ ...vm, luns: file.vms[0].luns })) }),
  ],
  [
    'LUNs that are mounted one under the other',
    (file) => ({
      arrays: withLuns(
        file,
        lunsOf(file).map((lun, i, luns) => ({ ...lun, mountedUnder: luns[i - 1]?.name ?? null })),
      ),
    }),
  ],
  [
    'actions on shared volumes',
    (file) => ({
      arrays: withLuns(
        file,
        lunsOf(file).map((lun) => ({ ...lun, kind: 'csv' })),
      ),
      orders: lunsOf(file).map(({ name }) => ({ at: '1s', do: 'offlineGroup', group: `Volume ${name}` })),
    }),
  ],
  [
    'faults that are healed',
    (file) => ({
      orders: ['injectFault', 'healFault'].flatMap((action) =>
        file.vms.map(({ name }) => ({ at: '1s', do: action, fault: 'guestHang', vm: name })),
      ),
    }),
  ],
];

describe('checks', () => {
  it.each(LARGE)(
    'given %s, when there are twice as many, then checking costs no more than twice as much',
    (_, change) => {
      const [some, twice] = [readsOf(200, change), readsOf(400, change)];
      expect(twice / some).toBeLessThan(2.1);
    },
  );

  it(
    'given a thousand virtual machines with all the disks that they can have, when the file is read, then it ends',
    { timeout: 60_000 },
    () => {
      const file = benchFile({ hosts: 100, vms: 1_000 });
      const disks = [{ type: 'fixed' }, ...Array.from({ length: 255 }, () => ({ type: 'fixed', sizeMB: 1 }))];
      expect(parseScenario({ ...file, vms: file.vms.map((vm) => ({ ...vm, disks })) })).toMatchObject({
        ok: true,
      });
    },
  );
});
