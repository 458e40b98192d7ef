/** Connects Why? to the worker that tests the causes of an outage. */
import type { ComponentProps } from 'react';
import { startWhatIf } from '../../simulation/what-if/client.ts';
import { WhyPane } from '../../console/features/why/why-pane.tsx';

export const Why = (props: Omit<ComponentProps<typeof WhyPane>, 'start'>) => (
  <WhyPane {...props} start={startWhatIf} />
);
