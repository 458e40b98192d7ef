/** Connects the Assessment page to its worker and to the code that opens the proposed datacenter. */
import { AssessmentView } from '../assessment/views/assessment-view.tsx';
import { requestAssessment } from '../assessment/worker/client.ts';
import { chooseFile } from '../../console/datacenters/choose-file.ts';
import { hasKnownForm, readAsInventory } from './inventories.ts';
import type { ViewContext } from '../../console/routing/slots.ts';
import type { PlanDialog } from './import-dialog.ts';

const chooseTable = (take: (file: File) => void) => chooseFile(take, false, '.csv,.tsv,.txt,.xlsx,.xlsm');

export function Assessment({ files, onOpen, ...props }: ViewContext<PlanDialog>) {
  const onImport = (...given: File[]) => onOpen({ kind: 'import', given });
  const divert = async (chosenFiles: File[]) => {
    const isInventory = await readAsInventory(chosenFiles).then(hasKnownForm, () => false);
    if (isInventory) onImport(...chosenFiles);
    return isInventory;
  };
  return (
    <AssessmentView
      {...props}
      onImport={onImport}
      ask={requestAssessment}
      divert={divert}
      chooseTable={chooseTable}
      openFile={async (...file) => (await files()).openFile(...file)}
      onOpened={() => props.goTo('overview')}
    />
  );
}
