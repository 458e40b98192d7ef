/** A fix that is applied to an owned datacenter still has to be bought, so the file remembers what there was before. */

import type { Scenario } from '../scenario.ts';

/** Fixes only append to the lists of a file, so places will do, which give no name away. `applied`: the earlier changes. */
export type OwnedHardware = {
  hosts: { ramMB: number; ports: number }[];
  arrays: { controllers: number }[];
  servers: number;
  applied: number;
};

export const hardwareOf = ({ hosts, arrays, servers, applied = [] }: Scenario): OwnedHardware => ({
  hosts: hosts.map(({ ramMB, nics }) => ({ ramMB, ports: nics.length })),
  arrays: arrays.flatMap(({ pool, controllers = 2 }) => (pool ? [] : { controllers })),
  servers: servers?.length ?? 1,
  applied: applied.length,
});
