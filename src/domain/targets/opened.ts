/** The file that Use this design opens. */
import type { Scenario } from '../scenario.ts';
import { evidenceAfter } from './platforms.ts';
import type { Recommendation } from './recommend.ts';

const SUFFIX = ', as planned';

/** `scenario` is that of the recommended design. */
export const openedFile = (
  scenario: Scenario,
  { targets, alreadyOwned, recommended }: Recommendation,
): Scenario => ({
  ...scenario,
  name: scenario.name.replace(SUFFIX, '').slice(0, 60) + SUFFIX,
  targets: targets!,
  alreadyOwned,
  ...(alreadyOwned && {
    money: { ...scenario.money, stillDue: recommended!.bill.now },
    ownedHardware: undefined,
    applied: undefined,
    evidence: evidenceAfter(recommended!, scenario),
  }),
});
