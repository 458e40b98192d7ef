/** Services and Applications of a cluster: its groups, and the resources of the selected one with their dependencies. */
import { useMemo, useState } from 'react';
import type { CommandName } from '../../../api-hooks/run-action.tsx';
import type { ClusterId } from '../../../../simulation/domain/ids.ts';
import { offerText } from '../../../../simulation/domain/forecasts/offers.ts';
import { useDerived, useReadOnly } from '../../../store/selectors/rows.ts';
import { stableRows } from '../../../store/memo/stable-rows.ts';
import type { Action } from '../../../ui/menus/action.ts';
import { useChecked } from '../../../ui/menus/checked.ts';
import type { GridColumn } from '../../../ui/grid/grid-types.ts';
import { PersistentGrid } from '../../../ui/grid/persistent-grid.tsx';
import { useGridMemory } from '../../../ui/grid/use-grid-memory.ts';
import { LinkButton } from '../../../ui/controls/link-button.tsx';
import { PlainTable, type TableColumn } from '../../../ui/controls/plain-table.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { ToolButton } from '../../../ui/controls/tool-button.tsx';
import { useOneSelected } from '../../../ui/input/use-one-selected.ts';
import {
  GROUP_TYPES,
  resourceRows,
  serviceRows,
  STATE_APPEARANCES,
  type ResourceRow,
  type ServiceRow,
} from './service-rows.ts';
import './cluster-tabs.css';

type OnCommand = (name: CommandName, on: string) => void;

const COLUMNS: readonly GridColumn<ServiceRow>[] = [
  { id: 'name', title: 'Name', value: ({ name }) => name, width: 110, names: true },
  {
    id: 'state',
    title: 'Status',
    value: ({ state }) => STATE_APPEARANCES[state].text,
    render: ({ state }) => <StatusBadge {...STATE_APPEARANCES[state]} />,
    width: 125,
  },
  { id: 'owner', title: 'Current Owner', value: ({ owner }) => owner, width: 110, names: true },
  { id: 'type', title: 'Type', value: ({ kind }) => GROUP_TYPES[kind], width: 120, optional: 1 },
];

const rowId = ({ id }: { id: string }): string => id;

const GROUP_ACTIONS = [
  ['moveGroup', 'Move…', 'migrate'],
  ['onlineGroup', 'Bring online…', 'play'],
  ['offlineGroup', 'Take offline…', 'stop'],
  ['configureGroup', 'Settings…', 'settings'],
] as const;

const groupActions = (group: string, readOnly: string | undefined, onCommand: OnCommand): Action[] =>
  GROUP_ACTIONS.map(([id, label, icon]) => ({
    id,
    label,
    icon,
    disabled: readOnly,
    asks: offerText(id, group),
    run: () => onCommand(id, group),
  }));

export function ClusterServices({ id, onCommand }: { id: ClusterId; onCommand: OnCommand }) {
  const readOnly = useReadOnly();
  const rows = useDerived(useMemo(() => stableRows(({ tables }) => serviceRows(tables, id)), [id]));
  const memory = useGridMemory('services', COLUMNS);
  const [selected, select] = useState<string | null>(null);
  const group =
    rows.find((row) => row.id === selected) ?? rows.find(({ kind }) => kind === 'vm') ?? rows.at(0);
  const selection = useOneSelected(group?.id ?? null, select);
  const tools = useChecked(group ? groupActions(group.id, readOnly, onCommand) : []);
  if (!group) return null;
  const hasSettings = group.kind === 'vm' && tools.at(-1)?.disabled === undefined;
  return (
    <div className="hosts-services">
      <div className="hosts-services-list">
        <PersistentGrid
          label="Services and applications"
          memory={memory}
          rows={rows}
          getRowId={rowId}
          {...selection}
          actionsOf={([row]) => groupActions(row, readOnly, onCommand)}
          noun="service or application"
        />
      </div>
      <section className="hosts-stack" aria-label={group.name}>
        <div className="hosts-tools" role="group" aria-label={`Actions of ${group.name}`}>
          {tools.map((action) => (
            <ToolButton key={action.id} action={action} />
          ))}
        </div>
        <Resources group={group} onCommand={hasSettings ? onCommand : null} />
      </section>
    </div>
  );
}

/** Lists the resources of a group. `onCommand` is null while their policies cannot be changed. */
function Resources({ group: { id, name }, onCommand }: { group: ServiceRow; onCommand: OnCommand | null }) {
  const rows = useDerived(useMemo(() => stableRows(({ tables }) => resourceRows(tables, id)), [id]));
  const columns: TableColumn<ResourceRow>[] = [
    {
      title: 'Resource',
      word: 'resource',
      cell: (resource) => (
        <>
          {resource.name}
          <span className="hosts-below ui-muted">{resource.type}</span>
        </>
      ),
    },
    { title: 'Status', cell: ({ state }) => <StatusBadge {...STATE_APPEARANCES[state]} /> },
    {
      title: 'Depends on',
      cell: ({ needs }) => (needs.length === 0 ? 'Nothing' : needs.map((it) => <div key={it}>{it}</div>)),
    },
  ];
  const policies: TableColumn<ResourceRow> = {
    title: 'Policies',
    cell: (resource) => (
      <LinkButton onClick={() => onCommand?.('configureResource', resource.id)}>
        Change<span className="ui-visually-hidden"> the policies of {resource.name}</span>…
      </LinkButton>
    ),
  };
  return (
    <PlainTable
      title={`Resources of ${name}`}
      rows={rows}
      columns={onCommand ? [...columns, policies] : columns}
      rowId={rowId}
      emptyText={`${name} has no resources.`}
    />
  );
}
