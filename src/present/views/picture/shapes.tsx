/** The small shapes that only the stage has: votes and bays. */
import { createContext, useContext } from 'react';
import { Glyph } from '../../../console/components/picture/glyphs.tsx';
import type { PicturePart } from '../../../console/view-models/picture/part-state.ts';
import { Icon } from '../../../console/ui/controls/icons.tsx';

/** The ids of the things at which work piles up. */
export const Piled = createContext<readonly string[]>([]);

/** The icon of a thing, which gives way to a pile of waiting work. */
export function Bay({ of: { id, kind } }: { of: PicturePart }) {
  return <span className="stage-bay">{!useContext(Piled).includes(id) && <Glyph kind={kind} />}</span>;
}

export function StageVote({ counts }: { counts: boolean }) {
  return (
    <span className="stage-vote" data-vote={counts}>
      <Icon name={counts ? 'check' : 'close'} title={counts ? '1 vote' : 'No vote'} />
    </span>
  );
}
