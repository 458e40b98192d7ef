import type { Members } from '../../domain/weak-points/page/rows.ts';
import type { Drawing } from '../plan-picture/drawing.ts';

/** The clusters of some drawings, for `rowsOf`. All hosts outside of clusters count as one. */
export const membersOf = (drawings: readonly Drawing[]): Members[] =>
  Array.from(
    Map.groupBy(drawings, ({ cluster }) => cluster),
    ([cluster, own]) => {
      const sites = own.flatMap((drawing) => drawing.sites);
      const hosts = sites.flatMap((site) => site.hosts);
      return {
        cluster,
        hosts: new Set(hosts.map(({ name }) => name)),
        machines: new Set(hosts.flatMap(({ machines }) => machines)),
        copied: new Set(
          sites.flatMap(({ arrays }) => arrays.flatMap(({ name, copyTo }) => (copyTo ? name : []))),
        ),
      };
    },
  );
