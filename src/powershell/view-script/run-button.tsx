import { use } from 'react';
import { drawer } from '../../console/store/window/drawer.ts';
import { Button } from '../../console/ui/controls/button.tsx';
import { CloseDialogContext } from '../../console/ui/layout/dialog.tsx';
import type { ScriptPart } from './script.ts';
import { toPrompt } from './script-text.ts';

/** Runs a script in the PowerShell drawer. The dialog closes without starting its own action. */
export function RunButton({ script }: { script: readonly ScriptPart[] }) {
  const closeDialog = use(CloseDialogContext);
  const run = () => {
    closeDialog();
    drawer.setState({ isOpen: true, script: toPrompt(script) });
  };
  return (
    <Button icon="play" title="Runs the script in PowerShell" onClick={run}>
      {script.length === 1 ? 'Run' : 'Run all'}
    </Button>
  );
}
