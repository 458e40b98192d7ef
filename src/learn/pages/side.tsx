/** The panel beside the console, while a lesson, a drill or the editor of a drill is open. */
import { useEffect, useRef } from 'react';
import { useReplacement } from '../../console/api-hooks/commands.ts';
import { caseKeyIn } from '../model/practice.ts';
import { useDrillDraft } from '../views/trainer/draft-store.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { useNotify } from '../../console/ui/layout/notices.tsx';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import type { OpenedDialog } from './learn-dialog.ts';
import type { Route } from '../../console/routing/routing.ts';

const EditorSide = lazyComponent(async () => (await import('./trainer/editor.tsx')).EditorSide);
const LessonSide = lazyComponent(async () => (await import('./lesson.tsx')).LessonSide);
const PracticeSide = lazyComponent(async () => (await import('./practice.tsx')).PracticeSide);
const DrillSide = lazyComponent(async () => (await import('./drill.tsx')).DrillSide);

export type SideProps = {
  route: Route;
  go: (next: Partial<Route>) => void;
  files: LazyFiles;
  onOpen: (dialog: OpenedDialog) => void;
};

/**
 * Moves the focus to Learn when the panel closes and its button disappears. In the one-column layout, Learn is in the
 * main menu.
 */
const useFocusReturned = (isShown: boolean) => {
  const wasShown = useRef(isShown);
  useEffect(() => {
    const find = (selector: string) => document.querySelector<HTMLElement>(selector);
    if (wasShown.current && !isShown && document.activeElement === document.body)
      (find('[data-learn]') ?? find('.app-top button'))?.focus();
    wasShown.current = isShown;
  }, [isShown]);
};

export function LearnSide(props: SideProps) {
  const kind = useDatacenter(({ exercise }) => exercise?.kind);
  const lesson = useDatacenter(({ exercise }) => (exercise?.kind === 'lesson' ? exercise.id : ''));
  const isEditing = useDrillDraft().isOpen;
  useFocusReturned(kind !== undefined || isEditing);
  const notify = useNotify();
  const leaving = useReplacement(async () => (await props.files()).exercises.leave());
  const leave = async () => {
    if (leaving.isPending) return;
    const left = await leaving.mutateAsync(undefined).catch(({ message }: Error) => ({ ok: false, message }));
    if ('message' in left)
      notify({ kind: 'error', title: 'Your datacenter could not be opened again', text: left.message });
  };
  const onLeave = () => void leave();
  if (kind === 'drill') return <DrillSide {...props} onLeave={onLeave} />;
  const practice = caseKeyIn(lesson);
  if (practice) return <PracticeSide {...props} {...practice} onLeave={onLeave} />;
  if (kind === 'lesson') return <LessonSide {...props} onLeave={onLeave} />;
  return isEditing && <EditorSide files={props.files} />;
}
