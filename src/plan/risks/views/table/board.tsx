/** The page Risks below its bar: the headline, the table, the picture with its card, and the folds. */
import type { ReactNode } from 'react';
import type { Strike } from '../../../../simulation/domain/failures/strike.ts';
import type { RiskTable } from '../../model/table/table.ts';
import { marksOf, type MarkedMapProps } from '../marked-map/marks.ts';
import { membersOf } from '../marked-map/members.ts';
import { Card, type CardActions } from './card.tsx';
import { FailureList, OutcomeTable } from './outcome-table.tsx';
import type { ViewProps } from '../../../../console/ui/layout/view-props.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { DatacenterStore } from '../../../../console/store/datacenter-store.ts';
import { type Fold, Folds } from '../../../components/plan-page/folds.tsx';
import { failureAt, strikeAt, strikeTab } from './strike-address.ts';
import { worstCellOf, playsIn } from '../../model/table/columns.ts';
import { useDatacenter, DatacenterProvider } from '../../../../console/store/hooks.tsx';
import { playIn } from '../../model/table/cause.ts';
import { foundFaults } from '../../../../simulation/domain/import/found-faults.ts';
import { useIsColumn } from '../../../../console/ui/layout/column.ts';
import { leadOf } from '../../model/table/lead.ts';
import { type PlanPart, partOfStrike } from '../../model/parts.ts';
import { same } from '../../../../lib/same.ts';
import { PlanHeadline } from '../../../components/plan-page/plan-page.tsx';
import { LinkButton } from '../../../../console/ui/controls/link-button.tsx';
import { StoreOffer } from '../../../inventory-facts/views/store-offer.tsx';
import './board.css';

type Props = CardActions &
  Pick<ViewProps, 'tab' | 'onTab'> & {
    table: RiskTable;
    setup: Scenario;
    picture: DatacenterStore | null;
    map: (props: MarkedMapProps) => ReactNode;
    /** The first lists all failures. */
    folds: readonly Fold[];
    fold: readonly [string | null, (id: string | null) => void];
    onList: () => void;
  };

/** An address that names only a failure stands for its worst case. */
const chosenIn = (table: RiskTable, tab: string | null, leading: Strike | null): Strike | null => {
  const failure = failureAt(tab);
  if (!failure) return leading;
  const cells = table.columns[failure]?.cells;
  return strikeAt(tab, table) ?? (cells ? worstCellOf(table, cells).strike : null);
};

function Picture({
  table,
  strike,
  map,
  onPart,
}: Pick<Props, 'table' | 'map'> & { strike: Strike; onPart: MarkedMapProps['onChoose'] }) {
  const members = membersOf(useDatacenter((state) => state));
  const { hit } = playIn(table, strike);
  const worst = hit.find(({ isStuck }) => isStuck) ?? hit.at(0);
  const shown =
    members.find(({ hosts }) => hosts.has(strike.subject!)) ??
    members.find(({ machines }) => machines.has(worst?.name ?? '')) ??
    members.find(({ machines }) => machines.size > 0);
  return shown && map({ cluster: shown.cluster, marks: marksOf(table, strike), onChoose: onPart });
}

/** Says when the table is not about what the rest of the console shows. */
const useOtherMoment = (setup: Scenario): string | null => {
  const faults = useDatacenter(({ tables }) => tables.faults.size);
  const isPast = useDatacenter(({ past }) => past !== null);
  if (isPast) return 'The table is about today’s setup, not about the time shown.';
  return faults > foundFaults(setup).length ? 'The table leaves out the active faults.' : null;
};

export function Board({ table, setup, picture, map, tab, onTab, folds, fold, onList, ...actions }: Props) {
  const [isColumn, moment] = [useIsColumn(), useOtherMoment(setup)];
  const { sentence, detail, strike: leading } = leadOf(table);
  const strike = chosenIn(table, tab, leading);
  const chosen = failureAt(tab) ?? strike?.failure ?? 'host';
  const showAll = () => fold[1](folds[0].id);
  const onChoose = (next: Strike) => onTab(strikeTab(next));
  // A part without a target, such as the witness, is only among all failures.
  const onPart = (part: PlanPart) => {
    const next = [...(table.columns[chosen]?.plays ?? []), ...playsIn(table)].find((it) =>
      same(partOfStrike(it.strike), part),
    );
    if (next) onChoose(next.strike);
    else showAll();
  };
  return (
    <>
      <PlanHeadline sentence={sentence}>
        {detail} {moment} {moment && <LinkButton onClick={showAll}>See All failures</LinkButton>}
        <StoreOffer />
      </PlanHeadline>
      <Folds folds={folds} state={fold} note={<small className="ui-muted">Simulated; ~ assumed</small>}>
        {isColumn && !failureAt(tab) ? (
          <FailureList {...{ table, onChoose }} />
        ) : (
          <>
            {isColumn && (
              <p>
                <LinkButton onClick={onList}>‹ All six failures</LinkButton>
              </p>
            )}
            <OutcomeTable {...{ table, chosen, onChoose }} isSingle={isColumn} />
            {strike && (
              <div className="risks-board">
                {picture && (
                  <DatacenterProvider store={picture}>
                    <Picture {...{ table, strike, map, onPart }} />
                  </DatacenterProvider>
                )}
                <Card {...{ table, strike, ...actions }} options={setup.options} />
              </div>
            )}
          </>
        )}
      </Folds>
    </>
  );
}
