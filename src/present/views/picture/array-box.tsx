/** An array with its controllers and its disks. */
import { Glyph, StateShape } from '../../../console/components/picture/glyphs.tsx';
import { partAttributes, TONES } from '../../../console/view-models/picture/part-state.ts';
import { sum } from '../../../lib/format/numbers.ts';
import type { Point } from '../../../console/view-models/layout/geometry.ts';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import { CAUSE_ICONS } from './causes.ts';
import { BAY_WIDTH, firstThatFits, positionStyleOf, SHAPE, textWidth } from './geometry.ts';
import { Bay, StageVote } from './shapes.tsx';
import type { StageDisk, ArrayBox } from './storage.ts';
import './array-box.css';

/** Titles for a copy of the whole volume, which needs no letter for its part. */
const WHOLE_COPY: Partial<Record<string, string>> = {
  'Last copy': 'Only current copy',
  Copying: 'Copy being updated',
  Away: 'Copy out of reach',
  Stale: 'Outdated copy',
};

const copyTitles = (part: string, word: string): string[] =>
  [part === 'Copy' && WHOLE_COPY[word], word && `${part}: ${word}`, part].flatMap((title) => title || []);

function NamedDisk({ disk, origin }: { disk: StageDisk; origin: Point }) {
  const { part, titles, owner, level, hasVote, w, cause } = disk;
  const hasShape = cause !== undefined || (part.state !== 'fine' && part.state !== 'moving');
  // A disk is also lost with its array or its paths, while its cluster may still show it as Online.
  const texts =
    part.state === 'failed' && part.kind !== 'paths'
      ? [...titles.map((title) => `${title} unusable`), ...titles]
      : titles;
  return (
    <li
      className="stage-disk"
      style={positionStyleOf(disk, origin)}
      data-tone={cause ? 'error' : TONES[part.state]}
      data-cause={cause}
      data-owner={owner}
      aria-label={[titles[0], part.word, owner && `owned by ${owner}`].filter(Boolean).join(', ')}
      {...partAttributes(part)}
    >
      {level > 0 && <i className="stage-level" style={{ height: `${Math.round(100 * level)}%` }} />}
      {cause ? <Icon name={CAUSE_ICONS[cause]} /> : hasShape && <StateShape state={part.state} />}
      <b>{firstThatFits(texts, w - 1 - (hasShape ? SHAPE : 0) - (hasVote === null ? 0 : 1))}</b>
      {hasVote !== null && <StageVote counts={hasVote} />}
    </li>
  );
}

export function ArrayBoxView({
  shelf: { array, rect, label, area, disks, isShared, cause, copies = [], joins = [] },
}: {
  shelf: ArrayBox;
}) {
  const name = array.pool ? 'Storage pool' : isShared ? 'Shared storage' : 'Storage';
  const controllers = array.controllers.map((part) => ({
    part,
    text: part.state === 'fine' ? '' : `${part.name} failed`,
  }));
  const isBeside = !array.pool && disks.length > 0 && area.x > label.x;
  const row = isBeside ? { ...label, w: area.x - label.x - 1 } : label;
  const width =
    row.w -
    BAY_WIDTH -
    (array.state === 'fine' ? 1 : SHAPE + 1) -
    sum(controllers.map(({ text }) => textWidth(text) + SHAPE + 1));
  return (
    <div
      className={array.pool ? 'stage-shelf stage-pool' : 'stage-shelf'}
      style={positionStyleOf(rect)}
      data-tone={TONES[array.state]}
      data-cause={cause}
      {...partAttributes(array)}
    >
      {joins.map((join) => (
        <i key={join.x} className="stage-join" style={positionStyleOf(join, rect)} />
      ))}
      {copies.map(({ part, word, tone, ...place }) => (
        <b
          key={`${place.x} ${place.y}`}
          className="stage-copy"
          style={positionStyleOf(place, rect)}
          data-tone={tone}
        >
          {firstThatFits(copyTitles(part, word), place.w - 1)}
        </b>
      ))}
      {disks.length > 0 && (
        <ul aria-label="Disks">
          {disks.map((disk) =>
            disk.titles.length > 0 ? (
              <NamedDisk key={disk.part.id} disk={disk} origin={rect} />
            ) : (
              <li
                key={disk.part.id}
                className="stage-quiet-disk"
                style={positionStyleOf(disk, rect)}
                aria-hidden="true"
                data-tone={disk.part.state === 'failed' ? 'error' : 'ok'}
                {...partAttributes(disk.part)}
              >
                <Glyph kind={disk.part.kind} />
              </li>
            ),
          )}
        </ul>
      )}
      <p style={positionStyleOf(row, rect)}>
        <Bay of={array} />
        {cause ? <Icon name={CAUSE_ICONS[cause]} /> : <StateShape state={array.state} />}
        <span className="stage-shelf-name">
          {firstThatFits(
            array.state === 'fine'
              ? [name, 'Storage']
              : [`${name}: ${array.word}`, `Storage: ${array.word}`, array.word, name],
            width,
          )}
        </span>
        {controllers.map(({ part, text }) => (
          <span key={part.id} data-tone={TONES[part.state]} {...partAttributes(part)}>
            <Glyph kind="controller" /> {text}
          </span>
        ))}
      </p>
    </div>
  );
}
