import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../scenario/parse.ts';
import { newDatacenterFileOf } from './file.ts';
import { FIRST_VALUES, type FormValues } from './values.ts';

const made = (values: FormValues) => {
  const parsed = parseScenario(newDatacenterFileOf(values));
  if (!parsed.ok) throw new Error(parsed.problems[0].reason);
  return {
    scenario: parsed.scenario,
    luns: parsed.scenario.arrays[0].luns.filter(({ name }) => name !== 'Witness'),
  };
};

const withWeb = (hosts: number, count: number, volumes: FormValues['volumes']): FormValues => ({
  ...FIRST_VALUES,
  hosts,
  volumes,
  quorum: 'NDM',
  machines: { ...FIRST_VALUES.machines, 'web-static': count },
});

describe('the volumes of a new datacenter', () => {
  it.each([
    [3, 0],
    [3, 15],
    [3, 16],
    [16, 99],
  ])(
    'given mount points, %d hosts and %d more machines, then 21 LUNs get letters and the others folders',
    (hosts, count) => {
      const values = withWeb(hosts, count, 'mount-points');
      const { luns } = made(values);
      expect(luns.filter(({ letter }) => letter !== null)).toHaveLength(Math.min(21, 6 + count));
      expect(luns.filter(({ mountedUnder }) => mountedUnder)).toHaveLength(Math.max(0, 6 + count - 21));
    },
  );

  it('given a cluster file system in 2008, then all machines share its volumes', () => {
    const values = withWeb(3, 20, 'cluster-file-system');
    const { luns } = made(values);
    expect(new Set(luns.map(({ kind }) => kind))).toEqual(new Set(['cluster-file-system']));
  });
});
