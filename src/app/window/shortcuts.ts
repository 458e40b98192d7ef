/** Global keyboard shortcuts. */
import { useEffect, useEffectEvent } from 'react';
import { usePlaybackControl } from '../../console/api-hooks/commands.ts';
import { toggleDrawer } from '../../console/store/window/drawer.ts';
import { useStore } from '../../console/store/hooks.tsx';
import { isDialogOpen } from '../../console/ui/layout/is-dialog-open.ts';
import type { ViewName } from '../../console/ui/layout/views.ts';
import { VIEWS } from '../../console/ui/layout/views.ts';
import { useHistoryActions } from './use-history-actions.ts';
import { useStep } from './use-step.ts';

type Targets = {
  goTo: (view: ViewName) => void;
  validate: () => void;
  help: () => void;
  commands: () => void;
  inject: () => void;
};

/** The panes in window order, each with selectors for the element to focus, the preferred one first. */
const PANES: readonly { pane: string; places: readonly string[] }[] = [
  { pane: '.app-navigation, .app-column-bar', places: ['[tabindex="0"]', 'button'] },
  { pane: '.ui-view-main', places: ['[role=grid]', '[tabindex="0"]', 'button'] },
  { pane: '.ui-view-details', places: ['[role=tab][tabindex="0"]', '[tabindex="0"]', 'button'] },
  { pane: '.ui-actions-pane', places: ['.ui-actions-body button', 'button'] },
  { pane: '.learn-panel', places: ['[data-first]', '[tabindex="0"]'] },
  { pane: '.powershell', places: ['textarea'] },
  { pane: '.app-bottom', places: ['[role=slider]', 'button'] },
];

type Pane = { element: Element; focus: HTMLElement };

const panes = (): Pane[] =>
  PANES.flatMap(({ pane, places }): Pane[] => {
    const element = document.querySelector(pane);
    const focus = places.map((place) => element?.querySelector<HTMLElement>(place)).find(Boolean);
    return element && focus ? [{ element, focus }] : [];
  });

const nextPane = (backwards: boolean): void => {
  const all = panes();
  const at = all.findIndex(({ element }) => element.contains(document.activeElement));
  const next = backwards ? (at <= 0 ? all.length - 1 : at - 1) : (at + 1) % Math.max(1, all.length);
  all[next]?.focus.focus();
};

const TEXT_FIELD = 'textarea, input:not([type=checkbox], [type=radio])';

const isIn = ({ target }: KeyboardEvent, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;

/** Escape first closes a dialog or a menu, or clears a filter. */
const isEscapeTaken = (event: KeyboardEvent): boolean =>
  event.defaultPrevented || isIn(event, '[role=dialog], [role=menu], .ui-search:not(:placeholder-shown)');

const keyOf = ({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): string =>
  ctrlKey || metaKey ? `ctrl+${key.toLowerCase()}` : altKey ? `alt+${key.toLowerCase()}` : key;

const viewOf = ({ altKey, ctrlKey, key: pressed }: KeyboardEvent) =>
  altKey && !ctrlKey ? VIEWS.find(({ key }) => key === pressed.toUpperCase()) : undefined;

export const useShortcuts = ({ goTo, validate, help, commands, inject }: Targets): void => {
  const store = useStore();
  const transport = usePlaybackControl();
  const step = useStep();
  const { undo, back, now } = useHistoryActions();
  // The first request waits for the API to load. A second key press in that time must undo the first.
  const isPlaying = () =>
    transport.isPending ? transport.variables.kind === 'play' : store.getState().transport.mode === 'playing';
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const [view, key] = [viewOf(event), keyOf(event)];
    const acts: Record<string, (() => void) | undefined> = {
      F1: help,
      F6: () => nextPane(event.shiftKey),
      'ctrl+ ': () => transport.mutate({ kind: isPlaying() ? 'pause' : 'play' }),
      'ctrl+.': step,
      'ctrl+,': back.run,
      'ctrl+z': isIn(event, TEXT_FIELD) || event.shiftKey || event.repeat ? undefined : undo.run,
      Escape: store.getState().past && !isEscapeTaken(event) ? now.run : undefined,
      'ctrl+k': commands,
      'ctrl+i': inject,
      'alt+p': toggleDrawer,
      'alt+7': validate,
      'ctrl+f': () => document.querySelector<HTMLElement>('.ui-search')?.focus(),
    };
    const act = view ? () => goTo(view.name) : acts[key];
    if (!act || isDialogOpen()) return;
    event.preventDefault();
    act();
  });
  useEffect(() => {
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
};
