/**
 * A table with measured load suits both the import and the assessment, so the import offers to switch to the
 * assessment.
 */
import { useEffect, useState } from 'react';
import type { InventorySource } from '../inventory/inventory.ts';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';

export type AssessmentHandoff = {
  fits: (source: InventorySource, signal: AbortSignal) => Promise<boolean>;
  open: (source: InventorySource) => void;
};

export function AssessmentOffer({
  source,
  way: { fits, open },
}: {
  source: InventorySource;
  way: AssessmentHandoff;
}) {
  const [fitting, setFitting] = useState<Blob | null>(null);
  useEffect(() => {
    const controller = new AbortController();
    // Errors are ignored: if the check fails, only the offer is missing.
    fits(source, controller.signal).then(
      (does) => does && setFitting(source.content),
      () => {},
    );
    return () => controller.abort();
  }, [source, fits]);
  return (
    fitting === source.content && (
      <p className="import-offer">
        This table has measured load. The import keeps each server at its full size; the assessment sizes it
        by its load. <LinkButton onClick={() => open(source)}>Assess these servers instead</LinkButton>
      </p>
    )
  );
}
