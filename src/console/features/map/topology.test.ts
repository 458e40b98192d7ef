import { describe, expect, it } from 'vitest';
import { Table } from '../../store/table.ts';
import { pictured } from './testing/pictured.ts';
import { topologyOf } from '../../view-models/picture/topology.ts';

/** A cluster of three nodes, and hosts outside it. */
const withHosts = (alone: number) => {
  const { tables } = pictured({ nodes: 3, vmsPerNode: 1 }).state();
  for (let i = 4; i < 4 + alone; i += 1)
    Table.recordsOf(tables.hosts).set(`host:${i}`, {
      ...tables.hosts.get('host:1')!,
      id: `host:${i}`,
      cluster: null,
      node: null,
    });
  return tables;
};

describe('the hosts that are shown', () => {
  it('given 16 hosts, then all are shown, whatever is selected', () => {
    expect(topologyOf(withHosts(13), 'host:1')).toMatchObject({
      heat: false,
      frames: [{ hosts: ['host:1', 'host:2', 'host:3'] }, { cluster: null }],
    });
  });

  it('given 17 hosts, then they are a heat map', () => {
    expect(topologyOf(withHosts(14), null).heat).toBe(true);
  });

  it.each(['cluster:1', 'host:2', 'vm:1', 'lun:2', 'array:1'])(
    'given 17 hosts, when %s is selected, then its cluster is shown',
    (id) => {
      expect(topologyOf(withHosts(14), id)).toMatchObject({
        heat: false,
        zoomed: true,
        frames: [{ cluster: 'cluster:1' }],
      });
    },
  );
});
