/** Building blocks for the datacenters of the experiments. Each starts from the small cluster that the questions use. */
import type { ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import { smallCluster, type SmallClusterDesign } from '../../console/datacenters/small-cluster.ts';

type Named = { name: string } & Record<string, unknown>;

/** A datacenter file under construction. The parser validates it when it is played. */
export type Setup = Record<string, unknown> & {
  hosts: (Named & { nics: object[] })[];
  arrays: (Named & { luns: Named[] })[];
  clusters: (Named & { os?: ClusterOs })[];
  vms: Named[];
};

/** Turns jitter off, so that the practice is the only difference between the two sides. */
export const cluster = (design: SmallClusterDesign = {}): Setup => ({
  ...smallCluster(design),
  timing: { jitter: false },
});

export const withHosts = (setup: Setup, fields: (name: string) => object): Setup => ({
  ...setup,
  hosts: setup.hosts.map((host) => ({ ...host, ...fields(host.name) })),
});

export const withLuns = (setup: Setup, fields: Record<string, object>): Setup => ({
  ...setup,
  arrays: setup.arrays.map((array) => ({
    ...array,
    luns: array.luns.map((lun) => ({ ...lun, ...fields[lun.name] })),
  })),
});

export const onR2 = (setup: Setup): Setup => ({
  ...setup,
  clusters: setup.clusters.map((one) => ({ ...one, os: '2008R2' })),
});

/** Replaces the virtual machines with `count` identical ones, each on its own LUN, spread round-robin over the hosts. */
export const withMany = (setup: Setup, count: number, stem: string, fields: object): Setup => {
  const names = Array.from({ length: count }, (_, index) => `${stem}${String(index + 1).padStart(2, '0')}`);
  const [array] = setup.arrays;
  const witness = array.luns.filter(({ name }) => name === 'Witness');
  return {
    ...setup,
    arrays: [
      { ...array, luns: [...witness, ...names.map((name) => ({ name: `LUN-${name}`, sizeMB: 51_200 }))] },
    ],
    vms: names.map((name, index) => ({
      name,
      guest: 'windows-2008-full',
      ramMB: 1_024,
      luns: [`LUN-${name}`],
      on: setup.hosts[index % setup.hosts.length].name,
      ...fields,
    })),
  };
};

/** Late enough for a viewer to see both sides healthy first. */
const AT = '20s';

export const timedAction = (name: string, fields: object, at = AT) => ({ at, do: name, ...fields });
export const fault = (kind: string, target: object, at = AT) =>
  timedAction('injectFault', { fault: kind, ...target }, at);
export const powerLoss = (host: string) => fault('nodePowerLoss', { host });

export type ExperimentPlan = {
  failure: string;
  kept: string;
  broken: string;
  setup: (isKept: boolean) => Setup;
  orders: (isKept: boolean) => object[];
  /** After this time, the outcome is clear on both sides. */
  minutes: number;
};
