import type { DatacenterFiles } from '../../console/datacenters/datacenter-files.ts';
import type { ImportInput } from '../import/inventory/review.ts';

/** Returns the files and choices of the open datacenter, or null unless this browser imported it. */
export const importOf = ({ mine }: DatacenterFiles) => mine.imported() as Promise<ImportInput | null>;
