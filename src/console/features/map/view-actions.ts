/**
 * The actions Layers and Full screen, for menus outside the picture. The Overview's picture publishes them here while
 * it is mounted.
 */
import { useEffect, useEffectEvent } from 'react';
import { createStore } from 'zustand';
import type { Action } from '../../ui/menus/action.ts';

const disabled = 'Open the Overview first.';

export const LAYERS: Action = { id: 'layers', label: 'Layers', icon: 'eye' };
export const FULL_SCREEN: Action = { id: 'full-screen', label: 'Full screen', icon: 'screen' };

export const mapViewActions = createStore<{ actions: readonly Action[] }>(() => ({
  actions: [LAYERS, FULL_SCREEN].map((action) => ({ ...action, disabled })),
}));

/** Publishes the actions, but only when their JSON changes, because re-rendering a menu may re-render the picture. */
export const useViewActions = (isWatched: boolean, actions: readonly Action[]): void => {
  const offer = useEffectEvent(() => mapViewActions.setState({ actions }));
  const text = JSON.stringify(actions);
  useEffect(() => {
    if (isWatched) return;
    offer();
    return () => mapViewActions.setState(mapViewActions.getInitialState());
  }, [text, isWatched]);
};
