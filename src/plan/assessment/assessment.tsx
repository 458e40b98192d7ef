/** Connects the Assessment page to its worker and to the code that opens the proposed datacenter. */
import { AssessmentView } from './views/assessment-view.tsx';
import { requestAssessment } from './worker/client.ts';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import { chooseFile } from '../../console/datacenters/choose-file.ts';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { hasKnownForm, readAsInventory } from '../import/inventories.ts';

const chooseTable = (take: (file: File) => void) => chooseFile(take, false, '.csv,.tsv,.txt,.xlsx,.xlsm');

type AssessmentProps = ViewProps & { files: LazyFiles; onImport: (...files: File[]) => void };

export function Assessment({ files, ...props }: AssessmentProps) {
  const divert = async (chosenFiles: File[]) => {
    const isInventory = await readAsInventory(chosenFiles).then(hasKnownForm, () => false);
    if (isInventory) props.onImport(...chosenFiles);
    return isInventory;
  };
  return (
    <AssessmentView
      {...props}
      ask={requestAssessment}
      divert={divert}
      chooseTable={chooseTable}
      openFile={async (...file) => (await files()).openFile(...file)}
      onOpened={() => props.goTo('overview')}
    />
  );
}
