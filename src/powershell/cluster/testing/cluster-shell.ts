/** Small clusters at a prompt: NODE1 to NODE3 with VM01 to VM03, unless the shape says otherwise. */
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { datacenter, type Shape } from '../../../simulation/engine/testing/datacenters.ts';
import { openShell } from '../../testing/shell-lab.ts';

export const smallCluster = (os: ClusterOs, shape: Partial<Shape> = {}): Scenario =>
  datacenter({ nodes: 3, vmsPerNode: 1, os, ...shape });

export const shellOn = (scenario: Scenario) => {
  const shell = openShell(scenario);
  /** Runs an input and returns its output with single spaces, lines joined by slashes, and no dashes under headings. */
  const say = async (input: string): Promise<string> =>
    (await shell.run(input))
      .split('\n')
      .map((line) => line.trim().replaceAll(/ +/g, ' '))
      .filter((line) => /[^- ]/.test(line))
      .join(' / ');
  return { ...shell, say, jobs: () => Object.values(shell.engine.world.jobs).map(({ kind }) => kind) };
};

export const clusterShell = (os: ClusterOs, shape: Partial<Shape> = {}) => shellOn(smallCluster(os, shape));

/** CLUSTER1 of NODE1 and NODE2 with VM01 and VM02, and CLUSTER2 of the other two. */
export const twoClusters = (os: ClusterOs) => {
  const scenario = smallCluster(os, { nodes: 4, quorumModel: 'NM' });
  const [cluster] = scenario.clusters;
  const clusters = [
    { ...cluster, nodes: ['NODE1', 'NODE2'] },
    { ...cluster, name: 'CLUSTER2', nodes: ['NODE3', 'NODE4'] },
  ];
  return shellOn({ ...scenario, clusters });
};
