/** Keeps a storage switch out of the bill for a second path of imported hosts. */
import type { HostSize } from '../../../simulation/domain/business-figures/designs.ts';
import { type BillInput, hostSizesOf } from './bill-input.ts';

/**
 * A simulated path has its own switch, but no export shows storage switches, and a SAS array has none. With two switches
 * for each purpose, which gives the machines a second one, a host on owned storage therefore lacks only an adapter.
 */
export const withAdaptersOnly = (input: BillInput): BillInput => {
  const { design, owned, isRebuilt } = input;
  const ports = hostSizesOf(owned).flatMap((host) => host.ports.filter((it) => it.switch !== null));
  if (isRebuilt || !ports.some(({ use }) => use === 'office')) return input;
  const had = new Set(ports.flatMap((it) => (it.use === 'storage' ? it.switch : [])));
  const cabled = (host: HostSize): HostSize =>
    host.ports.some((it) => had.has(it.switch))
      ? {
          ...host,
          ports: host.ports.map((it) =>
            it.use === 'storage' && !had.has(it.switch) ? { ...it, switch: null } : it,
          ),
        }
      : host;
  return {
    ...input,
    design: { ...design, pools: design.pools.map((it) => ({ ...it, hosts: it.hosts.map(cabled) })) },
  };
};
