import { describe, expect, it } from 'vitest';
import type { CreateVm } from '../../../domain/machines/deployment.ts';
import { createEngine } from '../../engine.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { vmSpecOf } from './sources.ts';

const { world } = createEngine(datacenter({ nodes: 2, vmsPerNode: 1, os: '2025' }));

const wished = (template: string | null, more: Partial<CreateVm> = {}) => {
  const source = Object.values(world.library).find(({ name }) => name === template)?.id ?? null;
  const args = { name: 'NEW01', source, hardwareProfile: null, guestProfile: null, ...more } as CreateVm;
  const spec = vmSpecOf(world, { action: 'createVm', ...args });
  return 'because' in spec ? spec.because : (spec.options?.generation ?? 1);
};

describe('the generation of a new virtual machine', () => {
  it('is that of its template', () => {
    expect(wished('Windows 11')).toBe(2);
    expect(wished('Windows Server 2025')).toBe(2);
    expect(wished('Windows Server 2008', { generation: 1 })).toBe(1);
    expect(wished('Windows Server 2025', { generation: 1 })).toBe('only-for-blank-disk');
  });

  it('is 1 with a blank disk, except for Windows 11', () => {
    expect(wished(null, { guest: 'windows-2025' })).toBe(1);
    expect(wished(null, { guest: 'windows-11' })).toBe(2);
    expect(wished(null, { guest: 'windows-11', generation: 1 })).toBe('amount-out-of-range');
  });
});
