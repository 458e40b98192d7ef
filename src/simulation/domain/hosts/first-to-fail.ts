import type { Host } from '../records/hardware.ts';

/** Returns the host whose failure is shown first: the second node with virtual machines, or else the only one. */
export const firstToFail = <H extends Pick<Host, 'node'> & { vms: readonly unknown[] }>(
  hosts: Iterable<H>,
): H | undefined => {
  const nodes = [...hosts].filter(({ node, vms }) => node !== null && vms.length > 0);
  return nodes.at(1) ?? nodes.at(0);
};
