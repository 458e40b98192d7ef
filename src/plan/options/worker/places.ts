/** What a suggestion with new hosts keeps besides the company: its sites and links, and all that stands in them. */
import type { Scenario, ScenarioServer } from '../../../simulation/domain/scenario.ts';
import type { Baseline } from '../../bill/worker/baseline.ts';
import { assumes } from '../../bill/worker/invented.ts';
import { mainSiteOf } from '../../../simulation/what-if/changes/backups.ts';
import { storesOf } from '../../../simulation/domain/backup/stores.ts';
import { storedTargets } from '../../../simulation/domain/targets/stored-targets.ts';

/** `main` is the site of the new hosts. */
export type Places = { main: string | undefined; parts: Partial<Scenario> };

/** An import invents this domain controller. A design is no import, so the row itself must say that it is a guess. */
const asGuess = (server: ScenarioServer, { imported }: Baseline): ScenarioServer =>
  server.name === 'DC1' && assumes(imported, 'directory') ? { ...server, assumed: ['name'] } : server;

/** A buyer need not rent a site that holds nothing but hosts and servers. */
export const keptPlacesOf = (setup: Scenario, baseline: Baseline): Places => {
  const { sites, siteLinks, servers, backupStores, equipment, newestLicenses } = setup;
  const main = mainSiteOf(setup);
  const isUsed = (name: string) =>
    [...storesOf(setup), ...(equipment ?? [])].some(({ site }) => site === name);
  const kept = sites?.filter(
    ({ name }) =>
      baseline.owned !== undefined || name === main || baseline.ownSites.has(name) || isUsed(name),
  );
  const isKept = (site: string | undefined) => site === undefined || kept!.some(({ name }) => name === site);
  const staying = servers?.filter(({ site }) => isKept(site));
  const parts = {
    ...storedTargets(setup),
    sites: kept,
    siteLinks: siteLinks?.filter(({ between }) => between.every(isKept)),
    servers: (staying?.length ? staying : servers?.map((it) => ({ ...it, site: main })))?.map((it) =>
      asGuess({ ...it, reachableAtMs: 0 }, baseline),
    ),
    backupStores,
    equipment,
    newestLicenses,
  };
  return { main, parts };
};
