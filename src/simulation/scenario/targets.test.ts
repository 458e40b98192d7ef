import { expect, it } from 'vitest';
import { PRESETS } from '../domain/targets/targets.ts';
import { productDatacenter } from '../../testing/datacenters/product-datacenters.ts';
import { parseScenario } from './parse.ts';
import { toFile } from './to-file.ts';

it.each([-1, 43_201, '15m', undefined])(
  'given a file with the target %s, then it is refused with its field and the range',
  (siteMinutes) => {
    const targets = { ...PRESETS.basic.targets, siteMinutes };
    expect(parseScenario({ ...toFile(productDatacenter('two-node')), targets })).toMatchObject({
      problems: [{ field: 'targets.siteMinutes', next: expect.stringContaining('43,200') as string }],
    });
  },
);
