/**
 * The tile of a virtual machine. It shows as much text as fits; its color and label convey the rest.
 */
import { partAttributes } from '../../../console/view-models/picture/part-state.ts';
import { AppGlyph } from '../../../console/components/picture/app-glyph.tsx';
import { Shape } from '../../../console/components/picture/shape.tsx';
import { formatMB } from '../../../lib/format/format.ts';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import type { Point } from '../../../console/view-models/layout/geometry.ts';
import { BAY_WIDTH, firstThatFits, inUnits, positionStyleOf, SHAPE, textWidth } from './geometry.ts';
import { HEIGHT, PADDING } from './named-tiles.ts';
import type { Tile } from './tiles.ts';

/** The memory of a machine that is copied live stays in use, so only the copy is drawn as moving. */
const toneOf = ({ machine: { tone, users, transfer }, role }: Tile) =>
  role === 'here' && transfer?.way === 'live' && users !== 'waiting' ? 'ok' : tone;

const detailsOf = ({
  machine: { vm, word, left, transfer, mismatch },
  role,
  megabytes,
  isIcon,
}: Tile): string[] => {
  if (role === 'arriving') return vm.move?.converts ? ['Converting from ESX', 'Converting'] : [];
  const size = formatMB(megabytes);
  // Only a tile that is sized by its memory shows the amount.
  const hasSize = isIcon === undefined;
  if (mismatch) return [`Needs ${size}`, size];
  if (word === '') return hasSize ? [size] : [];
  if (transfer?.step === 'across' && word === 'Copying') return ['Still running', 'Running'];
  const more = left || (hasSize && size);
  return more ? [`${word}, ${more}`, word] : [word];
};

/** Returns ever shorter endings of a name, because the names of servers mostly differ at their end. */
const endingsOf = (name: string): string[] =>
  Array.from({ length: Math.max(0, name.length - 3) }, (_, i) => `…${name.slice(i + 1)}`);

const contentOf = (tile: Tile) => {
  const { machine, rect, role } = tile;
  const hasBay = Boolean(tile.awaited?.length);
  const width = tile.isIcon || rect.h < HEIGHT.oneLine ? 0 : rect.w - PADDING - (hasBay ? BAY_WIDTH : 0);
  const isTall = rect.h >= HEIGHT.twoLines;
  const shortest = textWidth(machine.titles.at(-1)!);
  const hasShape =
    role === 'here' && (toneOf(tile) !== 'ok' || tile.isIcon === false) && width >= shortest + SHAPE;
  const room = width - (hasShape ? SHAPE : 0);
  // In a row, the reason why a machine is down matters more than its full name, but not more than its service.
  const reason =
    tile.isIcon === false && machine.tone === 'error' ? textWidth(detailsOf(tile).at(-1) ?? '') + 1 : 0;
  const title =
    (machine.isNamedByService && firstThatFits(machine.titles.slice(0, 1), room)) ||
    firstThatFits(machine.titles, room - reason) ||
    firstThatFits(machine.titles, room) ||
    (reason > 0 ? firstThatFits(endingsOf(machine.vm.name), room) : '');
  const detail = title && firstThatFits(detailsOf(tile), isTall ? width : room - textWidth(title) - 1);
  return { title, detail, hasShape, isTall, hasBay };
};

const shapeOf = (tile: Tile) => {
  const { machine, isIcon } = tile;
  const tone = toneOf(tile);
  if (machine.isEncrypted) return <Icon name="lock" />;
  if (isIcon !== undefined && tone === 'ok') return <AppGlyph app={machine.vm.app} />;
  return tone === 'busy' && !machine.transfer ? <Icon name="refresh" /> : <Shape tone={tone} />;
};

export function MachineTile({ tile, origin }: { tile: Tile; origin: Point }) {
  const { machine, rect, role, level, megabytes } = tile;
  const { vm, state, titles, word, users, fraction } = machine;
  const { title, detail, hasShape, isTall, hasBay } = contentOf(tile);
  const tone = toneOf(tile);
  const shape = shapeOf(tile);
  const label = [titles[0], vm.name, formatMB(megabytes), word, users && `users ${users}`];
  const meaning =
    role === 'here'
      ? {
          ...partAttributes({ id: vm.id, kind: 'vm', state }),
          'aria-label': [...new Set(label)].filter(Boolean).join(', '),
          'data-users': users ?? undefined,
        }
      : { 'aria-hidden': true };
  return (
    <li
      className="stage-tile"
      style={positionStyleOf(
        hasBay ? { ...rect, x: rect.x + BAY_WIDTH, w: rect.w - BAY_WIDTH } : rect,
        origin,
      )}
      data-tone={tone}
      data-role={role}
      data-hollow={level !== null && tone !== 'ok' ? true : undefined}
      data-cause={machine.isEncrypted ? 'encrypted' : undefined}
      data-tall={isTall || undefined}
      data-forward={(role === 'here' && machine.isForward) || undefined}
      {...meaning}
    >
      {level !== null && tone !== 'ok' && (
        <i className="stage-level" style={{ height: `${Math.round(100 * level)}%` }} />
      )}
      {role === 'here' && level === null && fraction !== undefined && (
        <i className="stage-progress" style={{ width: `${Math.round(100 * fraction)}%` }} />
      )}
      {title === '' ? (
        (role === 'here' || tile.isIcon) && (
          <p
            className="stage-tile-shape"
            style={{
              fontSize: inUnits(
                Math.min(tile.isIcon ? Math.max(3, 0.6 * rect.h) : 2.5, rect.w - 0.7, rect.h - 0.7),
              ),
            }}
          >
            {shape}
          </p>
        )
      ) : (
        <>
          <p>
            {hasShape && shape}
            <b translate={title === vm.name ? 'no' : undefined}>{title}</b>
            {!isTall && detail && <span>{detail}</span>}
          </p>
          {isTall && detail && (
            <p>
              <span>{detail}</span>
            </p>
          )}
        </>
      )}
    </li>
  );
}
