/** The input of the service dialog, and its conversion to settings. */
import { readAmount, typedText } from '../../../simulation/domain/business-figures/typed-amount.ts';
import type { MemberId, Service } from '../../../simulation/domain/services/service.ts';
import {
  listsOf,
  SERVICE_LIMITS,
  DEFAULT_SERVICE,
  type ServiceSettings,
} from '../../../simulation/domain/services/settings.ts';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';

/** `holds` is in minutes, and `recovers` in seconds. */
export type DependencyDraft = { service: string; isNeeded: boolean; holds: string; recovers: string };

export const NUMBERS = {
  users: { unit: 'count', min: 0, max: SERVICE_LIMITS.users },
  workLostPercent: { unit: 'percent', min: 0, max: 100 },
  salesLostPercent: { unit: 'percent', min: 0, max: 100 },
} as const;

export type ServiceDraft = Pick<Service, 'name' | 'split' | 'curve' | 'client'> &
  Record<keyof typeof NUMBERS, string> & {
    machines: readonly MemberId[];
    dependencies: readonly DependencyDraft[];
  };

export type ServiceField = 'name' | 'machines' | 'dependencies' | keyof typeof NUMBERS;
export type ServiceFieldProblems = Partial<Record<ServiceField, string>>;

export const newDependency = (service: string, isNeeded = true): DependencyDraft => ({
  service,
  isNeeded,
  holds: '0',
  recovers: '0',
});

export const draftOf = (service: Service | null): ServiceDraft => {
  const { name, machines, split, curve, client, needs, uses, ...numbers } = service ?? {
    ...DEFAULT_SERVICE,
    name: '',
    machines: [],
  };
  const needed = needs.map(({ service, holdsMs, recoversMs }) => ({
    ...newDependency(service),
    holds: typedText(holdsMs / MINUTE),
    recovers: typedText(recoversMs / SECOND),
  }));
  return {
    name,
    machines,
    split,
    curve,
    client,
    users: typedText(numbers.users),
    workLostPercent: typedText(numbers.workLostPercent),
    salesLostPercent: typedText(numbers.salesLostPercent),
    dependencies: [...needed, ...uses.map((service) => newDependency(service, false))],
  };
};

/** Parses the draft. The settings are valid only if there are no problems. */
export const readServiceDraft = (
  draft: ServiceDraft,
): { settings: ServiceSettings; problems: ServiceFieldProblems } => {
  const { name, machines, split, curve, client, dependencies } = draft;
  const problems: ServiceFieldProblems = name.trim() === '' ? { name: 'Enter a name.' } : {};
  const read = (
    field: ServiceField,
    text: string,
    figure: Parameters<typeof readAmount>[1],
    about = '',
  ): number => {
    const typed = readAmount(text, figure, '');
    if ('value' in typed) return typed.value;
    problems[field] ??= about + typed.problem;
    return 0;
  };
  const whole = (field: keyof typeof NUMBERS): number => {
    const value = read(field, draft[field], NUMBERS[field]);
    if (!Number.isInteger(value)) problems[field] = 'Enter a whole number.';
    return value;
  };
  const time = (service: string, text: string, unitMs: number): number =>
    Math.round(
      unitMs *
        read(
          'dependencies',
          text,
          { unit: 'number', min: 0, max: SERVICE_LIMITS.waitMs / unitMs },
          `${service}: `,
        ),
    );
  const settings = {
    name: name.trim(),
    ...listsOf(machines),
    split,
    curve,
    client,
    needs: dependencies
      .filter(({ isNeeded }) => isNeeded)
      .map(({ service, holds, recovers }) => ({
        service,
        holdsMs: time(service, holds, MINUTE),
        recoversMs: time(service, recovers, SECOND),
      })),
    uses: dependencies.filter(({ isNeeded }) => !isNeeded).map(({ service }) => service),
    users: whole('users'),
    workLostPercent: whole('workLostPercent'),
    salesLostPercent: whole('salesLostPercent'),
  };
  return { settings, problems };
};

/** Maps the field that an API refusal names to a field of the dialog. */
export const serviceFieldOf = (field: string | null): ServiceField | null => {
  const [first] = (field ?? '').split(/[.[]/);
  if (['vms', 'guestClusters', 'servers'].includes(first)) return 'machines';
  if (first === 'needs' || first === 'uses') return 'dependencies';
  return first === 'name' || first in NUMBERS ? (first as ServiceField) : null;
};
