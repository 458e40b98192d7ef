import type { WindowTools } from '../../console/routing/slots.ts';
import type { PlanDialog } from './import-dialog.ts';
import { useLostReview } from '../import/views/lost-review.ts';

/** Offers to begin again if a reload interrupted an import. */
export function LostImport({ onOpen }: WindowTools<PlanDialog>) {
  useLostReview(() => onOpen({ kind: 'import' }));
  return null;
}
