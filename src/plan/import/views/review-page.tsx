/** The import's review page: the result, the files that were read, the findings and the assumptions. */
import { useEffect, useRef } from 'react';
import { groupLoadText, NOTHING_TO_IMPORT, sizeText, totalsText } from '../inventory/review-text.ts';
import { FormRow } from '../../../console/ui/controls/form-row.tsx';
import { AssessmentOffer, type AssessmentHandoff } from './assessment-offer.tsx';
import { AssumedSection } from './assumed-section.tsx';
import { FileList } from './file-list.tsx';
import { FindingList } from './finding-list.tsx';
import { GroupTable } from './group-table.tsx';
import type { ColumnsComponent } from './read-table.tsx';
import type { ImportState } from './use-import.ts';

export type ReviewTools = { Columns: ColumnsComponent; assessment: AssessmentHandoff; onAdd: () => void };

type Shown = NonNullable<ImportState['shown']>;

const whyNothing = ({ inventory, review }: Shown): string => {
  if (review.groups.length > 0) return 'Select at least one cluster.';
  return inventory.files.some(({ problem }) => problem)
    ? 'The current datacenter remains open and was not changed.'
    : NOTHING_TO_IMPORT;
};

export function ReviewPage({
  importing,
  shown,
  assessment,
  ...tools
}: ReviewTools & { importing: ImportState; shown: Shown }) {
  const { inventory, review, file, sources } = shown;
  const { choices, choose } = importing;
  const sentence = useRef<HTMLHeadingElement>(null);
  // Takes the focus, because the button that had it was unmounted with the start page.
  useEffect(() => sentence.current?.focus(), []);
  return (
    <div className="import-review">
      <div className="import-result" role="status">
        <h3 ref={sentence} tabIndex={-1}>
          {file ? sizeText(review.size) : 'Nothing to import'}
        </h3>
        <p className="ui-muted">{file ? groupLoadText(review.size) : whyNothing(shown)}</p>
      </div>
      <div className="import-column">
        {sources.length === 1 && inventory.hosts.length === 0 && (
          <AssessmentOffer source={sources[0]} way={assessment} />
        )}
        <FileList {...tools} files={inventory.files} sources={sources} importing={importing}>
          {review.groups.length > 0 && <p>{totalsText(inventory)}</p>}
        </FileList>
        {file && (
          <FormRow label="Title" hint="Optional. The proposal has it on every page.">
            {(control) => (
              <input
                {...control}
                maxLength={60}
                value={choices.title ?? ''}
                onChange={({ target }) => choose({ ...choices, title: target.value })}
              />
            )}
          </FormRow>
        )}
        {review.groups.length > 1 && (
          <GroupTable
            groups={review.groups}
            leftOut={choices.leftOut}
            onChange={(leftOut) => choose({ ...choices, leftOut })}
          />
        )}
        <FindingList findings={review.findings} />
      </div>
      {file && (
        <AssumedSection
          facts={[...review.questions, ...review.read]}
          answers={choices.answers}
          onChange={(answers) => choose({ ...choices, answers })}
        />
      )}
    </div>
  );
}
