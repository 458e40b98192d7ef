/** "Validate This Cluster": the report of the validation wizard, with best practices added. */
import type { ReactNode } from 'react';
import { useValidation } from '../../client/queries.ts';
import type { Cluster } from '../../domain/records/failover-cluster.ts';
import { useAll } from '../../store/hooks.tsx';
import type { Action } from '../../ui/action.ts';
import { usePrint } from '../../ui/door/use-let-out.ts';
import { EmptyState } from '../../ui/empty-state.tsx';
import { ViewLayout } from '../../ui/view-layout.tsx';
import type { ViewProps } from '../../ui/view-props.ts';
import { Report } from './report.tsx';
import type { Showing } from './tests.tsx';
import '../../ui/print.css';
import './validation.css';

const TITLE = 'Validation';

/** Value of the tab in the address that limits the report to tests with findings. */
const FINDINGS = 'findings';

export function ValidationView({
  selected,
  onSelect,
  tab,
  onTab,
  within,
  goTo,
  onShow,
}: ViewProps & Showing) {
  const clusters = useAll('clusters');
  const cluster = clusters.find(({ id }) => id === (selected ?? within)) ?? clusters[0];
  if (!cluster)
    return (
      <ViewLayout
        title={TITLE}
        main={
          <EmptyState
            icon="cluster"
            title="No cluster to validate"
            action={{ label: 'Show the hosts', run: () => goTo('hosts') }}
          >
            To validate hosts and make them a cluster, choose Create cluster in the Hosts view.
          </EmptyState>
        }
        sections={[]}
      />
    );
  const short = tab === FINDINGS;
  const tools = (
    <>
      <label>
        <input type="checkbox" checked={short} onChange={() => onTab(short ? 'all' : FINDINGS)} />
        Show only findings
      </label>
      {clusters.length > 1 && (
        <select aria-label="Cluster" value={cluster.id} onChange={(event) => onSelect(event.target.value)}>
          {clusters.map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </select>
      )}
    </>
  );
  return <Validated cluster={cluster} tools={tools} short={short} goTo={goTo} onShow={onShow} />;
}

type ValidatedProps = Pick<ViewProps, 'goTo'> &
  Showing & { cluster: Cluster; tools: ReactNode; short: boolean };

function Validated({ cluster: { id, name }, tools, short, goTo, onShow }: ValidatedProps) {
  const { data, error, refetch } = useValidation(id);
  const printPage = usePrint();
  // While the report of another cluster is loading, `data` still holds the previous report.
  const report = data?.cluster === id ? data : undefined;
  const actions: Action[] = [
    { id: 'again', label: 'Validate again', icon: 'refresh', run: () => void refetch() },
    {
      id: 'print',
      label: 'Print the report…',
      icon: 'print',
      disabled: report ? undefined : 'There is no report yet.',
      run: printPage,
    },
    {
      id: 'cluster',
      label: 'Show the cluster',
      icon: 'cluster',
      separatorBefore: true,
      run: () => goTo('hosts', id),
    },
  ];
  return (
    <ViewLayout
      title={TITLE}
      tools={tools}
      main={
        error ? (
          <EmptyState
            title={`${name} could not be validated`}
            icon="warning"
            action={{ label: `Validate ${name} again`, run: () => void refetch() }}
          >
            {error.detail} {error.next}
          </EmptyState>
        ) : report ? (
          <Report report={report} name={name} short={short} goTo={goTo} onShow={onShow} />
        ) : (
          <EmptyState icon="cluster" title={`Validating ${name}…`} />
        )
      }
      sections={[{ title: name, actions }]}
    />
  );
}
