/** What the dialogs Save and Copy link share when they replace names. */
import { useEffect, useState } from 'react';
import { formatQuantity } from '../../format/format.ts';
import type { Replacement } from '../../runs/files/neutral/names.ts';
import { saveList } from '../../ui/grid/grid-export.ts';
import { LinkButton } from '../../ui/link-button.tsx';
import type { DatacenterFiles } from './datacenter-files.ts';
import './datacenters.css';

type Copy = Awaited<ReturnType<DatacenterFiles['withoutNames']>>;
type Replaced = { copy: Copy | null; failed: string | null };

/** Makes the copy with neutral names once, as soon as it is wanted. */
export const useReplacedNames = (files: DatacenterFiles, isWanted: boolean): Replaced => {
  const [replaced, setReplaced] = useState<Replaced>({ copy: null, failed: null });
  const isMissing = isWanted && replaced.copy === null && replaced.failed === null;
  useEffect(() => {
    if (isMissing)
      files.withoutNames().then(
        (copy) => setReplaced({ copy, failed: null }),
        (error: Error) => setReplaced({ copy: null, failed: error.message }),
      );
  }, [files, isMissing]);
  return replaced;
};

const saveNames = ({ names }: Copy): void =>
  saveList<Replacement>({
    label: 'Real names - do not send',
    rows: names,
    getRowId: ({ before }) => before,
    columns: [
      { id: 'after', title: 'Neutral name', value: ({ after }) => after },
      { id: 'before', title: 'Real name', value: ({ before }) => before },
    ],
  });

export function ReplacedNames({ copy, failed }: Replaced) {
  if (failed !== null)
    return (
      <p role="alert" className="app-problem">
        The names could not be replaced, so nothing was created. {failed}
      </p>
    );
  if (copy === null) return <p role="status">Replacing the names…</p>;
  const example = copy.names.find(({ before, after }) => before !== after);
  return (
    <>
      <p role="status">
        The copy has {formatQuantity(copy.names.length, 'neutral name')}
        {example && `, such as ${example.after} for ${example.before}`}. Addresses and hardware models are
        replaced, too, and descriptions are left out. Sizes, settings, times and cost figures stay.
      </p>
      {!copy.isSame && (
        <p role="alert" className="app-problem">
          The copy does not end in the current state. To replace the names in events, all actions were
          repeated, and they led to a different result. Open the copy and check it before you send it.
        </p>
      )}
      <p>
        <LinkButton onClick={() => saveNames(copy)}>Save the list of real names for yourself</LinkButton>
      </p>
    </>
  );
}
