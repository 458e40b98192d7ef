/** Names a design that is rebuilt from owned parts. */

import { formatQuantity } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import {
  type Design,
  devicesOf,
  designShapeOf,
} from '../../../simulation/domain/business-figures/designs.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { DesignCandidate, ReusedHardware } from './table.ts';

type Rebuilt = NonNullable<DesignCandidate['rebuilt']>;
type Whose = 'our' | 'your';

const hostsIn = ({ pools }: Design): number => sumOf(pools, ({ hosts }) => hosts.length);

const formOf = (design: Design, reused: ReusedHardware): string => {
  const { storage, sites, replicaHosts } = designShapeOf(design);
  const { length } = design.pools.filter(({ isCluster }) => isCluster);
  const clusters = length > 1 ? `${length} clusters` : 'a cluster';
  if (sites > 1 && !replicaHosts) return `as ${clusters} in two sites`;
  const cluster = replicaHosts ? `${hostsIn(design) - replicaHosts} nodes` : clusters;
  const base = {
    local: `with local disks${devicesOf(design).length > 0 ? ' (guest clusters on an array)' : ''}`,
    pool: `as ${cluster} on mirrored drives`,
    array: `as ${cluster} on ${reused.arrays > 0 ? 'the present' : 'a new'} array`,
  }[storage];
  return replicaHosts
    ? `${base} and ${replicaHosts} ${sites > 1 ? 'in a replica site' : 'on standby'}`
    : base;
};

export const rebuiltHostsText = ({ kept, of, added }: Rebuilt, whose: Whose): string => {
  const hosts = [
    kept > 0 && `${kept < of ? `${kept} of ` : ''}${whose} ${of > 1 ? `${of} hosts` : 'host'}`,
    added > 0 && formatQuantity(added, kept > 0 ? 'new one' : 'new host'),
  ];
  return hosts.filter(Boolean).join(' and ');
};

/** "2 of our 4 hosts and 1 new one as a cluster on mirrored drives". */
export const rebuiltText = (rebuilt: Rebuilt, whose: Whose): string =>
  `${rebuiltHostsText(rebuilt, whose)} ${rebuilt.form}`;

export const rebuildingText = (rebuilt: Rebuilt, whose: Whose): string =>
  `Use ${rebuiltText(rebuilt, whose)}${rebuilt.ends.length > 0 ? `, and give up ${listed(rebuilt.ends)}` : ''}.`;

export const rebuiltNames = (design: Design, owned: Design, reused: ReusedHardware) => {
  const [kept, of] = [reused.hosts.length, hostsIn(owned)];
  const [added, arrays] = [hostsIn(design) - kept, devicesOf(owned).length - reused.arrays];
  const ends = [
    kept === 0 && formatQuantity(of, 'host'),
    arrays > 0 && (devicesOf(owned).length === 1 ? 'the array' : formatQuantity(arrays, 'array')),
    design.sites < owned.sites && formatQuantity(owned.sites - design.sites, 'site'),
  ].filter((text) => text !== false);
  const rebuilt = { kept, of, added, form: formOf(design, reused), ends };
  const hosts = added > 0 ? `${kept} kept, ${added} new` : `${kept} of ${of} kept`;
  return {
    rebuilt,
    phrase: rebuiltText(rebuilt, 'your'),
    isPlural: kept + added > 1,
    caption: kept > 0 ? hosts : 'New, array kept',
  };
};
