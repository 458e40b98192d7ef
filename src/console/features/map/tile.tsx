/** A virtual machine in its seat: a named row or a square, or the outline of a machine that runs elsewhere. */
import { createContext, memo, use } from 'react';
import { AppGlyph } from '../../components/picture/app-glyph.tsx';
import { Glyph, StateShape } from '../../components/picture/glyphs.tsx';
import { Shape } from '../../components/picture/shape.tsx';
import { same } from '../../../lib/same.ts';
import { Bar } from '../../ui/controls/bar.tsx';
import { Icon } from '../../ui/controls/icons.tsx';
import { cssPositionOf, type Box, type MeasureText } from '../../view-models/layout/geometry.ts';
import { shortName } from '../../view-models/picture/short-names.ts';
import { hasTwoLinesIn, WIDTHS, type RowTexts } from './drawing/row-texts.ts';
import type { OutlineRow, TileRow } from './node-rows.ts';
import { classes, Thing, variables, PointingContext } from './thing.tsx';

/** The virtual machine that Connect shows. Only the picture of the open datacenter provides it. */
export const ConnectedContext = createContext<string | undefined>(undefined);

/** `box` is relative to the host. A machine without `texts` is a square. */
type TileProps = { tile: TileRow; box: Box; texts: RowTexts | null; isChosen: boolean };
type OutlineProps = {
  row: OutlineRow;
  box: Box;
  isSquare: boolean;
  measure: MeasureText;
  hosts: readonly string[];
};

/** The least side of a square with the glyph of its application. */
const MIN_FOR_GLYPH = 26;

function Mark({ tile: { look, role } }: { tile: TileRow }) {
  const icon = look.mark ?? (look.isEncrypted && 'lock');
  if (icon) return <Icon name={icon} size={13} className="map-shape" />;
  if (look.state === 'halted') return <StateShape state="halted" />;
  return look.tone === 'ok' && role !== '' ? <Glyph kind="tie" size={12} /> : <Shape tone={look.tone} />;
}

function Row({ tile, texts }: { tile: TileRow; texts: RowTexts }) {
  const { app, look } = tile;
  const { title, word, isLeftAbove, hasGlyph, hasShape, hasTwoLines } = texts;
  const left = texts.left !== '' && <b>{texts.left}</b>;
  const name = (
    <span className="map-tile-name" translate="no" data-may-cut>
      {title}
    </span>
  );
  return (
    <>
      {hasGlyph && <AppGlyph app={app} />}
      <span className={hasTwoLines ? 'map-tile-lines map-two-lines' : 'map-tile-lines'}>
        {isLeftAbove ? (
          <span className="map-tile-word">
            {name}
            {left}
          </span>
        ) : (
          name
        )}
        {(hasShape || word !== '' || left) && (
          <span className="map-tile-word">
            {hasShape && <Mark tile={tile} />}
            {word !== '' && (
              <span className="map-name" data-may-cut>
                {word}
              </span>
            )}
            {!isLeftAbove && left}
          </span>
        )}
      </span>
      {look.fraction !== undefined && <Bar fraction={look.fraction} tone="busy" />}
    </>
  );
}

function Square({ tile, box }: TileProps) {
  if (tile.look.isAway && box.h >= MIN_FOR_GLYPH) return <AppGlyph app={tile.app} />;
  // Without its word, a check mark would say that the machine is fine.
  if (tile.look.tone !== 'ok')
    return box.h >= 20 && <Mark tile={{ ...tile, look: { ...tile.look, mark: undefined } }} />;
  return box.h >= MIN_FOR_GLYPH && <AppGlyph app={tile.app} />;
}

/** Rows and squares are the same element, so that a machine keeps the focus when it gains or loses its name. */
export const Tile = memo((props: TileProps) => {
  const { tile, box, texts, isChosen } = props;
  const isSquare = texts === null;
  const { id, look, label, transfer } = tile;
  const isConnected = use(ConnectedContext) === id;
  const level = transfer && (transfer.step === 'up' ? transfer.inTarget : transfer.inSource);
  return (
    <Thing
      id={id}
      part={{ id, kind: 'vm', state: look.state }}
      label={label}
      className={classes(
        isSquare ? 'map-square' : 'map-tile',
        `map-${look.tone}`,
        isSquare && box.h >= MIN_FOR_GLYPH && 'map-with-app',
        level !== null && 'map-filled',
        look.isEncrypted && 'map-encrypted',
        look.isAway && 'map-away',
        isConnected && 'map-connected',
        isChosen && 'map-on-path',
      )}
      style={{
        ...cssPositionOf(box),
        ...(look.faded !== undefined && variables({ '--faded': look.faded })),
        ...(level !== null && variables({ '--level': level })),
      }}
    >
      {isSquare ? <Square {...props} /> : <Row tile={tile} texts={texts} />}
    </Thing>
  );
}, same);

const OUTLINES: Record<OutlineRow['kind'], { word: string; title: (row: OutlineRow) => string }> = {
  left: { word: '', title: ({ name, host }) => `${name} moved to ${host}` },
  coming: { word: 'Arriving', title: ({ name, host }) => `${name} is arriving from ${host}` },
  replica: { word: 'Replica', title: ({ name }) => `Replica of ${name}` },
  lost: { word: 'Copy lost', title: ({ name }) => `The other copy of ${name} is lost` },
  former: { word: 'Former', title: ({ name }) => `Former primary of ${name}` },
};

/** Returns the texts that fit an outline, and the width that its name leaves. */
const outlineTextsOf = ({ row, box, measure, hosts }: OutlineProps) => {
  const spareBeside = (text: string) => box.w - WIDTHS.padding - measure(text) * 1.05;
  const name = spareBeside(row.name) >= 0 ? row.name : (row.briefName ?? row.name);
  const spare = spareBeside(name);
  const own = row.word && measure(row.word) + 4 <= spare ? row.word : OUTLINES[row.kind].word;
  return { name, spare, word: row.kind === 'left' ? shortName(row.host, hosts) : own };
};

export function Outline(props: OutlineProps) {
  const { row, box, isSquare, measure } = props;
  const [{ kind, app, level }, { name, spare, word }] = [row, outlineTextsOf(props)];
  const hasTwoLines = kind !== 'left' && hasTwoLinesIn(box);
  const isAdded = use(PointingContext).added?.includes(row.id);
  const hasApp = isSquare && box.h >= MIN_FOR_GLYPH;
  const needed = hasTwoLines ? 0 : measure(word) + (kind === 'left' ? WIDTHS.shape : 0) + 4;
  return (
    <div
      className={classes(
        isSquare ? 'map-square' : 'map-tile',
        `map-${kind}`,
        hasApp && 'map-with-app',
        isAdded && 'map-added',
        level > 0 && 'map-filled',
      )}
      style={{ ...cssPositionOf(box), ...variables({ '--level': level }) }}
      title={OUTLINES[kind].title(row)}
    >
      <span className="map-face" aria-hidden="true">
        {(hasApp || (!isSquare && spare >= needed + WIDTHS.glyph)) && <AppGlyph app={app} />}
        {!isSquare && (
          <span className={hasTwoLines ? 'map-tile-lines map-two-lines' : 'map-tile-lines'}>
            <span className="map-tile-name" translate="no" data-may-cut>
              {name}
            </span>
            {spare >= needed && (
              <span className="map-tile-word">
                {kind === 'left' && <Icon name="migrate" size={12} />}
                <span>{word}</span>
              </span>
            )}
          </span>
        )}
      </span>
    </div>
  );
}
