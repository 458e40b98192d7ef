/**
 * Runs a session for the page. In a worker, an endless loop cannot keep the page from rendering or from ending the
 * loop.
 */
import { COMMANDS } from '../commands.ts';
import { NO_COMPLETION } from '../help/completion-result.ts';
import { isIncomplete } from '../language/syntax/parse.ts';
import { Session } from '../session.ts';
import type { FromShell, ToShell } from './messages.ts';
import { createOutbox } from './outbox.ts';
import { createPageLink, unlessAborted } from './page-link.ts';

/** A busy script yields to incoming messages at this interval. */
const SLICE_MS = 40;

/** Returns the handler for the page's messages. The page starts one input at a time. */
export const serveShell = (send: (message: FromShell) => void) => {
  const { print, shown, post } = createOutbox(send);
  const { line, receive, setRoutes } = createPageLink(post);
  let input = { width: 80, canceling: new AbortController() };
  let answer: (text: string) => void = () => {};
  let pausedAt = 0;

  const session = new Session(
    line,
    {
      print,
      width: () => input.width,
      clear: () => post({ type: 'clear' }),
      readLine: (prompt, { signal }) => {
        post({ type: 'question', prompt });
        return unlessAborted(new Promise<string>((resolve) => (answer = resolve)), signal);
      },
      pause: async () => {
        if (performance.now() - pausedAt < SLICE_MS) return;
        await new Promise((resume) => setTimeout(resume));
        pausedAt = performance.now();
      },
    },
    'firstNode',
  );
  /** A promise chain that serializes the session's work. */
  let turn = Promise.resolve();
  const inTurn = (work: () => Promise<void>) => void (turn = turn.then(work));
  let lastPosted = { files: session.files, changes: 0 };

  /** Posts the shell's current computer, and its files if they have changed. */
  const postState = () => {
    const { computer, files } = session;
    post({ type: 'computer', name: computer });
    if (lastPosted.files !== files || lastPosted.changes !== files.changes)
      post({ type: 'files', files: files.all() });
    lastPosted = { files, changes: files.changes };
  };

  /** Failures are ignored: if the datacenter does not respond, the next input reports it. */
  const locate = () => session.locate().then(postState, () => {});

  const run = async ({ text, mayContinue, isForServer, anyway }: Extract<ToShell, { type: 'run' }>) => {
    let ended = {};
    try {
      if (mayContinue && isIncomplete(text, COMMANDS)) return post({ type: 'done', isIncomplete: true });
      post({ type: 'started' });
      const { outcome, mayRunAnyway } = await session.run(text, input.canceling.signal, {
        isForServer,
        anyway,
      });
      ended = { hasSucceeded: outcome === 'succeeded', mayRunAnyway };
      // Each datacenter has its own `files` object, so a different one means that the datacenter was replaced.
      const { files } = session;
      if (outcome !== 'succeeded' && !input.canceling.signal.aborted) await locate();
      if (session.files !== files) post({ type: 'replaced' });
    } catch (error) {
      print('error', `The command stopped because of an internal error of Failover Lab: ${String(error)}\n`);
    }
    postState();
    post({ type: 'done', isIncomplete: false, ...ended });
  };

  const complete = async ({ id, text, offset }: Extract<ToShell, { type: 'complete' }>) =>
    post({
      type: 'completed',
      id,
      completion: await session.complete(text, offset).catch(() => NO_COMPLETION),
    });

  return (message: ToShell): void => {
    switch (message.type) {
      case 'routes':
        return setRoutes(message.routes);
      case 'run':
        input = { width: message.width, canceling: new AbortController() };
        return inTurn(() => run(message));
      case 'locate':
        return inTurn(locate);
      case 'cancel':
        return input.canceling.abort();
      case 'shown':
        return shown();
      case 'complete':
        return inTurn(() => complete(message));
      case 'response':
        return receive(message.id, message.response);
      case 'waited':
        return receive(message.id, null);
      case 'line':
        return answer(message.text);
    }
  };
};
