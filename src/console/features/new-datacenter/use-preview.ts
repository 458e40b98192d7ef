/** Asks an engine of its own about the draft: first for its picture, then for its forecast. */
import { useState } from 'react';
import type { DatacenterForecast } from '../../../simulation/domain/new-datacenter/forecast.ts';
import { applySideFrame } from '../../store/compare/comparison-player.ts';
import { useWhatIf, type StartWhatIf } from '../../store/compare/use-what-if.ts';
import { createDatacenterStore, type DatacenterStore } from '../../store/datacenter-store.ts';

export type DraftPreview = {
  /** The last draft that could be built. It stays in sight until the next one is. */
  drawn: { text: string; store: DatacenterStore } | null;
  /** The forecast of the present draft; null until it is known. */
  outlook: DatacenterForecast | null;
  error: Error | null;
};

export const usePreview = (start: StartWhatIf, text: string): DraftPreview => {
  const [drawn, setDrawn] = useState<DraftPreview['drawn']>(null);
  const state = useWhatIf(start, text, async (whatIf) => {
    const store = createDatacenterStore();
    applySideFrame(store, await whatIf.ask('draftFrame', { text }));
    setDrawn({ text, store });
    return whatIf.ask('draftForecast', { text });
  });
  return {
    drawn,
    outlook: 'value' in state ? state.value : null,
    error: 'error' in state ? state.error : null,
  };
};
