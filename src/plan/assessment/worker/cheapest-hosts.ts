/** Finds the size of host with which an assessment begins. */
import { candidatesOn } from '../model/assessment.ts';
import {
  candidateMemoryMB,
  clustersFor,
  hostChoicesFor,
  type HostsInput,
  usableMemoryMB,
  type HostChoice,
  type ProposedCluster,
} from '../model/clusters.ts';
import type { MeasuredServer } from '../model/server.ts';
import { LIMITS } from '../../../simulation/scenario/limits.ts';

type Sized = { choice: HostChoice; clusters: ProposedCluster[]; hosts: number };

/** More or larger hosts never cost less, which spares most sizes their bill. */
const beats = (a: Sized, b: Sized): boolean =>
  a !== b &&
  a.hosts <= b.hosts &&
  a.choice.processors <= b.choice.processors &&
  a.choice.memoryGB <= b.choice.memoryGB;

/**
 * Returns the chosen hosts, or else the cheapest size that takes as many servers as the largest. Otherwise small hosts
 * would win by leaving servers out. `totalOf` is null for a datacenter that is too large to price.
 */
export const cheapestHosts = (
  servers: readonly MeasuredServer[],
  input: HostsInput,
  totalOf: (clusters: readonly ProposedCluster[], choice: HostChoice) => number | null,
): HostChoice => {
  const choices = hostChoicesFor(servers, input);
  const largest = choices.at(-1)!;
  if (choices.length === 1) return largest;
  const { machines } = candidatesOn(servers, largest);
  if (machines.length === 0 || machines.length > LIMITS.vms) return largest;
  const sized = choices
    .filter((it) =>
      machines.every((vm) => vm.vcpus <= it.processors && candidateMemoryMB(vm) <= usableMemoryMB(it)),
    )
    .map((choice): Sized => {
      const clusters = clustersFor(machines, choice);
      return { choice, clusters, hosts: clusters.flat().length };
    });
  return sized
    .filter((it) => !sized.some((other) => beats(other, it)))
    .map(({ choice, clusters }) => ({ choice, total: totalOf(clusters, choice) ?? Infinity }))
    .reduce((best, it) => (it.total < best.total ? it : best), { choice: largest, total: Infinity }).choice;
};
