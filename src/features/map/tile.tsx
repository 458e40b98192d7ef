/** A virtual machine as a tile, and the outline of one that has left or is about to arrive. */
import { Bar } from '../../ui/bar.tsx';
import { Icon } from '../../ui/icons.tsx';
import type { Size } from './geometry.ts';
import { BESIDE, LINES, type Layout } from './layout.ts';
import type { OutlineRow, TileRow } from './node-rows.ts';
import { AppGlyph } from '../../explain/picture/app-glyph.tsx';
import { Shape } from '../../explain/picture/shape.tsx';
import { shortName } from '../../explain/picture/short-names.ts';
import { Glyph, StateShape } from '../../explain/picture/glyphs.tsx';
import { classes, Thing, variables } from './thing.tsx';
import { COLD_BOOT } from '../../explain/picture/tile-look.ts';

type Room = { size: Size; layout: Layout };

const linesIn = ({ size, layout: { em } }: Room): number =>
  size.h >= LINES.three * em ? 3 : size.h >= LINES.two * em ? 2 : 1;

export function Tile({
  row: { id, name, app, look, label, transfer, role },
  echo,
  ...room
}: Room & { row: TileRow; echo: boolean }) {
  const { size, layout } = room;
  const { state, tone, more, fraction, faded = 0 } = look;
  const isPartner = role !== '' && tone === 'ok';
  const word = isPartner ? role.replace(/^./, (first) => first.toUpperCase()) : look.word;
  const level = transfer && (transfer.step === 'up' ? transfer.inTarget : transfer.inSource);
  const lines = linesIn(room);
  const hasApp = !layout.small && size.w >= layout.widestName + BESIDE.name + BESIDE.app;
  const width = size.w - (hasApp ? BESIDE.app : 0);
  // Beside a glyph, the name is one pixel larger than the text that is measured.
  const nameWidth = hasApp
    ? (layout.measure(name, true) * (layout.em + 1)) / layout.em
    : layout.measure(name);
  const spare = width - BESIDE.name - nameWidth;
  const mark = state === 'halted' ? <StateShape state={state} /> : <Shape tone={tone} />;
  const shape = isPartner ? <Glyph kind="tie" size={12} /> : tone !== 'busy' && mark;
  const hasWord = lines > 1 || (tone !== 'ok' && spare >= layout.measure(word, true) + (shape ? 15 : 0));
  const hasMore =
    tone === 'ok' && more !== COLD_BOOT
      ? size.h >= 7 * layout.em
      : lines > 2 ||
        (lines > 1 &&
          layout.measure(`${word} ${more}`, true) + (shape ? BESIDE.shape : BESIDE.name) <= width);
  return (
    <Thing
      id={id}
      part={{ id, kind: 'vm', state }}
      label={label}
      echo={echo}
      className={classes(
        `map-tile map-${tone} map-lines-${lines}`,
        level !== null && 'map-filled',
        hasApp && 'map-with-app',
      )}
      style={variables({ '--faded': faded, '--level': level ?? 0, '--height': `${size.h}px` })}
    >
      {hasApp && <AppGlyph app={app} />}
      <span className="map-tile-name">{name}</span>
      {(hasWord || spare >= 10) && (
        <span className="map-tile-word">
          {(lines === 1 || layout.measure(word, true) + BESIDE.shape <= width) && shape}
          {hasWord && <span className="map-name">{word}</span>}
        </span>
      )}
      {hasMore && more !== undefined && layout.measure(more) <= width - BESIDE.name && (
        <span className="map-tile-more">{more}</span>
      )}
      {fraction !== undefined && <Bar fraction={fraction} tone="busy" />}
    </Thing>
  );
}

export function Outline({ row: { id, kind, name, host, level }, ...room }: Room & { row: OutlineRow }) {
  const { size, layout } = room;
  const lines = linesIn(room);
  const spare = lines > 1 ? size.w - BESIDE.shape : size.w - layout.measure(name) - (layout.small ? 15 : 24);
  // Beside a name the host is always short, so that all lines of a node look alike.
  const hosts = [host, shortName(host, layout.hostNames)].slice(lines > 1 ? 0 : 1);
  const texts = kind === 'coming' ? ['Arriving'] : hosts;
  const text = texts.find((one) => layout.measure(one) <= spare) ?? (lines > 1 ? texts[0] : null);
  return (
    <div
      className={classes(`map-tile map-${kind} map-lines-${lines}`, level > 0 && 'map-filled')}
      style={variables({ '--level': level, '--height': `${size.h}px` })}
      data-slot={id}
      title={kind === 'left' ? `${name} moved to ${host}` : `${name} is arriving from ${host}`}
    >
      <span className="map-face" aria-hidden="true">
        <span className="map-tile-name">{name}</span>
        {text !== null && (
          <span className="map-tile-word">
            {kind === 'left' && <Icon name="migrate" size={12} />}
            <span className="map-name">{text}</span>
          </span>
        )}
      </span>
    </div>
  );
}
