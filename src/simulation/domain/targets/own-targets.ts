/** The targets that a service has of its own. Cost and Continuity both judge by them. */
import type { Service } from '../services/service.ts';
import type { Targets } from './targets.ts';

export type OwnTargets = Pick<Service, 'downtimeMinutes' | 'lostWorkMinutes'>;

/** In minutes; null allows anything. */
export type AppliedTarget = { minutes: number | null; lostWorkMinutes: number | null; isOwn: boolean };

export const hasOwnTargets = ({ downtimeMinutes, lostWorkMinutes }: OwnTargets): boolean =>
  (downtimeMinutes ?? lostWorkMinutes) !== undefined;

/** A service without any target of its own has those of Cost, where an accepted risk also accepts its lost work. */
export const targetFor = (
  service: OwnTargets,
  name: Exclude<keyof Targets, 'lostWorkMinutes'>,
  targets: Targets | null | undefined,
): AppliedTarget => {
  if (hasOwnTargets(service))
    return {
      minutes: service.downtimeMinutes ?? null,
      lostWorkMinutes: service.lostWorkMinutes ?? null,
      isOwn: true,
    };
  const minutes = targets?.[name] ?? null;
  return { minutes, lostWorkMinutes: minutes === null ? null : targets!.lostWorkMinutes, isOwn: false };
};
