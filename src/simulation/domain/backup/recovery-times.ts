/** How long each part of a recovery takes. The user can change them among the figures of Cost. */
import { FIGURES } from '../business-figures/figures.ts';
import type { FigureName, OwnMoney } from '../business-figures/money.ts';
import { DAY, HOUR, MINUTE, type SimMs } from '../units.ts';

const FIGURE_OF = {
  replaceArray: ['arrayReplaceHours', HOUR],
  replaceLocalDisks: ['localDisksMinutes', MINUTE],
  replaceSite: ['siteDestroyedMinutes', MINUTE],
  repairHost: ['serverStopsMinutes', MINUTE],
  decideForSite: ['siteDecisionMinutes', MINUTE],
  decideForHost: ['standbyMinutes', MINUTE],
  firstRestore: ['firstRestoreHours', HOUR],
  breakIn: ['breakInDays', DAY],
  notice: ['attackNoticedHours', HOUR],
  contain: ['containHours', HOUR],
  repairDirectory: ['directoryRepairHours', HOUR],
  install: ['installHours', HOUR],
} as const satisfies Record<string, readonly [FigureName, SimMs]>;

export const recoveryTime = (money: Readonly<OwnMoney> | undefined, part: keyof typeof FIGURE_OF): SimMs => {
  const [name, unit] = FIGURE_OF[part];
  return Math.round((money?.[name] ?? FIGURES[name].defaultValue) * unit);
};
