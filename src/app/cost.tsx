/** The page Cost, with Years ahead and its workers. */
import { CostView } from '../features/cost/cost-view.tsx';
import { YearsAhead } from '../features/years/years-ahead.tsx';
import { playYears } from '../runs/years/start.ts';
import { loadLater } from '../ui/later.tsx';
import { Part } from '../ui/part.tsx';
import type { ViewProps } from '../ui/view-props.ts';

// Without its server, the page cannot start a worker, and plays the years itself.
loadLater(() => import('../runs/years/serve.ts'));

const years = (
  <Part name="Years ahead">
    <YearsAhead play={playYears} />
  </Part>
);

export const Cost = (props: Pick<ViewProps, 'goTo'>) => <CostView {...props} years={years} />;
