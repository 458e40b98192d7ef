import type { Tabletop, TabletopStep } from '../model/tabletop.ts';

/** What all views of an exercise read. `change` stores the fields that it returns. */
export type Room = {
  tabletop: Tabletop;
  step: TabletopStep;
  change: (changes: (tabletop: Tabletop) => Partial<Tabletop>) => void;
  /** False after the browser has refused to store it. */
  isStored: boolean;
};
