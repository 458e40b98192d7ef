/** The file that the command "Use this design" opens. */
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { evidenceAfter } from './platforms.ts';
import type { DesignColumn, Recommendation } from './recommend.ts';

const SUFFIX = ', as planned';

/** Returns the amount due now. A newly built design always opens with Hyper-V, so its Hyper-V bill counts. */
const dueFor = (chosen: DesignColumn, all: readonly DesignColumn[]): number => {
  const { source } = chosen.design;
  return (
    source.kind === 'new'
      ? all.find(({ design }) => design.source === source && !design.staysOnVmware)!
      : chosen
  ).bill.now;
};

/** `scenario` is that of the recommended design. */
export const openedFile = (
  scenario: Scenario,
  { targets, alreadyOwned, keeps, recommended, all, excluded }: Recommendation,
): Scenario => ({
  ...scenario,
  name: scenario.name.replace(SUFFIX, '').slice(0, 60) + SUFFIX,
  targets: targets!,
  alreadyOwned,
  keepsStorage: keeps.storage,
  keepsPlatform: keeps.platform,
  ...(alreadyOwned && {
    money: { ...scenario.money, stillDue: dueFor(recommended!, [...excluded, ...all]) },
    ownedHardware: undefined,
    applied: undefined,
    evidence: evidenceAfter(recommended!, scenario),
  }),
});
