import { useEffect, useState } from 'react';
import { isPrivate } from '../../simulation/domain/import/real-names.ts';
import type { Crash } from '../../simulation/protocol/messages.ts';
import { reproductionOf } from '../../simulation/protocol/saved.ts';
import { Button } from '../../console/ui/controls/button.tsx';
import { useExportData } from '../../console/ui/export/use-export-data.ts';
import { CopySteps, requestNeutralSteps } from './copy-steps.tsx';

const asFile = (text: string) => ({ title: 'Steps to reproduce', file: new Blob([text]) });

/** Offers the steps to an internal error as a saved datacenter, which opens anywhere, even without a browser. */
export function StepsToReproduce({ crash: { reproduction, at } }: { crash: Crash }) {
  const [text, setText] = useState<string | null>(null);
  const runExport = useExportData();
  useEffect(() => {
    if (!reproduction) return;
    void import('../../simulation/replay/files/to-saved-file.ts').then(
      ({ savedFile }) =>
        setText(JSON.stringify(savedFile(reproduction.scenario, reproductionOf(reproduction, at)))),
      // If the file writer fails to load, the raw data is better than nothing.
      () => setText(JSON.stringify(reproduction)),
    );
  }, [reproduction, at]);
  if (!reproduction) return null;
  const isReal = isPrivate(reproduction.scenario, reproduction.commands);
  const save = (steps: string) =>
    runExport({
      kind: 'stepsFile',
      isReal,
      real: () => asFile(steps),
      neutral: async () => {
        const neutral = await requestNeutralSteps(steps);
        return { ...asFile(neutral.text), names: neutral.names };
      },
    });
  return (
    <>
      <p>
        The steps to reproduce are a datacenter file with all actions of this branch. File, Open plays them up
        to the error.
      </p>
      <div className="app-broken-buttons">
        <Button disabled={text === null} onClick={() => save(text!)}>
          Save steps to reproduce
        </Button>
        <CopySteps text={text} isReal={isReal} />
      </div>
    </>
  );
}
