/**
 * Checks the IP addresses that cmdlets take. Hosts and clusters have no simulated addresses, so only their subnets can
 * be checked.
 */
import { ADDRESS_PATTERN, isInSubnet } from '../../simulation/domain/replica/address.ts';
import { listed } from '../../simulation/domain/text/listed.ts';
import type { Connection } from '../connection/connection.ts';
import { refusedInWindows } from '../language/unlike-windows.ts';
import type { ProgramCall } from '../programs/arguments.ts';
import { failure, type Host } from './hosts.ts';

export const isIn = (address: string, subnet: string): boolean =>
  ADDRESS_PATTERN.test(address) && isInSubnet(address, subnet);

/** The subnets of those ports that are connected to a network. */
export const subnetsOf = async (c: Connection, ports: Host['nics']): Promise<string[]> => {
  const networks = await c.table('networks');
  return [
    ...new Set(
      ports.flatMap(({ network, subnet }) => subnet ?? (network ? networks.get(network)!.subnet : [])),
    ),
  ];
};

export const StaticAddress = {
  type: 'string',
  list: true,
  help: 'Checked, but not stored. Without it, Windows asks DHCP.',
} as const;

/** Throws for a text that is not an IP address, and warns of an address that none of the hosts could bring online. */
export async function checkStaticAddresses(
  call: ProgramCall,
  addresses: readonly string[] | undefined,
  hosts: readonly Host[],
): Promise<void> {
  const ports = hosts.flatMap(({ nics }) => nics.filter(({ purpose }) => purpose === 'parent'));
  const subnets = await subnetsOf(call.context, ports);
  for (const input of addresses ?? []) {
    // Windows also takes a prefix length, and IPv6.
    const [address] = input.split('/');
    if (!ADDRESS_PATTERN.test(address) && !/^[\da-f]*:[\da-f:]+$/i.test(address))
      throw failure(
        `-StaticAddress '${input}' is not an IP address. Enter one, or leave the parameter out.`,
        input,
      );
    if (subnets.length > 0 && !subnets.some((subnet) => isIn(address, subnet)))
      await call.warning(
        refusedInWindows(`${input} is not on a network for clients. Use an address in ${listed(subnets)}.`),
      );
  }
}
