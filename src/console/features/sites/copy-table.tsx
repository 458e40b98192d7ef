/** One line for each direction of copying. Lost work runs left from the failure, and the restart right, on one scale. */
import { useState, type CSSProperties, type ReactNode } from 'react';
import { wholeSeconds } from '../../../simulation/domain/sites/outcome-text.ts';
import {
  worstFigures,
  type CopyDirection,
  type CopyFigures,
  type CopyLine,
  type SiteCopies,
} from '../../../simulation/domain/sites/copy-lines.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { MINUTE, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { formatCount, formatDuration, formatQuantity } from '../../../lib/format/format.ts';
import { useAll } from '../../store/hooks.tsx';
import { useTables } from '../../store/use-tables.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { Icon } from '../../ui/controls/icons.tsx';

const IN_SIGHT = 3;

/** The widths of the two columns of bars are in this ratio, so that one scale serves both. */
const LOST_TO_TAKES = 2;

type Scale = { at: SimMs; lostMs: SimMs };

const lastCopyText = ({ lastCopyAt }: CopyFigures, at: SimMs): string => {
  if (lastCopyAt === null) return 'None';
  const ms = at - lastCopyAt;
  return ms < SECOND ? 'Current' : `${formatDuration(ms - (ms % (ms < MINUTE ? SECOND : MINUTE)))} ago`;
};

function Span({ ms, of, children }: { ms: SimMs; of: SimMs; children: string }) {
  return (
    <span className="copy-span">
      {ms > 0 && <i style={{ '--share': ms / of } as CSSProperties} />}
      {children}
    </span>
  );
}

type RowProps = {
  name: ReactNode;
  figures: CopyFigures;
  isJoined: boolean;
  scale: Scale;
  children?: ReactNode;
};

function Row({ name, figures, isJoined, scale, children }: RowProps) {
  const { workLostMs, takesMs, trouble } = figures;
  const isFailingOver = useAll('sites').some(({ failover }) => failover?.endedAt === null);
  return (
    <tr data-behind={trouble === null ? undefined : ''} title={trouble ?? undefined}>
      <th scope="row">{name}</th>
      <td data-label="Last copy">{lastCopyText(figures, scale.at)}</td>
      {workLostMs === null || takesMs === null ? (
        <td colSpan={2} className="copy-warning">
          {isFailingOver ? 'A failover is running' : 'Cannot fail over now'}
        </td>
      ) : (
        <>
          <td className="copy-lost" data-label="Work lost">
            <Span ms={workLostMs} of={scale.lostMs}>
              {workLostMs === 0 ? 'None' : `${isJoined ? 'up to ' : ''}${wholeSeconds(workLostMs)}`}
            </Span>
          </td>
          <td className="copy-takes" data-label="Failover takes">
            <Span ms={takesMs} of={scale.lostMs / LOST_TO_TAKES}>
              {wholeSeconds(takesMs)}
            </Span>
          </td>
        </>
      )}
      <td className="copy-step">{children}</td>
    </tr>
  );
}

const named = (name: string, trouble: string | null) => (
  <span className="copy-name">
    {trouble !== null && <Icon name="warning" />}
    <span data-may-cut title={name}>
      {name}
    </span>
    {trouble !== null && <span className="ui-visually-hidden">{trouble}</span>}
  </span>
);

type CopyTableProps = {
  copies: SiteCopies;
  buttonOf: (line: CopyLine, direction: CopyDirection) => ReactNode;
  /** The button of the machines without a copy. */
  uncopiedButton: ReactNode;
};

export function CopyTable({
  copies: { at, directions, uncopied },
  buttonOf,
  uncopiedButton,
}: CopyTableProps) {
  const nameOf = nameOfIn(useTables());
  const [isUnfolded, unfold] = useState(false);
  const worst = worstFigures(directions);
  const scale = { at, lostMs: Math.max(1, worst.workLostMs ?? 0, LOST_TO_TAKES * (worst.takesMs ?? 0)) };
  const entry = (key: string, name: ReactNode, line: CopyLine, direction: CopyDirection) => ({
    line,
    isReplica: line !== direction,
    row: (
      <Row
        key={key}
        name={name}
        figures={line}
        isJoined={line.vms.length > 1 && direction.arrays.length === 0}
        scale={scale}
      >
        {buttonOf(line, direction)}
      </Row>
    ),
  });
  const whole = directions.map((it) =>
    entry(
      `${it.site} ${it.to} ${it.arrays.length}`,
      <b>{named(`${nameOf(it.site)} to ${nameOf(it.to)}`, it.replicas.length > 0 ? null : it.trouble)}</b>,
      it,
      it,
    ),
  );
  const replicas = directions
    .flatMap((direction) =>
      direction.replicas.map((it) => entry(it.vms[0], named(nameOf(it.vms[0]), it.trouble), it, direction)),
    )
    .toSorted((a, b) => Number(b.line.trouble !== null) - Number(a.line.trouble !== null));
  const without = {
    line: null,
    isReplica: false,
    row: (
      <tr key="uncopied" data-behind="">
        <th scope="row">{named(`${formatCount(uncopied.length)} without a copy`, '')}</th>
        <td colSpan={3} className="copy-warning" data-may-cut>
          {listed(uncopied.map(nameOf), 3)}
        </td>
        <td className="copy-step">{uncopiedButton}</td>
      </tr>
    ),
  };
  const all = [...whole, ...(uncopied.length > 0 ? [without] : []), ...replicas];
  const wanted = all.filter(({ line, isReplica }) => !isReplica || line?.trouble !== null).length;
  const shown = wanted === all.length && wanted <= IN_SIGHT ? wanted : Math.min(wanted, IN_SIGHT - 1);
  const rest = all.slice(shown);
  const more = shown > whole.length + Number(uncopied.length > 0) ? 'more ' : '';
  const fold = (
    <button
      type="button"
      className="copy-fold"
      aria-expanded={isUnfolded}
      onClick={() => unfold(!isUnfolded)}
    >
      <Icon name={isUnfolded ? 'chevron-down' : 'chevron-right'} />
      {formatQuantity(rest.length, rest.every((it) => it.isReplica) ? `${more}replica` : 'more line')}
    </button>
  );
  const sites = new Set(directions.map(({ site }) => site));
  return (
    <table className="copy-table" aria-label="Copies between the sites">
      <thead>
        <tr>
          <th scope="col">
            <span className="ui-visually-hidden">Copy</span>
          </th>
          <th scope="col">Last copy</th>
          <th scope="col" className="copy-lost" data-may-cut>
            Work lost if {sites.size === 1 ? nameOf(directions[0].site) : 'its site'} fails now
          </th>
          <th scope="col" className="copy-takes">
            Failover takes
          </th>
          <th scope="col">
            <span className="ui-visually-hidden">Next step</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {all.slice(0, shown).map(({ row }) => row)}
        {rest.length > 0 && (
          <Row
            name={fold}
            figures={worstFigures(rest.flatMap(({ line }) => line ?? []))}
            isJoined={rest.length > 1}
            scale={scale}
          />
        )}
        {isUnfolded && rest.map(({ row }) => row)}
      </tbody>
    </table>
  );
}
