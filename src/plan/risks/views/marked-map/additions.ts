/**
 * Decides where the changes of a fix are drawn. A change that adds no part is named in the picture's header, so that
 * none is omitted.
 */
import type { EvidenceTopic } from '../../../../simulation/domain/import/evidence.ts';
import { CHANGES, type Change, type ChangeKind } from '../../../../simulation/domain/replay/changes.ts';
import type { Fix } from '../../../../simulation/domain/replay/applied-change.ts';
import type { RiskMarks } from './marks.ts';

/**
 * `name`: the network of a `switch` or an `adapter`, the array of a `controller`, the site of a `host`, or the virtual
 * machine. `hosts`: limits the addition to these hosts.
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

const FIXED: Partial<Record<EvidenceTopic, Pick<Addition, 'at' | 'label'>>> = {
  'one-path': DRAWN.secondPath!,
  'dead-path': { at: 'path', label: 'Repaired path' },
  'no-path': { at: 'path', label: 'Repaired path' },
  'one-uplink': DRAWN.teamedAdapters!,
  'no-uplink': { at: 'adapter', label: 'Repaired adapter' },
  'witness-failed': { at: 'head', label: 'Working witness' },
  'witness-inside': { at: 'head', label: 'Witness outside the cluster' },
  'ha-off': { at: 'head', label: 'VMware HA' },
};

/** The names of the objects in one picture. Changes to other objects are not drawn in it. */
type Names = { cluster: string | null } & Record<'hosts' | 'networks' | 'arrays' | 'vms', readonly string[]>;

const ofChange = ({ kind, name, site }: Change, names: Names): Addition[] => {
  const { of, label } = CHANGES[kind];
  if (of !== null && !(of === 'clusters' ? [names.cluster] : names[of]).some((one) => one === name))
    return [];
  if (of === 'vms')
    return [
      { at: 'vm', label, name },
      { at: 'head', label },
    ];
  return [{ ...(DRAWN[kind] ?? { at: 'head', label }), name: of === 'clusters' ? site : name }];
};

const ofFix = (fix: Fix, { cluster }: Names): Addition[] => {
  if (fix.kind === 'answer') return [];
  if (fix.kind === 'memory')
    return fix.cluster === cluster ? [{ at: 'inHosts', label: `Memory to ${fix.gigabytes} GB` }] : [];
  const { topic, hosts, vms = [], cluster: own = cluster } = fix.evidence;
  if (own !== cluster) return [];
  const drawn = FIXED[topic];
  const label = 'Corrected setup';
  return drawn
    ? [{ ...drawn, hosts }]
    : [{ at: 'head', label }, ...vms.map((name): Addition => ({ at: 'vm', label, name }))];
};

export const additionsOf = ({ fix }: RiskMarks, names: Names): Addition[] => [
  ...(fix?.changes ?? []).flatMap((change) => ofChange(change, names)),
  ...(fix?.fixes ?? []).flatMap((one) => ofFix(one, names)),
];
