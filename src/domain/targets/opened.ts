/** The file that Use this design opens. */
import type { Scenario } from '../scenario.ts';
import { evidenceAfter } from './platforms.ts';
import type { Column, Recommendation } from './recommend.ts';

const SUFFIX = ', as planned';

/** A design that is built anew always opens with Hyper-V, which comes first among those with its source. */
const dueFor = (chosen: Column, all: readonly Column[]): number => {
  const { source } = chosen.design;
  return (source.kind === 'new' ? all.find(({ design }) => design.source === source)! : chosen).bill.now;
};

/** `scenario` is that of the recommended design. */
export const openedFile = (
  scenario: Scenario,
  { targets, alreadyOwned, recommended, all }: Recommendation,
): Scenario => ({
  ...scenario,
  name: scenario.name.replace(SUFFIX, '').slice(0, 60) + SUFFIX,
  targets: targets!,
  alreadyOwned,
  ...(alreadyOwned && {
    money: { ...scenario.money, stillDue: dueFor(recommended!, all) },
    ownedHardware: undefined,
    applied: undefined,
    evidence: evidenceAfter(recommended!, scenario),
  }),
});
