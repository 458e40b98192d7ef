import type { AdapterSettings, VmAdapter } from './vm-devices.ts';

/**
 * Returns the existing adapter for each entry of `settings`: the one with the same MAC address, else the one at the
 * same index, unless another entry matches that by address.
 */
export const matchAdapters = (
  settings: readonly AdapterSettings[],
  present: readonly VmAdapter[],
): (VmAdapter | undefined)[] => {
  const byMac = settings.map(({ mac }) => present.find((it) => it.mac === mac));
  return byMac.map(
    (found, place) => found ?? (byMac.includes(present[place]) ? undefined : present.at(place)),
  );
};
