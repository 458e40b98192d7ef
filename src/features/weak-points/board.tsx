/** The page Risks below its bar: headline, clusters, tiles, the picture with its card, and the folds. */
import { useState } from 'react';
import type { Analysis } from '../../domain/weak-points/analysis.ts';
import { cardOf, findingCard, NO_HOST_CARD, WAITING_CARD } from '../../domain/weak-points/page/card.ts';
import { firstRisk, firstRow, pageOf, rowLabelOf } from '../../domain/weak-points/page/page.ts';
import { riskOf } from '../../domain/weak-points/page/risk.ts';
import { rowsOf } from '../../domain/weak-points/page/rows.ts';
import type { TileId } from '../../domain/weak-points/page/tiles.ts';
import { Folds, type Fold } from '../../widgets/plan-page/folds.tsx';
import { PlanHeadline } from '../../widgets/plan-page/plan-page.tsx';
import type { Drawing } from '../../widgets/plan-picture/drawing.ts';
import { marksOfRisk, placeOfPart, type PlanPart } from '../../widgets/plan-picture/marks.ts';
import { PlanPicture } from '../../widgets/plan-picture/plan-picture.tsx';
import { membersOf } from '../../widgets/risk-tiles/members.ts';
import { RiskTiles } from '../../widgets/risk-tiles/risk-tiles.tsx';
import type { Applying } from './applying.tsx';
import { RiskCard } from './card.tsx';
import { ClusterRows } from './cluster-rows.tsx';
import type { Watch } from './weak-point-list.tsx';
import './board.css';

type BoardProps = {
  analysis: Analysis;
  drawings: readonly Drawing[];
  isRunning: boolean;
  /** The first has all failures. */
  folds: readonly Fold[];
  watch: Watch;
  applying: Applying;
  onImport: () => void;
};

/** A tile, or a part of the picture. Neither is a place among the cases, so the choice outlasts a new analysis. */
type Choice = TileId | PlanPart | null;

export function Board({ analysis, drawings, isRunning, folds, ...rest }: BoardProps) {
  const [rowId, setRowId] = useState<string>();
  const [choice, setChoice] = useState<Choice>(null);
  const [fold, setFold] = useState<string | null>(null);
  const rows = rowsOf(analysis, membersOf(drawings));
  const labels = rows.map((one) => rowLabelOf(analysis, one, isRunning));
  const row = rows.find(({ id }) => id === rowId) ?? firstRow(analysis, rows, isRunning);
  const page = pageOf(analysis, rows, row, isRunning);
  const place = typeof choice === 'object' && choice ? placeOfPart(analysis, choice) : -1;
  const isFinding = choice === 'files' && page.tiles.some(({ id }) => id === 'files');
  const risk =
    place >= 0
      ? riskOf(analysis, row, [place], isRunning)
      : (page.risks.find(({ kind }) => kind === choice) ?? firstRisk(page));
  const blank = isRunning ? WAITING_CARD : NO_HOST_CARD;
  const card = isFinding ? findingCard(analysis, row) : risk ? cardOf(analysis, row, risk) : blank;
  const marks = { ...marksOfRisk(analysis, isFinding ? undefined : risk), fix: card.fix?.trial ?? null };
  // A worse cluster that is found later must not replace the one that is being read.
  const choose = (chosen: Choice) => {
    setRowId(row.id);
    setChoice(chosen);
  };
  const chooseTile = (id: TileId) => {
    setFold(id === 'more' ? folds[0].id : null);
    if (id !== 'more') choose(id);
  };
  const chooseRow = (id: string) => {
    setRowId(id);
    setChoice(null);
  };
  return (
    <>
      <PlanHeadline sentence={page.sentence}>{page.detail}</PlanHeadline>
      <div className="risks-top">
        {rows.length > 1 && <ClusterRows rows={rows} labels={labels} chosen={row} onChoose={chooseRow} />}
        <RiskTiles
          tiles={page.tiles}
          room={isRunning ? page.room : 0}
          chosen={isFinding ? 'files' : risk?.kind}
          onChoose={chooseTile}
        />
      </div>
      <Folds folds={folds} state={[fold, setFold]}>
        <div className="risks-board">
          <div className="risks-pictures">
            {drawings
              .filter(({ cluster }) => cluster === row.cluster)
              .map((drawing, i) => (
                <PlanPicture key={i} drawing={drawing} marks={marks} onChoose={choose} />
              ))}
          </div>
          <RiskCard card={card} {...rest} />
        </div>
      </Folds>
    </>
  );
}
