/** The targets that apply to a service in a failure: its own, or else those of the datacenter. */
import type { FailureKind } from '../failures/strike.ts';
import type { Service } from '../services/service.ts';
import type { TargetName, Targets } from './targets.ts';

export const OWN_TARGET_LABELS = {
  downtimeMinutes: 'Downtime allowed',
  disasterMinutes: 'Downtime allowed in a disaster',
  lostWorkMinutes: 'Lost work allowed',
};
export type OwnTargetName = keyof typeof OWN_TARGET_LABELS;
export const OWN_TARGET_NAMES = Object.keys(OWN_TARGET_LABELS) as OwnTargetName[];

export type OwnTargets = Pick<Service, OwnTargetName>;

/** In minutes; null allows anything. */
export type AppliedTarget = { minutes: number | null; lostWorkMinutes: number | null; isOwn: boolean };

export const hasOwnTargets = (service: OwnTargets): boolean =>
  OWN_TARGET_NAMES.some((name) => service[name] !== undefined);

const DOWNTIMES: Record<FailureKind, TargetName> = {
  host: 'hostMinutes',
  storage: 'storageMinutes',
  patching: 'patchingMinutes',
  array: 'siteMinutes',
  site: 'siteMinutes',
  ransomware: 'attackMinutes',
};

const ownDowntimeOf = ({ downtimeMinutes, disasterMinutes }: OwnTargets, failure: FailureKind) => {
  if (failure === 'patching') return undefined;
  return DOWNTIMES[failure] === 'siteMinutes' ? (disasterMinutes ?? downtimeMinutes) : downtimeMinutes;
};

/** No service has targets of its own for an attack. Accepting any other failure also accepts its lost work. */
export const targetFor = (
  service: OwnTargets,
  failure: FailureKind,
  targets: Targets | null | undefined,
): AppliedTarget => {
  const shared = targets?.[DOWNTIMES[failure]] ?? null;
  if (failure === 'ransomware')
    return { minutes: shared, lostWorkMinutes: targets?.attackLostWorkMinutes ?? null, isOwn: false };
  const own = ownDowntimeOf(service, failure);
  const ownLoss = failure === 'patching' ? undefined : service.lostWorkMinutes;
  const minutes = own ?? shared;
  return {
    minutes,
    lostWorkMinutes: ownLoss ?? (minutes === null ? null : (targets?.lostWorkMinutes ?? null)),
    isOwn: (own ?? ownLoss) !== undefined,
  };
};
