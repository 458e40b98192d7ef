/** How long each part of a recovery takes. The user can change them among the figures of Options. */
import type { FigureName, Figures } from '../business-figures/money.ts';
import { DAY, HOUR, MINUTE, type SimMs } from '../units.ts';

export const RECOVERY_FIGURES = {
  replaceArray: ['arrayReplaceHours', HOUR],
  replaceLocalDisks: ['localDisksMinutes', MINUTE],
  replaceSite: ['siteDestroyedMinutes', MINUTE],
  repairHost: ['serverStopsMinutes', MINUTE],
  decideForSite: ['siteDecisionMinutes', MINUTE],
  decideForHost: ['standbyMinutes', MINUTE],
  firstRestore: ['firstRestoreHours', HOUR],
  setUpBackupServer: ['backupServerHours', HOUR],
  breakIn: ['breakInDays', DAY],
  notice: ['attackNoticedHours', HOUR],
  contain: ['containHours', HOUR],
  repairDirectory: ['directoryRepairHours', HOUR],
  check: ['checkHours', HOUR],
  install: ['installHours', HOUR],
} as const satisfies Record<string, readonly [FigureName, SimMs]>;

/** Our fit to nine published recoveries (R-2107). `count`: the virtual machines and physical servers. */
export const containHoursOf = (count: number): number => Math.round(18 * Math.sqrt(count));

/** The steps that an earlier version stored are timed for these figures. */
export const EARLIER_TIMES = {
  containHours: 72,
  directoryRepairHours: 8,
  backupServerHours: 0,
  checkHours: 0,
} as const satisfies Partial<Figures>;

/** Real recoveries from ransomware took this much longer or shorter than ours, in eight of those nine cases. */
export const attackRangeOf = (ms: SimMs): [SimMs, SimMs] => [Math.round(ms / 2), 3 * ms];
