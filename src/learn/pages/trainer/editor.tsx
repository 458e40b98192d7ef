import { use, useMemo } from 'react';
import { DrillEditor } from '../../views/trainer/drill-editor.tsx';
import type { LazyFiles } from '../../../console/datacenters/lazy-files.ts';
import { SendDrill } from './send.tsx';
import { createWorkshop } from './workshop.ts';

/** Connects the drill editor to the open datacenter, which it records. */
export function EditorSide({ files: load }: { files: LazyFiles }) {
  const files = use(load());
  const workshop = useMemo(() => createWorkshop(files), [files]);
  return <DrillEditor workshop={workshop} Send={SendDrill} />;
}
