/** Offers the files that commands have written for download. */
import { useStore } from 'zustand';
import { Button } from '../../console/ui/controls/button.tsx';
import type { Prompt } from './prompt.ts';
import { fileNameOf } from './save-file.ts';

export function Files({ prompt }: { prompt: Prompt }) {
  const files = useStore(prompt.state, (state) => state.files);
  if (files.length === 0) return null;
  return (
    <div className="powershell-files" role="group" aria-label="Files">
      {files.map((file) => (
        <Button key={file.path} title={file.path} onClick={() => prompt.save(file)}>
          Download {fileNameOf(file.path)}
        </Button>
      ))}
    </div>
  );
}
