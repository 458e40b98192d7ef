/** Cost as a view and in the Report, with Years ahead, and their workers. */
import { CostSection, CostSummary } from '../../features/cost/cost-paper.tsx';
import { CostView } from '../../features/cost/cost-view.tsx';
import type { CostSource } from '../../features/cost/use-cost-plan.ts';
import { YearsAhead } from '../../features/years/years-ahead.tsx';
import { planCost } from '../../runs/cost/start.ts';
import { playYears } from '../../runs/years/start.ts';
import { loadLater } from '../../ui/loading/later.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import type { FilesLater } from '../datacenters/files-later.ts';

// Without its server, the page cannot start a worker, and plays the failures itself.
loadLater(() => import('../../runs/cost/serve.ts'));
loadLater(() => import('../../runs/years/serve.ts'));

const years = <YearsAhead play={playYears} />;

const sourceOf = (files: FilesLater): CostSource => ({
  planCost,
  loadEarlier: async () => (await files()).mine.readEarlier(),
});

type CostProps = Pick<ViewProps, 'goTo'> & { files: FilesLater };

export const Cost = ({ files, ...props }: CostProps & { onReport: () => void }) => (
  <CostView {...props} {...sourceOf(files)} years={years} />
);

export const CostOnFirstPage = ({ files }: Pick<CostProps, 'files'>) => <CostSummary {...sourceOf(files)} />;

export const CostInReport = ({ files, ...props }: CostProps & { onReady: (isReady: boolean) => void }) => (
  <CostSection {...props} {...sourceOf(files)} />
);
