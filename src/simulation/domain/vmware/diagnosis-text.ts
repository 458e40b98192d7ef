/** The texts for what keeps ESX virtual machines down. VMware HA has no votes, so no text mentions quorum. */
import type { AbsentHost } from '../diagnosis.ts';
import {
  absentText,
  timeLeftText,
  type Explanation,
  type Verbs,
  type TextContext,
} from '../diagnosis/wording.ts';
import type { HostId } from '../ids.ts';
import type { HaRestart } from './esx.ts';

export type EsxBlocker =
  /** VMware HA will restart the virtual machine, because `host` has failed. */
  | ({ kind: 'haRestart'; host: HostId } & HaRestart)
  /** All hosts of its VMware cluster are absent. `isAwaited`: VMware HA will restart it when one is back. */
  | { kind: 'noEsxHost'; hosts: AbsentHost[]; isAwaited: boolean };

type EsxTextContext = TextContext & { who: string; subject: string; v: Verbs; one: Verbs };

export const explainEsx = (blocker: EsxBlocker, context: EsxTextContext): Explanation => {
  const { who, subject, v, one, nameOf, now } = context;
  if (blocker.kind === 'noEsxHost')
    return {
      reason: `${subject} ${v.cannot} start because no host of ${v.its} VMware cluster ${one.is} running: ${absentText(blocker.hosts, context)}.`,
      next: blocker.isAwaited ? `VMware HA will restart ${v.them} when a host is back.` : '',
    };
  const host = nameOf(blocker.host);
  const left = timeLeftText(blocker.until - now);
  switch (blocker.step) {
    case 'detecting':
      return {
        reason: `VMware HA no longer ${one.receives} heartbeats from ${host}.`,
        next: `It will declare the host failed in ${left}.`,
      };
    case 'placing':
      return { reason: `VMware HA ${one.is} choosing a host on which to restart ${who}.`, next: '' };
    case 'waiting':
      return {
        reason: `${subject} ${v.is} waiting for the next attempt of VMware HA.`,
        next: `Start ${v.them}, or wait ${left}.`,
      };
  }
};
