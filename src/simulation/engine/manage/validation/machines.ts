import {
  listedNames,
  note,
  oncePerContext,
  checkResult,
  verb,
  warning,
  type ValidationCheck,
  type ValidationContext,
} from './context.ts';
import { allWhere } from '../../kernel/small-tables.ts';
import { OS_NAMES } from '../../../domain/versions/cluster-os.ts';
import { GUESTS } from '../../../domain/machines/guests.ts';
import { firstHostOf, isSupported, isTooNew } from '../../../domain/machines/supported-guests.ts';

export type Machine = ValidationContext['world']['vms'][string];

/** The highly available virtual machines of the cluster. */
export const vmsOf = oncePerContext(({ world, cluster }): Machine[] => {
  const groups = new Set<string | null>(cluster.groups);
  return allWhere(world.vms, ({ group }) => groups.has(group));
});

export const unsupportedGuests = (context: ValidationContext) => {
  const { os } = context.cluster;
  const unsupported = vmsOf(context).filter(({ guest }) => !isSupported(guest, os));
  return [...Map.groupBy(unsupported, ({ guest }) => guest)].map(([guest, vms]) =>
    warning(
      vms,
      `${listedNames(vms)} ${verb(vms, 'runs', 'run')} ${GUESTS[guest].label}, which is not a supported guest on ${OS_NAMES[os]}.`,
      isTooNew(guest, os)
        ? `Use hosts with ${OS_NAMES[firstHostOf(guest)]} or later.`
        : 'Upgrade the operating system of the guest.',
    ),
  );
};

export const integrationComponents: ValidationCheck = (context) => {
  const without = vmsOf(context).filter(({ integrationServices }) => !integrationServices);
  return checkResult(
    'All virtual machines have integration components.',
    without.length === 0
      ? []
      : [
          note(
            without,
            `${listedNames(without)} ${verb(without, 'has', 'have')} no integration components.`,
            'Install them on the Integration tab of the virtual machine while it is off.',
          ),
        ],
  );
};

export const localImages: ValidationCheck = (context) => {
  const held = vmsOf(context).filter(({ dvd }) => dvd?.host);
  return checkResult(
    'No highly available virtual machine has an ISO image from the disk of a host.',
    held.length === 0
      ? []
      : [
          warning(
            held,
            `${listedNames(held)} ${verb(held, 'has', 'have')} an ISO image from the disk of one host, and can start on no other.`,
            'Eject the image, or share it from the library.',
          ),
        ],
  );
};
