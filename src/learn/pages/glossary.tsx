/** The glossary, with links to the lessons. */
import type { ComponentProps } from 'react';
import { GlossaryDialog } from '../../console/features/glossary/glossary-dialog.tsx';
import { GLOSSARY_LESSONS } from '../model/term-lessons.ts';

export const GlossaryWithLessons = (props: ComponentProps<typeof GlossaryDialog>) => (
  <GlossaryDialog {...props} lessons={GLOSSARY_LESSONS} />
);
