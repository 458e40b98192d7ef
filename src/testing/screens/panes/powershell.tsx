import { Drawer } from '../../../powershell/views/drawer.tsx';
import { provideWorkerStart } from '../../../lib/browser/own-worker.ts';
import { serveShell } from '../../../powershell/worker/serve.ts';
import { nothing, type Pane } from './pane.ts';

class ShellInThisThread extends EventTarget {
  postMessage = serveShell((data) =>
    queueMicrotask(() => this.dispatchEvent(new MessageEvent('message', { data }))),
  );
  terminate = nothing;
}

export const powershell: Pane = () => {
  provideWorkerStart(() => new ShellInThisThread() as unknown as Worker);
  return <Drawer />;
};
