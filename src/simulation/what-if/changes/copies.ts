/** Changes that make a datacenter's existing copies more current. */
import { FREQUENCIES } from '../../domain/replica/replica.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { DEFAULT_SITE } from '../../domain/sites/new-site.ts';
import type { ScenarioEdit } from './edit.ts';

/** A round trip of 5 ms, the usual limit for synchronous replication. */
const MAX_KM = 500;

export const COPY_EDITS = {
  frequentReplicas: ({ vms }) => {
    const slow = vms.flatMap(({ replica }) =>
      replica && replica.frequencySeconds > FREQUENCIES[0] ? replica : [],
    );
    if (slow.length === 0) return 'No replica could be sent more often.';
    for (const replica of slow) replica.frequencySeconds = FREQUENCIES[0];
  },

  continuousCopy: ({ arrays }) => {
    const slow = arrays.flatMap(({ replication }) => (replication?.kind === 'scheduled' ? replication : []));
    if (slow.length === 0) return 'No array replicates on a schedule.';
    for (const replication of slow) replication.kind = 'asynchronous';
  },

  synchronousCopy: ({ arrays, siteLinks = [] }) => {
    const slow = arrays.filter(({ replication }) => replication && replication.kind !== 'synchronous');
    if (slow.length === 0) return 'No array has a copy that lags.';
    for (const { site, replication } of slow) {
      const ends = [site, arrays.find(({ name }) => name === replication!.to)!.site];
      for (const link of siteLinks.filter(({ between }) => between.every((it) => ends.includes(it)))) {
        if (link.km > MAX_KM) return `${link.name} is too long for synchronous replication.`;
        link.mbits = Math.max(link.mbits, DEFAULT_SITE.mbits);
      }
      replication!.kind = 'synchronous';
    }
  },
} satisfies Record<string, ScenarioEdit<Scenario>>;
