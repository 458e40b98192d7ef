/** A prompt on three nodes with one virtual machine each: VM01 on NODE1, and so on. */
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { vmNamed } from '../../../simulation/engine/testing/run.ts';
import { openShell } from '../../testing/shell-lab.ts';

export function smallLab(os: ClusterOs = '2008R2') {
  const shell = openShell(datacenter({ nodes: 3, vmsPerNode: 1, os, array: { capacityMB: 2_000_000 } }));
  const { engine, run } = shell;
  return {
    ...shell,
    /** Returns the engine's record of a virtual machine. */
    vm: (name: string) => engine.world.vms[vmNamed(engine, name)],
    /** The kinds of all jobs so far. */
    jobs: () => Object.values(engine.world.jobs).map(({ kind }) => kind),
    /** Runs an input and returns its output on one line, with single spaces. */
    said: async (input: string) => (await run(input)).replaceAll(/\s+/g, ' '),
  };
}
