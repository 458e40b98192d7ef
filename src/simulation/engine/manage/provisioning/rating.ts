/** The order in which hosts are tried for a new virtual machine. */
import type { HostId } from '../../../domain/ids.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { ratingsInSlices } from '../placement/ratings.ts';
import { blueprintFilesMB } from './blueprint.ts';
import type { VmSpec } from './sources.ts';

/**
 * Returns the hosts, best first. Hosts with the hypervisor of the virtual machine, Hyper-V or ESX, precede the others.
 * Next, for a highly available one, cluster nodes precede standalone hosts, even nodes whose cluster it would
 * over-commit. The rating decides the rest.
 */
export function* hostsByRating(world: ReadWorld, spec: VmSpec, requested: boolean | null): Sliced<HostId[]> {
  const { ramMB, vcpus } = spec.hardware;
  const highlyAvailable = requested ?? spec.hardware.highlyAvailable;
  const { items } = yield* ratingsInSlices(world, {
    planned: { ramMB, vcpus, diskMB: blueprintFilesMB(spec) + ramMB, highlyAvailable },
  });
  const unclusteredLast = ({ cluster }: (typeof items)[number]) =>
    Number(highlyAvailable && cluster === null);
  const otherHypervisorLast = ({ host }: (typeof items)[number]) =>
    Number((world.hosts[host].esx !== null) !== (spec.options?.isOfEsx === true));
  return items
    .toSorted(
      (a, b) => otherHypervisorLast(a) - otherHypervisorLast(b) || unclusteredLast(a) - unclusteredLast(b),
    )
    .map(({ host }) => host);
}
