import { cleanup, render } from '@testing-library/react';
import sketches from 'virtual:sample-sketches';
import { afterEach, expect, it } from 'vitest';
import { Sketch } from '../features/map/sketch.tsx';
import { productDatacenter } from '../../testing/datacenters/product-datacenters.ts';
import { DATACENTERS } from './datacenters.ts';

afterEach(cleanup);

it.each(DATACENTERS)(
  'given $file, then its sketch has each of its hosts and virtual machines',
  ({ file }) => {
    const { hosts, vms } = productDatacenter(file.replace('.json', ''));
    const { container } = render(<Sketch {...sketches[file]} />);
    const counts = ['host', 'machine'].map((kind) => container.querySelectorAll(`.sketch-${kind}`).length);
    expect(counts).toEqual([hosts.length, vms.length]);
  },
);
