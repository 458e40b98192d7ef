/** What Cost needs of the datacenter's file: whether it was imported, and the change that was applied last. */
import { useSavedActions } from '../../client/dated.ts';
import { importedCostsText, type CostedFile } from '../../domain/imported-costs.ts';
import type { Scenario } from '../../domain/scenario.ts';

// The contract describes a saved datacenter only as an object.
const useFile = () =>
  (useSavedActions().data as { datacenter?: CostedFile & Pick<Scenario, 'applied'> } | undefined)?.datacenter;

/** Empty unless the datacenter was imported. */
export const useImportedCosts = (): string => {
  const file = useFile();
  return file ? importedCostsText(file) : '';
};

export const useLastChange = () => useFile()?.applied?.at(-1);
