/** Stories, lessons and drills, and the ways to a datacenter of one's own. */
import { Import } from '../../../app/datacenters/import.tsx';
import { Dialogs } from '../../../app/dialogs/dialogs.tsx';
import { Present } from '../../../app/dialogs/present.tsx';
import { Side } from '../../../app/learn/side.tsx';
import { readPlace } from '../../../app/routing/routing.ts';
import { Assessment } from '../../../app/views/assessment.tsx';
import { inventory } from './histories.ts';
import { AROUND, nothing, type Pane } from './pane.ts';

export const GUIDED_PANES: Record<string, Pane> = {
  presentation: (_, __, files) => <Present {...AROUND} files={files} />,
  exercise: (_, __, files) => <Side {...AROUND} files={files} place={readPlace('/overview')} go={nothing} />,
  import: (names, _, files) => <Import {...AROUND} files={files} given={names.map(inventory)} />,
  assessment: (_, __, files) => <Assessment {...AROUND} files={files} />,
  'new-datacenter': (_, __, files) => (
    <Dialogs
      {...AROUND}
      files={files}
      opened={{ kind: 'new' }}
      apiMode={() => 'page'}
      actions={[]}
      onPresent={nothing}
    />
  ),
};
