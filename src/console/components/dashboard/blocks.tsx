/** A bar of blocks in a frame, each as wide as its size. A block shows its name if that fits, and otherwise its icon. */
import { mergedBlocks, type Block } from '../../view-models/dashboard/blocks.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { useWidth } from '../../ui/layout/use-width.ts';
import { AppGlyph } from '../picture/app-glyph.tsx';
import './blocks.css';

const MIN_PX = 4;
const ICON_PX = 15;
/** The average width of a letter in an uppercase name and in other text. */
const LETTER_PX = { name: 8.6, words: 6.9 };

type BlocksProps = {
  /** The start of the text for screen readers. */
  label: string;
  blocks: readonly Block[];
  sizeMB: number;
  /** The size that the full width represents, so that several bars can be compared. */
  scaleMB?: number;
  /** A prefix to strip from the displayed names. */
  prefix?: string;
  frame?: 'none' | 'failed';
  /**
   * Shown in the empty part of the frame, unless `isFigureBeside`. If they fit, `detail` follows the figure and `note`
   * follows the blocks.
   */
  figure: string;
  isFigureBeside?: boolean;
  detail?: string;
  note?: string;
  /** Text after the blocks, shown even if they have to shrink for it. */
  alarm?: string;
  onChoose?: (id: string) => void;
};

const MAX_DESCRIBED = 20;

export function Blocks(props: BlocksProps) {
  const {
    label,
    blocks,
    sizeMB,
    scaleMB = sizeMB,
    prefix = '',
    frame,
    figure,
    isFigureBeside,
    detail = '',
    note = '',
    alarm = '',
  } = props;
  const [width, ref] = useWidth(480);
  const pxPerMB = width / (scaleMB || 1);
  const drawn = mergedBlocks(blocks, MIN_PX / pxPerMB);
  const letters =
    ((sizeMB - sumOf(blocks, (block) => block.sizeMB)) * pxPerMB - 12) / LETTER_PX.words -
    (alarm ? alarm.length + 1 : 0);
  const whole = `${figure} ${detail}`.trim();
  const inside =
    (isFigureBeside ? (detail ? [whole] : []) : [whole, figure]).find(({ length }) => length <= letters) ??
    '';
  const descriptions = [
    whole,
    alarm,
    note,
    ...drawn.slice(0, MAX_DESCRIBED).map(({ tip }) => tip),
    drawn.length > MAX_DESCRIBED && `${drawn.length - MAX_DESCRIBED} more`,
  ];
  return (
    <span
      className="blocks"
      data-frame={frame}
      role="img"
      aria-label={`${label}: ${descriptions.filter(Boolean).join('; ')}`}
    >
      <span className="blocks-scale" ref={ref}>
        <span className="blocks-frame" style={{ width: `${(100 * sizeMB) / (scaleMB || 1)}%` }}>
          {drawn.map((block) => (
            <OneBlock
              key={block.id}
              block={block}
              share={block.sizeMB / sizeMB}
              px={block.sizeMB * pxPerMB}
              prefix={prefix}
              onChoose={props.onChoose}
            />
          ))}
          {alarm && <span className="blocks-note blocks-alarm">{alarm}</span>}
          {note && note.length + inside.length <= letters && <span className="blocks-note">{note}</span>}
          {inside && <b>{inside}</b>}
        </span>
      </span>
      {isFigureBeside && <b>{!inside && figure}</b>}
    </span>
  );
}

type OneBlockProps = Pick<BlocksProps, 'onChoose'> & {
  block: Block;
  share: number;
  px: number;
  prefix: string;
};

function OneBlock({
  block: { id, name, look, tip, app, copies = 1 },
  share,
  px,
  prefix,
  onChoose,
}: OneBlockProps) {
  const short = name.startsWith(prefix) ? name.slice(prefix.length) : name;
  const fits = look !== 'reserved' && short.length * LETTER_PX.name + 4 <= px / copies;
  return (
    <span
      role="presentation"
      className={`block block-${look}`}
      style={{ width: `calc(${100 * share}% - 1px)` }}
      title={tip}
      data-slot={look === 'former' ? undefined : id}
      data-id={app && look !== 'left' && look !== 'former' ? id : undefined}
      onClick={onChoose && (() => onChoose(id))}
    >
      {Array.from({ length: copies }, (_, copy) => (
        <span key={copy}>{fits ? short : app && px >= ICON_PX && <AppGlyph app={app} />}</span>
      ))}
    </span>
  );
}
