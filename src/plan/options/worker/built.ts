/** Makes an option today's setup. */
import { type ProposalEntries, tidyProposal } from '../../../simulation/domain/targets/proposal.ts';
import { countsIn, pricesAfter } from '../../bill/model/entries.ts';
import {
  COLUMN_NAMES,
  todayOf,
  withOption,
  freeOptionName,
  billedNameOf,
} from '../../../simulation/domain/targets/options.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { PlanOption } from '../model/option.ts';
import { Biller } from '../../bill/worker/biller.ts';
import { isOnVmware } from '../../../simulation/replay/setup/platform.ts';
import { hasRealNames } from '../../../simulation/domain/import/real-names.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';

/** What was due once is paid. What is due each year has become part of the upkeep. */
const entriesAfter = (
  { ownLines = [], ...entries }: ProposalEntries = {},
  name: string,
  hosts: ReadonlySet<string>,
) =>
  tidyProposal({
    ...entries,
    unitPrices: pricesAfter(entries, name),
    oldHosts: entries.oldHosts?.filter((host) => hosts.has(host)),
    ownLines: ownLines.flatMap((line) => {
      if (!countsIn(line, name)) return line;
      return line.yearly ? { ...line, option: COLUMN_NAMES.today } : [];
    }),
  });

/** `before` names the option that keeps the earlier setup. */
export const builtSetupOf = (
  whole: Scenario,
  { name, kind, setup }: Pick<PlanOption, 'name' | 'kind' | 'setup'>,
  before: string,
): Scenario => {
  const biller = new Biller(todayOf(whole));
  const { today, baseline } = biller;
  const { description, library, removedFromLibrary, placement, runbook } = today;
  const { money, ...quoted } = biller.withQuotes(setup);
  const { stillDue: _, ...figures } = money ?? {};
  const built: Scenario = {
    ...quoted,
    name: today.name,
    description,
    library,
    removedFromLibrary,
    placement,
    runbook,
    money: money && figures,
    sites: setup.sites?.map((site) => (baseline.ownSites.has(site.name) ? { ...site, own: true } : site)),
    alreadyOwned: true,
    newestLicenses: true,
    keepsPlatform: isOnVmware(setup) ? today.keepsPlatform : undefined,
    ownedHardware: undefined,
    proposal: entriesAfter(
      today.proposal,
      billedNameOf(whole.options?.find((it) => it.name === name) ?? { name }),
      new Set(setup.hosts.map((it) => it.name)),
    ),
    options: whole.options,
    ...(hasRealNames(today) && { realNames: true }),
  };
  const others = kind === 'suggested' ? built : withOption(built, null, name);
  const read = parseScenario(
    toFile(withOption(others, { name: freeOptionName(before, others.options), former: true, setup: today })),
  );
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};
