import { describe, expect, it } from 'vitest';
import type { LunId } from '../ids.ts';
import { pathToVolume, volumeAt } from './volume-paths.ts';

type Volume = Parameters<typeof pathToVolume>[0];

const PLAIN = {
  kind: 'plain',
  letter: null,
  mountedUnder: null,
  cluster: 'cluster:1',
  mountedOn: null,
} as const;
const ALL: Volume[] = [
  { ...PLAIN, id: 'lun:1', name: 'Root', letter: 'E' },
  { ...PLAIN, id: 'lun:2', name: 'Data', mountedUnder: 'lun:1' },
  { ...PLAIN, id: 'lun:3', name: 'Other', letter: 'E', cluster: 'cluster:2' },
  { ...PLAIN, id: 'lun:4', name: 'CSV1', kind: 'csv' },
  { ...PLAIN, id: 'lun:5', name: 'Bare' },
];
const LUNS = new Map<LunId, Volume>(ALL.map((lun) => [lun.id, lun]));
const NODE = { id: 'host:1', cluster: 'cluster:1' } as const;

describe('the path of a volume', () => {
  it.each([
    ['e:', 'lun:1'],
    ['E:\\Database\\a.vhd', 'lun:1'],
    ['E:\\data\\a.vhd', 'lun:2'],
    ['C:\\ClusterStorage\\CSV1', 'lun:4'],
    ['C:\\ClusterStorage\\CSV10', undefined],
    ['F:\\', undefined],
  ])('given %s on a node, then it is on %s', (path, id) => {
    expect(volumeAt(path, LUNS, NODE)).toBe(id);
  });

  it('given a letter that two clusters use, then without a host it names no volume', () => {
    expect(volumeAt('E:\\', LUNS, null)).toBeUndefined();
  });

  it('given any volume and any host, then the path to it leads back to it', () => {
    for (const host of [NODE, null])
      expect(ALL.map((lun) => volumeAt(pathToVolume(lun, LUNS, host), LUNS, host))).toEqual([...LUNS.keys()]);
  });
});
