/** The times in which users were without a service, for the head of a report. */
import { LONGEST_PAUSE_MS } from '../../domain/outages/chronicle.ts';
import { wholeOutages } from '../../domain/outages/recent.ts';
import type { Report } from '../../domain/outages/report.ts';
import { countedUnder, isUnpriced } from '../../domain/services/counted-under.ts';
import { atOnce } from '../../domain/slices.ts';
import { serviceDowntime } from '../../engine/answers/recent.ts';
import { servicesIn } from '../../engine/business/services/defined.ts';
import { serviceOutages } from '../../engine/business/services/outages.ts';
import type { World } from '../../engine/kernel/world.ts';
import { expectedStretches } from '../../engine/business/services/states.ts';

export const servicesDownIn = (world: World): Report['services'] => {
  const { now, servers, guestClusters } = world;
  const all = servicesIn(world);
  const unpriced = new Set(
    all.flatMap((it) => (isUnpriced({ ...it, countedUnder: countedUnder(it, all) }) ? it.name : [])),
  );
  const withoutVm = atOnce(serviceOutages(world)).filter(
    ({ member, planned }) =>
      member && !planned && (Object.hasOwn(servers, member) || Object.hasOwn(guestClusters, member)),
  );
  const { stretches } = atOnce(expectedStretches(world, 0, now + 1));
  const recoveries = Map.groupBy(
    stretches.filter(({ recovering }) => recovering),
    ({ service }) => service,
  );
  return atOnce(serviceDowntime(world))
    .flatMap(({ of: name, spans }) =>
      wholeOutages(spans.filter(({ from, to }) => (to ?? Infinity) - from > LONGEST_PAUSE_MS)).map(
        ({ from, to }) => ({
          name,
          from,
          ms: (to ?? now) - from,
          isOpen: to === null,
          reconnects: (recoveries.get(name) ?? []).some((it) => (to === null ? it.to > now : it.to === to)),
          isUnpriced: unpriced.has(name),
          cause:
            withoutVm.find((it) => it.name === name && it.from <= from && from < (it.to ?? Infinity))
              ?.cause ?? '',
        }),
      ),
    )
    .sort((a, b) => b.ms - a.ms);
};
