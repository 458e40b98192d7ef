/** How a virtual machine gets its MAC addresses, and how its guest reacts to a new one. */
import type { CauseId, HostId, VmId } from '../../domain/ids.ts';
import { dynamicMac, hostPrefix, MAX_ADAPTERS, poolMac } from '../../domain/machines/mac-addresses.ts';
import { matchAdapters } from '../../domain/machines/match-adapters.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import {
  adapterObstacle,
  isBoundToMac,
  type AdapterSettings,
  type VmAdapter,
} from '../../domain/machines/vm-devices.ts';
import type { Ctx } from '../kernel/context.ts';

type Counter = Pick<Ctx, 'newNumber'>;

export const nextDynamicMac = (counter: Counter, host: HostId): string =>
  dynamicMac(host, counter.newNumber(`mac|${host}`));

/** At a cold start, a host replaces each dynamic address that is not from its own pool, and the guest sees the result. */
export const renewAddresses = (ctx: Ctx, vm: Vm, host: HostId, cause: CauseId): void => {
  for (const adapter of vm.adapters ?? []) {
    const was = adapter.mac;
    if (adapter.macType === 'dynamic' && !was.startsWith(hostPrefix(host))) {
      adapter.mac = nextDynamicMac(ctx, host);
      ctx.emit('vmMacRenewed', { vm: vm.id, host }, { data: { mac: adapter.mac, was }, cause });
    }
    if (adapter.guestMac === null || !isBoundToMac(vm.guest, adapter)) adapter.guestMac = adapter.mac;
  }
};

/** Returns the end of the text "SQL01 cannot be reached: …", or null if the adapters are not the reason. */
export const adapterProblem = (vm: Vm): { why: string } | null => {
  const obstacle = adapterObstacle(vm);
  if (obstacle === null) return null;
  if (obstacle === 'disconnected') return { why: 'no network adapter is connected' };
  const { mac, guestMac, dhcpReservation } = vm.adapters!.find(({ connected }) => connected)!;
  const bound = dhcpReservation ? 'its DHCP reservation is' : 'the network settings of its guest are';
  return { why: `${bound} for the MAC address ${guestMac}, but its adapter now has ${mac}` };
};

/** Returns the adapters that settings describe. `newDynamic` gives the address of an adapter that is added as dynamic. */
export const adaptersFrom = (
  settings: readonly AdapterSettings[],
  { id, present, newDynamic }: { id: VmId; present: readonly VmAdapter[]; newDynamic: () => string },
): VmAdapter[] => {
  const matched = matchAdapters(settings, present);
  const used = new Set([...settings, ...matched].map((it) => it?.mac));
  const free = Array.from({ length: MAX_ADAPTERS }, (_, place) => poolMac(id, place)).filter(
    (mac) => !used.has(mac),
  );
  return settings.map(({ macType, mac, dhcpReservation, connected }, place) => {
    const old = matched[place];
    const kept = macType === 'dynamic' || old?.macType === 'static' ? old?.mac : undefined;
    const address =
      macType === 'dynamic' ? (kept ?? newDynamic()) : (mac ?? kept ?? free.shift() ?? newDynamic());
    return { macType, mac: address, guestMac: old?.guestMac ?? null, dhcpReservation, connected };
  });
};
