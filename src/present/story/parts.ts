/** The hosts and virtual machines that a name in a story stands for. */
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { Camera } from '../../simulation/domain/replay/story.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import type { WrittenCamera } from './schema.ts';

/** A virtual machine and its host. */
type VmLocation = { name: string; on: string };

export const vmLocationsIn = ({ vms, hosts }: World): VmLocation[] =>
  Object.values(vms).map(({ name, lastHost }) => ({ name, on: hosts[lastHost].name }));

export const storyPartOf = (
  { clusters, hosts, guestClusters = [] }: Scenario,
  places: readonly VmLocation[],
  names: readonly string[],
) => {
  const isNamed = ({ name }: { name: string }) => names.includes(name);
  const whole = [
    ...clusters.filter(isNamed).flatMap(({ nodes }) => nodes),
    ...hosts.filter(isNamed).map(({ name }) => name),
  ];
  const guests = guestClusters.filter(isNamed).flatMap(({ members }) => members);
  const own = places.filter((vm) => isNamed(vm) || guests.includes(vm.name) || whole.includes(vm.on));
  const used = new Set([...whole, ...own.map(({ on }) => on)]);
  return {
    clusters: clusters.filter(({ nodes }) => nodes.some((node) => used.has(node))).map(({ name }) => name),
    hosts: [...used],
    vms: [...new Set(own.map(({ name }) => name))],
  };
};

/** Given the locations at the start and the end of a scene, a machine that moves is shown with both of its hosts. */
export const cameraOf = (
  { sides, ...rest }: WrittenCamera,
  scenario: Scenario,
  places: readonly VmLocation[],
): Camera => ({
  sides: sides.map(({ label, of }) => ({ label: label ?? of[0], of, ...storyPartOf(scenario, places, of) })),
  ...rest,
});
