/** Lists the objects of an import that have the name which the files give them, and only them. */
import type { NamesInFiles } from '../../../../simulation/domain/import/names-in-files.ts';
import { nameKey } from '../../../../simulation/domain/names.ts';
import { withoutDomain } from '../forms/merge/names.ts';
import type { Inventory } from '../inventory.ts';
import type { DatacenterPart } from './parts.ts';

/** The readers call a cluster that no table names `Cluster`, and add the datacenter in parentheses to one with a namesake. */
const isReadCluster = (name: string): boolean => name !== 'Cluster' && !name.endsWith(')');

/** The readers call a row without a name `Unnamed`, or number it. */
const isReadMachine = (name: string): boolean => name !== 'Unnamed' && name !== `VM ${Number(name.slice(3))}`;

export const namesInFilesFor = (
  parts: readonly DatacenterPart[],
  networks: readonly { name: string }[],
  inventory: Inventory,
): NamesInFiles => {
  const namesakes = Map.groupBy(inventory.machines, ({ name }) => nameKey(name));
  const machines = parts
    .flatMap(({ placed }) => placed.map(({ machine }) => machine))
    .filter(({ name, source }) => name === source.name && !source.isEstimated && isReadMachine(name))
    .filter(({ name }) => namesakes.get(nameKey(name))?.length === 1);
  const listed = new Set(inventory.networks.map(({ name }) => name));
  return {
    clusters: parts.flatMap(({ name, group }) =>
      name === group.cluster?.name && isReadCluster(name) ? name : [],
    ),
    hosts: parts
      .flatMap(({ hosts }) => hosts)
      .flatMap(({ name, source }) =>
        source && [source.name, withoutDomain(source.name)].includes(name) ? name : [],
      ),
    vms: machines.map(({ name }) => name),
    groups: machines.flatMap(({ name, source }) => (source.role === name ? name : [])),
    networks: networks.flatMap(({ name }) => (listed.has(name) ? name : [])),
  };
};
