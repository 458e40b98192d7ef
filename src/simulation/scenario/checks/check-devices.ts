/** Checks the MAC addresses, ISO images and start actions of virtual machines. */
import { poolMac } from '../../domain/machines/mac-addresses.ts';
import { checkKnown } from './check-names.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';

const checkAddresses = ({ vms }: DatacenterFile, report: ReportProblem): void => {
  if (vms.every(({ adapters }) => adapters === undefined)) return;
  // Ids follow the order of the file, and with them the addresses from the pool.
  const owners = new Map(
    vms.flatMap(({ name, adapters }, i) => (adapters ? [] : [[poolMac(`vm:${i + 1}`, 0), name]])),
  );
  vms.forEach(({ name, adapters = [] }, i) =>
    adapters.forEach(({ macType, mac }, position) => {
      if (mac === null) return;
      const path = ['vms', i, 'adapters', position, 'mac'];
      if (macType === 'dynamic')
        report(
          path,
          'The host chooses a dynamic MAC address.',
          'Remove this field, or set "macType" to "static".',
        );
      else if (owners.has(mac))
        report(
          path,
          `An adapter of ${owners.get(mac)} already has this MAC address.`,
          'Enter a different address.',
        );
      owners.set(mac, name);
    }),
  );
};

export const checkDevices = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  checkAddresses(file, report);
  const images = new Map([...index.library].filter(([, item]) => 'kind' in item && item.kind === 'iso'));
  for (const list of ['vms', 'orders'] as const)
    file[list].forEach((it, i) => {
      // A host keeps its copy of an image that was removed from the library.
      if (
        'dvd' in it &&
        it.dvd &&
        !(it.dvd.source === 'host' && file.removedFromLibrary?.includes(it.dvd.iso))
      )
        checkKnown(it.dvd.iso, images, 'ISO image', [list, i, 'dvd', 'iso'], report);
    });
  file.vms.forEach(({ startsIfRunning, highlyAvailable, on }, i) => {
    if (startsIfRunning && highlyAvailable && index.clusterOf.has(on))
      report(
        ['vms', i, 'startsIfRunning'],
        'A highly available virtual machine is started by its cluster.',
        'Remove this field, or set "highlyAvailable" to false.',
      );
  });
};
