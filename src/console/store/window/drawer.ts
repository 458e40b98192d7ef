/** What the PowerShell drawer shares with the window, with View Script and with lessons. */
import { createStore, useStore } from 'zustand';

type Drawer = {
  isOpen: boolean;
  /** A script from View Script, until the drawer has consumed it. */
  script: string | null;
  /** A command from a lesson, until the drawer has consumed it. Without `runs`, it is only put into the field. */
  offered?: { text: string; runs: boolean } | null;
  /** The last input that succeeded. */
  ran?: { text: string };
};

export const drawer = createStore<Drawer>(() => ({
  isOpen: false,
  script: null,
}));

export const toggleDrawer = (): void => drawer.setState(({ isOpen }) => ({ isOpen: !isOpen }));

export const useDrawer = () => useStore(drawer);
