/** Bills and designs for tests that need no search. */
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { runToCompletion } from '../../../../lib/slices.ts';
import type { Bill, LineKey, BillLine } from '../../../bill/model/bill.ts';
import { Biller } from '../../../bill/worker/biller.ts';
import { movedToHyperV } from '../../../../simulation/replay/setup/platform.ts';
import type { HardwareDesign } from '../hardware-design.ts';
import { DesignList } from '../designs.ts';
import { PlayCache } from '../play-cache.ts';
import { BuildCache } from '../new-designs.ts';

/** The bill of a setup as it is, or of `option` against it. */
export const billIn = (today: Scenario, option = today): Bill => new Biller(today).billOf(option);

export const boughtNew = (setup: Scenario): Bill => billIn({ ...setup, alreadyOwned: false });

/** The bill of an import from VMware, if its hosts move to Hyper-V as they are. */
export const movedBillIn = (today: Scenario): Bill => billIn(today, movedToHyperV(today));

export const lineIn = ({ lines }: Bill, key: LineKey): BillLine | undefined =>
  lines.find((it) => it.key === key);

/** All hardware that a search may try on a platform, also that with copies. */
export const designsIn = (setup: Scenario, stays = false): HardwareDesign[] => {
  const bases = runToCompletion(
    new DesignList(
      { biller: new Biller(setup), cache: new PlayCache(), builds: new BuildCache() },
      stays,
    ).all(),
  );
  return [...bases, ...bases.flatMap((it) => runToCompletion(it.withCopies()))];
};

export const memoryIn = ({ hosts }: Scenario): number[] => hosts.map(({ ramMB }) => ramMB / 1_024);
