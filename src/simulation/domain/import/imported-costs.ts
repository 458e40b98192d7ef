/**
 * The caveat that Options and the simulated years show for an imported datacenter, whose figures could otherwise be
 * mistaken for the owner's own.
 */
import type { Scenario } from '../scenario.ts';

/** `app` is left out in a file, where the default is none. */
export type CostedFile = Pick<Scenario, 'assumptions' | 'evidence' | 'services'> & {
  vms: readonly { app?: string }[];
};

const assumedText = (hasArrays: boolean): string =>
  `This datacenter was imported. Its ${hasArrays ? 'arrays, ' : ''}networks, domain controller, failure rates and prices are our assumptions, so these figures do not describe your own cluster.`;
const NONE_COUNTED =
  'Availability and the cost of downtime count none of the imported virtual machines until you add them to a service.';

/** Returns an empty text for a datacenter that was not imported. */
export const importedCostsText = ({ assumptions, evidence, services, vms }: CostedFile): string => {
  if (assumptions === undefined) return '';
  // An import without evidence comes from a version without pools, and always has an array.
  const assumed = assumedText(evidence === undefined || assumptions.some(({ topic }) => topic === 'array'));
  return services === undefined && vms.every(({ app = 'none' }) => app === 'none')
    ? `${assumed} ${NONE_COUNTED}`
    : assumed;
};
