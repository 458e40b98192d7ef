import type { FabricKey } from '../records/hardware.ts';

/** The names of the fabrics, with their nominal line rates in one direction. */
export const FABRIC_NAMES: Record<FabricKey, string> = {
  'iscsi-1g': 'iSCSI, 1 Gbit/s',
  'iscsi-2x1g': 'iSCSI, 2 × 1 Gbit/s',
  'iscsi-10g': 'iSCSI, 10 Gbit/s',
  'fc-1g': 'Fibre Channel, 1 Gbit/s',
  'fc-2g': 'Fibre Channel, 2 Gbit/s',
  'fc-4g': 'Fibre Channel, 4 Gbit/s',
  'fc-8g': 'Fibre Channel, 8 Gbit/s',
  'sas-3g': 'SAS, 3 Gbit/s',
  'iscsi-25g': 'iSCSI, 25 Gbit/s',
  'iscsi-100g': 'iSCSI, 100 Gbit/s',
  'fc-16g': 'Fibre Channel, 16 Gbit/s',
  'fc-32g': 'Fibre Channel, 32 Gbit/s',
  pool: 'Storage Spaces Direct',
};

/** Returns the name of a fabric. Where it counts adapters, the real number replaces the 2, since a host can get more. */
export const fabricText = (fabric: FabricKey, paths: number): string =>
  FABRIC_NAMES[fabric].replace('2 ×', `${paths} ×`);

/** The fabrics that can be chosen. A host gets `pool` only by becoming a server of a pool. */
export type ArrayFabric = Exclude<FabricKey, 'pool'>;
export const FABRIC_KEYS = Object.keys(FABRIC_NAMES).filter((key) => key !== 'pool') as [
  ArrayFabric,
  ...ArrayFabric[],
];
