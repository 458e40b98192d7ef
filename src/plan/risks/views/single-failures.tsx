/** Every single failure: what goes down, for how long, and why it stays down. */
import { memo, useState } from 'react';
import { listed } from '../../../simulation/domain/text/listed.ts';
import {
  isSingle,
  stopsNothing,
  type Analysis,
  type FailureCase,
  type CaseKind,
  type CaseCell,
} from '../model/analysis.ts';
import {
  caseTitle,
  caseCellText,
  caseDowntimeText,
  freezeClause,
  KIND_LABELS,
  VERDICT_LABELS,
  downReasonsText,
} from '../model/text.ts';
import { formatCount } from '../../../lib/format/format.ts';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { Caveats, caveatsIn } from './caveats.tsx';
import { NOT_YET, VerdictBadge } from './verdict.tsx';
import type { WatchFailure } from './risk-list.tsx';

/**
 * When more failures of one kind than this cause no outage, they collapse into one row: 64 hosts have hundreds of
 * adapters.
 */
const MAX_QUIET = 3;

/** The heading of each kind names the assumptions. */
const ASSUMED = <small> (on assumptions)</small>;

const MAX_NAMED = 6;

/** Lists the affected machines: those that stay down first, then the longest outages. */
const machinesText = ({ machines }: CaseCell): string =>
  listed(
    machines
      .toSorted((a, b) => (b.downtimeMs ?? Infinity) - (a.downtimeMs ?? Infinity) || 0)
      .map(({ name, downtimeMs }) =>
        downtimeMs === null ? name : `${name} (${caseDowntimeText(downtimeMs)})`,
      ),
    MAX_NAMED,
  );

type RowProps = { place: number; failure: FailureCase; cell: CaseCell | null; watch: WatchFailure };

const Row = memo(function Row({ place, failure, cell, watch }: RowProps) {
  return (
    <tr>
      <th scope="row">
        {cell && cell.verdict !== 'unknown' ? (
          <LinkButton label={`Watch it: ${caseTitle(failure)}`} onClick={() => watch(place)}>
            <Icon name="play" />
            {failure.subject}
          </LinkButton>
        ) : (
          failure.subject
        )}
      </th>
      <td>
        {cell ? <VerdictBadge cell={cell} /> : <span className="ui-muted">{NOT_YET}</span>}
        {cell && cell.caveats.length > 0 && ASSUMED}
      </td>
      <td>
        {cell && `${caseCellText(cell)} ${downReasonsText(cell.reasons)}`}
        {cell && cell.machines.length > 1 && <small className="weak-names">{machinesText(cell)}</small>}
      </td>
    </tr>
  );
});

type KindProps = { kind: CaseKind; places: readonly number[]; analysis: Analysis; watch: WatchFailure };

function Kind({ kind, places, analysis: { cases, cells }, watch }: KindProps) {
  const [isOpen, setOpen] = useState(false);
  const quiet = places.filter((place) => cells[place] && stopsNothing(cells[place]));
  const freezes = freezeClause(quiet.map((place) => cells[place]!));
  const isMany = kind !== 'host' && places.length > MAX_QUIET;
  const waiting = isMany ? places.filter((place) => cells[place] === null) : [];
  const canFold = isMany && quiet.length > MAX_QUIET;
  const apart = new Set([...waiting, ...(canFold ? quiet : [])]);
  const share = ({ length }: readonly number[]) =>
    length === places.length ? `any of the ${formatCount(length)}` : `any of ${formatCount(length)} others`;
  const rowAt = (place: number) => (
    <Row key={place} place={place} failure={cases[place]} cell={cells[place]} watch={watch} />
  );
  return (
    <tbody>
      <tr className="weak-kind">
        <th scope="rowgroup" colSpan={3}>
          {KIND_LABELS[kind]}
          <Caveats topics={caveatsIn(places.map((place) => cells[place]))} />
        </th>
      </tr>
      {places.filter((place) => !apart.has(place)).map(rowAt)}
      {canFold && (
        <tr>
          <th scope="row">
            <button type="button" className="ui-link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              <Icon name={isOpen ? 'fold' : 'unfold'} />
              <span className="ui-visually-hidden">{KIND_LABELS[kind]}: </span>
              {share(quiet)}
            </button>
          </th>
          <td>
            {VERDICT_LABELS[freezes ? 'recovers' : 'unaffected']}
            {quiet.some((place) => cells[place]!.caveats.length > 0) && ASSUMED}
          </td>
          <td>Nothing goes down{freezes}.</td>
        </tr>
      )}
      {canFold && isOpen && quiet.map(rowAt)}
      {waiting.length > 0 && (
        <tr>
          <th scope="row">{formatCount(waiting.length)} more</th>
          <td colSpan={2} className="ui-muted">
            {NOT_YET}
          </td>
        </tr>
      )}
    </tbody>
  );
}

export function SingleFailures({ analysis, watch }: { analysis: Analysis; watch: WatchFailure }) {
  const singles = [...analysis.cases.keys()].filter((place) => isSingle(analysis.cases[place]));
  const kinds = Map.groupBy(singles, (place) => analysis.cases[place].kind);
  return (
    <section aria-labelledby="weak-singles">
      <h4 id="weak-singles">Single failures</h4>
      <table className="weak-singles" aria-labelledby="weak-singles">
        <thead>
          <tr>
            <th scope="col">Loss of</th>
            <th scope="col">Result</th>
            <th scope="col">What goes down, for how long, and why</th>
          </tr>
        </thead>
        {Array.from(kinds, ([kind, places]) => (
          <Kind key={kind} kind={kind} places={places} analysis={analysis} watch={watch} />
        ))}
      </table>
    </section>
  );
}
