/** The hosts of a site, with their machines as squares, and with their drives if they have a pool. */
import { staysDown, type Downed } from '../../domain/weak-points/analysis.ts';
import { asOpening } from '../../domain/weak-points/page/words.ts';
import { formatCount, formatDuration, formatQuantity } from '../../format/format.ts';
import { Bar } from '../../ui/controls/bar.tsx';
import { Icon } from '../../ui/controls/icons.tsx';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import type { DrawnHost } from './drawing.ts';
import { Added, markAttributes, marksOn, Piece, useMarked } from './piece.tsx';

/** More drives than this are only counted. */
const MOST_DRIVES = 8;

const fateOf = (down: Downed | undefined): string | null => {
  if (!down) return null;
  return down.downtimeMs === null ? 'stays down' : `down for ${formatDuration(down.downtimeMs)}`;
};

function Machine({ name }: { name: string }) {
  const marked = useMarked();
  const down = marked.down.get(name);
  const isWeak = marksOn({ kind: 'vm', name }, marked).weak !== undefined;
  const fix = marked.additions.find((one) => one.at === 'vm' && one.name === name);
  const words = [fateOf(down), isWeak && 'weak point', fix && `fix: ${fix.label}`].filter(Boolean).join(', ');
  return (
    <i
      className="plan-machine"
      title={words === '' ? name : `${name}: ${words}`}
      data-name={marked.onChoose && name}
      data-fate={down && (staysDown(down) ? 'down' : 'back')}
      data-fixed={fix && ''}
    >
      {isWeak && <Icon name="warning" />}
    </i>
  );
}

export function HostBox({ host: { name, load, machines, drives } }: { host: DrawnHost }) {
  const marked = useMarked();
  const part = { kind: 'host', name } as const;
  const down = machines.flatMap((one) => marked.down.get(one) ?? []);
  const staying = down.filter(staysDown).length;
  const all = formatQuantity(machines.length, 'machine');
  const out = marked.broken.find((one) => one.name === name)?.state;
  const fates = [
    staying > 0 && `${formatCount(staying)} down`,
    down.length > staying && `${formatCount(down.length - staying)} back later`,
  ].filter(Boolean);
  return (
    <div className="plan-host" data-out={out} {...markAttributes(part, marked)}>
      <Piece
        part={part}
        label={[name, ...(out ? [`already ${out}`] : []), all, ...fates].join(', ')}
        className="plan-host-head"
      >
        <b>{name}</b>
        {out !== 'down' && <Bar fraction={load} />}
      </Piece>
      {out && (
        <p className="plan-out" aria-hidden="true">
          <StatusShape status={out === 'down' ? 'error' : 'warning'} title={out} />
          <span>{asOpening(out)}</span>
        </p>
      )}
      <div className="plan-machines" aria-hidden="true">
        {machines.map((one) => (
          <Machine key={one} name={one} />
        ))}
      </div>
      <p className="plan-host-foot">
        {marked.additions
          .filter(({ at, hosts }) => at === 'inHosts' && (hosts?.includes(name) ?? true))
          .map(({ label }) => (
            <Added key={label} label={label} />
          ))}
        <span aria-hidden="true">{fates.join(', ') || (machines.length > 0 && all)}</span>
      </p>
      {drives > 0 && (
        <Piece
          part={{ kind: 'drive', name }}
          label={`${formatQuantity(drives, 'drive')} of ${name}`}
          className="plan-drives"
        >
          <small>{formatQuantity(drives, 'drive')}</small>
          {drives <= MOST_DRIVES && Array.from({ length: drives }, (_, i) => <i key={i} />)}
        </Piece>
      )}
    </div>
  );
}
