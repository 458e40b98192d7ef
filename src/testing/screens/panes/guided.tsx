/** Panes of stories, lessons and drills, and of importing or creating a datacenter. */
import { useEffect, type ReactNode } from 'react';
import { Import } from '../../../plan/pages/import.tsx';
import { Dialogs } from '../../../app/dialogs/dialogs.tsx';
import type { OpenedDialog } from '../../../app/parts.tsx';
import { StageWithTopics } from '../../../learn/pages/stage.tsx';
import { LearnSide } from '../../../learn/pages/side.tsx';
import { parseRoute } from '../../../console/routing/routing.ts';
import { Assessment } from '../../../plan/pages/assessment.tsx';
import { recordLesson, recordScore } from '../../../learn/views/progress-store.ts';
import { inventory } from './histories.ts';
import { noted } from './outgoing.ts';
import { AROUND, nothing, type Pane } from './pane.ts';

const dialog =
  (opened: OpenedDialog): Pane =>
  (_, __, files) => (
    <Dialogs
      {...AROUND}
      files={files}
      opened={opened}
      apiMode={() => 'page'}
      actions={[]}
      onPresent={nothing}
    />
  );

function Learner({ children }: { children: ReactNode }) {
  useEffect(() => {
    recordLesson('the-witness');
    recordLesson('two-of-everything');
    recordLesson('how-many-nodes-may-fail', true);
    recordScore('sql-is-unreachable', 85);
    recordScore('empty-a-host', 40);
  }, []);
  return children;
}

const withProgress =
  (pane: Pane): Pane =>
  (...given) => <Learner>{pane(...given)}</Learner>;

export const GUIDED_PANES: Record<string, Pane> = {
  presentation: (_, __, files) => <StageWithTopics {...AROUND} files={files} />,
  exercise: (_, __, files) => (
    <LearnSide {...AROUND} files={files} route={parseRoute('/overview')} go={noted('go')} />
  ),
  import: (names, _, files) => <Import {...AROUND} files={files} given={names.map(inventory)} />,
  assessment: (_, __, files) => <Assessment {...AROUND} files={files} />,
  'new-datacenter': dialog({ kind: 'new' }),
  search: dialog({ kind: 'orders', on: null }),
  glossary: dialog({ kind: 'glossary' }),
  learn: withProgress(dialog({ kind: 'learn' })),
  'on-call': withProgress(dialog({ kind: 'on-call' })),
};
