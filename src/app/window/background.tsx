/** The window's background hooks and secondary parts. Startup does not wait for them. */
import { useRequestedForm, type RequestedForm } from '../../console/store/window/requested-form.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { useCutInput } from '../../console/ui/input/cut-input.ts';
import { useCutText } from '../../console/ui/text/cut-text.ts';
import { lazyComponent } from '../../console/ui/loading/lazy.tsx';
import { Part } from '../../console/ui/loading/part.tsx';
import type { Route } from '../../console/routing/routing.ts';
import { useViewFocus } from '../routing/use-view-focus.ts';
import { hasCarried } from '../../console/sharing/carried.ts';
import { useTimeAway } from './time-away.ts';
import { useTrueNotices } from './true-notices.ts';
import { useJumped } from '../routing/use-jumped.ts';
import { usePasted } from './use-pasted.ts';
import { useReplaced } from '../routing/use-replaced.ts';
import { useUnknownRoute } from '../routing/use-unknown-route.ts';
import type { WindowTools } from '../../console/routing/slots.ts';
import { PARTS, type OpenedDialog } from '../parts.tsx';

const ConsoleFilm = lazyComponent(
  async () => (await import('../../console/features/time-strip/console-film.tsx')).ConsoleFilm,
);
const Explanations = lazyComponent(async () => (await import('./explanations.tsx')).GlossaryExplanations);
const Stopped = lazyComponent(async () => (await import('../errors/stopped.tsx')).Stopped);
const Welcome = lazyComponent(async () => (await import('../sharing/welcome.tsx')).Welcome);
const FocusTip = lazyComponent(async () => (await import('../../console/ui/text/focus-tip.tsx')).FocusTip);

const dialogOf = (form: RequestedForm): OpenedDialog => {
  if ('on' in form) return { kind: 'orders', ...form };
  if ('change' in form) return { kind: 'report', section: 'change', ...form };
  if (form.command === 'goBack') return { kind: 'copy', ...form };
  return form.command === 'migrate' ? { kind: 'migrate', ...form } : { kind: 'replicas', ...form };
};

type BackgroundProps = WindowTools<OpenedDialog> & {
  route: Route;
  go: (next: Partial<Route>) => void;
  onSave: () => void;
};

export function Background({ route, go, onSave, ...tools }: BackgroundProps) {
  const { onOpen } = tools;
  // Must come first, or it would dismiss the notice that the datacenter was replaced.
  useTrueNotices(go);
  useReplaced(route, go);
  useJumped(route, go);
  useUnknownRoute(route, go);
  useViewFocus(route);
  usePasted(route, onOpen);
  useRequestedForm((form) => onOpen(dialogOf(form)));
  useTimeAway();
  useCutText();
  useCutInput();
  const status = useDatacenter((state) => state.status);
  return (
    <>
      {status.kind === 'crashed' && status.before && (
        <Part name="The reason why the simulation stopped" look="line" loading={null}>
          <Stopped crash={status} before={status.before} onSave={onSave} onOpen={onOpen} />
        </Part>
      )}
      {hasCarried() && (
        <Part name="The shared content" look="line" loading={null}>
          <Welcome onOpen={onOpen} />
        </Part>
      )}
      {PARTS.map(
        ({ Background: OfPart }, i) =>
          OfPart && (
            <Part key={i} name="A notice" look="line" loading={null}>
              <OfPart {...tools} />
            </Part>
          ),
      )}
      <Part name="Film speed" look="line" loading={null}>
        <ConsoleFilm view={route.view} />
      </Part>
      <Part name="The glossary" look="line" loading={null}>
        <Explanations />
        <FocusTip />
      </Part>
    </>
  );
}
