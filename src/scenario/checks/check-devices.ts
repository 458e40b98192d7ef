/** Checks the MAC addresses, ISO images and start actions of virtual machines. */
import { poolMac } from '../../domain/machines/mac-addresses.ts';
import { known } from './check-names.ts';
import type { Index, Tell } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';

const checkAddresses = ({ vms }: DatacenterFile, tell: Tell): void => {
  if (vms.every(({ adapters }) => adapters === undefined)) return;
  // Ids follow the order of the file, and with them the addresses from the pool.
  const owners = new Map(
    vms.flatMap(({ name, adapters }, i) => (adapters ? [] : [[poolMac(`vm:${i + 1}`, 0), name]])),
  );
  vms.forEach(({ name, adapters = [] }, i) =>
    adapters.forEach(({ macType, mac }, place) => {
      if (mac === null) return;
      const path = ['vms', i, 'adapters', place, 'mac'];
      if (macType === 'dynamic')
        tell(
          path,
          'The host chooses a dynamic MAC address.',
          'Remove this field, or set "macType" to "static".',
        );
      else if (owners.has(mac))
        tell(
          path,
          `An adapter of ${owners.get(mac)} already has this MAC address.`,
          'Enter a different address.',
        );
      owners.set(mac, name);
    }),
  );
};

export const checkDevices = (file: DatacenterFile, index: Index, tell: Tell): void => {
  checkAddresses(file, tell);
  const images = new Map([...index.library].filter(([, item]) => 'kind' in item && item.kind === 'iso'));
  for (const list of ['vms', 'orders'] as const)
    file[list].forEach((it, i) => {
      if ('dvd' in it && it.dvd) known(it.dvd.iso, images, 'ISO image', [list, i, 'dvd', 'iso'], tell);
    });
  file.vms.forEach(({ startsIfRunning, highlyAvailable, on }, i) => {
    if (startsIfRunning && highlyAvailable && index.clusterOf.has(on))
      tell(
        ['vms', i, 'startsIfRunning'],
        'A highly available virtual machine is started by its cluster.',
        'Remove this field, or set "highlyAvailable" to false.',
      );
  });
};
