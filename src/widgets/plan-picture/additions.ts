/** Where the changes of a fix are drawn. One that adds no part is named in the head of the picture, so none is left out. */
import type { EvidenceTopic } from '../../domain/evidence.ts';
import { CHANGES, type Change, type ChangeKind } from '../../domain/runs/changes.ts';
import type { Broken, Fix, Trial } from '../../domain/weak-points/analysis.ts';
import type { Drawing } from './drawing.ts';

/**
 * `name`: the network of a `switch` or an `adapter`, the array of a `controller`, the site of a `host`, or the virtual machine.
 * `hosts`: only these get it.
 */
export type Addition = {
  at: 'switch' | 'adapter' | 'path' | 'controller' | 'host' | 'inHosts' | 'vm' | 'head';
  label: string;
  name?: string | undefined;
  hosts?: readonly string[] | undefined;
};

const DRAWN: Partial<Record<ChangeKind, Pick<Addition, 'at' | 'label'>>> = {
  secondSwitch: { at: 'switch', label: 'Second switch' },
  secondNetwork: { at: 'switch', label: 'Cluster network' },
  teamedAdapters: { at: 'adapter', label: 'Second adapter' },
  secondPath: { at: 'path', label: 'Second path' },
  secondController: { at: 'controller', label: 'Controller B' },
  oneMoreNode: { at: 'host', label: 'Host' },
  quarterMoreMemory: { at: 'inHosts', label: '25 % memory' },
  halfMoreMemory: { at: 'inHosts', label: '50 % memory' },
  moreMemory: { at: 'inHosts', label: '100 % memory' },
  moreEsxMemory: { at: 'inHosts', label: '100 % memory' },
  nodeVotes: { at: 'inHosts', label: 'Vote' },
  witness: { at: 'head', label: 'Witness' },
  outsideWitness: { at: 'head', label: 'Witness outside the sites' },
  replicaSite: { at: 'head', label: 'Replica site' },
  secondDomainController: { at: 'head', label: 'Domain controller' },
};

const MENDED: Partial<Record<EvidenceTopic, Pick<Addition, 'at' | 'label'>>> = {
  'one-path': DRAWN.secondPath!,
  'dead-path': { at: 'path', label: 'Repaired path' },
  'no-path': { at: 'path', label: 'Repaired path' },
  'one-uplink': DRAWN.teamedAdapters!,
  'no-uplink': { at: 'adapter', label: 'Repaired adapter' },
  'witness-failed': { at: 'head', label: 'Working witness' },
  'witness-inside': { at: 'head', label: 'Witness outside the cluster' },
  'ha-off': { at: 'head', label: 'VMware HA' },
};

/** The names that a change of each kind of object may have to concern this picture. */
const namesIn = ({ cluster, sites, networks }: Drawing) => ({
  clusters: [cluster],
  networks: networks.map(({ name }) => name),
  arrays: sites.flatMap(({ arrays }) => arrays.map(({ name }) => name)),
  vms: sites.flatMap(({ hosts }) => hosts.flatMap(({ machines }) => machines)),
});

const ofChange = ({ kind, name, site }: Change, names: ReturnType<typeof namesIn>): Addition[] => {
  const { of, label } = CHANGES[kind];
  if (of !== null && !names[of].some((one) => one === name)) return [];
  if (of === 'vms')
    return [
      { at: 'vm', label, name },
      { at: 'head', label },
    ];
  return [{ ...(DRAWN[kind] ?? { at: 'head', label }), name: of === 'clusters' ? site : name }];
};

const ofFix = (fix: Fix, { cluster }: Drawing): Addition[] => {
  if (fix.kind === 'answer') return [];
  if (fix.kind === 'memory')
    return fix.cluster === cluster ? [{ at: 'inHosts', label: `Memory to ${fix.gigabytes} GB` }] : [];
  const { topic, hosts, vms = [], cluster: own = cluster } = fix.evidence;
  if (own !== cluster) return [];
  const drawn = MENDED[topic];
  const label = 'Corrected setup';
  return drawn
    ? [{ ...drawn, hosts }]
    : [{ at: 'head', label }, ...vms.map((name): Addition => ({ at: 'vm', label, name }))];
};

const ofRepairs = (broken: readonly Broken[], { sites }: Drawing): Addition[] =>
  broken.map(({ name, isFault }) =>
    sites.some(({ hosts }) => hosts.some((host) => host.name === name))
      ? { at: 'inHosts', label: isFault ? 'Repair' : 'In service', hosts: [name] }
      : { at: 'head', label: isFault ? `Repair of ${name}` : `${name} in service` },
  );

export const additionsOf = (
  fix: Trial | null | undefined,
  drawing: Drawing,
  broken: readonly Broken[],
): Addition[] => {
  if (!fix) return [];
  const names = namesIn(drawing);
  return [
    ...(fix.repairs ? ofRepairs(broken, drawing) : []),
    ...fix.changes.flatMap((change) => ofChange(change, names)),
    ...(fix.fixes ?? []).flatMap((one) => ofFix(one, drawing)),
  ];
};
