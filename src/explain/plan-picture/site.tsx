/** A site as a frame around its networks, hosts and arrays, and what joins it to the next one. */
import { Glyph } from '../picture/glyphs.tsx';
import { hasOutside, type DrawnArray, type DrawnSite } from './drawing.ts';
import { HostBox } from './hosts.tsx';
import { Added, hasMark, isDrawn, lengths, markAttributes, marksOn, Piece, useMarked } from './piece.tsx';
import { Networks, Paths } from './wires.tsx';

const ONLY_ONE = 'Only one';

export function Site({ site, place }: { site: DrawnSite; place: number }) {
  const marked = useMarked();
  const { drawing, additions } = marked;
  const { hosts, arrays } = site;
  const part = { kind: 'site', name: site.name ?? '' } as const;
  const isFirst = place === 0;
  const added = additions.find(
    ({ at, name }) => at === 'host' && (name === undefined ? isFirst : name === site.name),
  );
  const columns = Math.max(1, hosts.length + (added ? 1 : 0));
  return (
    <div className="plan-site" style={lengths({ '--columns': columns })} {...markAttributes(part, marked)}>
      <div className="plan-site-head">
        <Piece
          part={part}
          label={site.name ?? 'Site'}
          className="plan-title"
          note={site.name === null ? ONLY_ONE : undefined}
        >
          <b>{site.name ?? 'Site'}</b>
        </Piece>
        {!hasOutside(drawing) && <Outside />}
      </div>
      <Networks hosts={hosts} columns={columns} isFirst={isFirst} />
      <div className="plan-columns plan-hosts">
        {hosts.map((host) => (
          <HostBox key={host.name} host={host} />
        ))}
        {added && <Added label={added.label} className="plan-new-host" />}
      </div>
      {arrays.length > 0 && <Paths hosts={hosts} />}
      {arrays.map((array) => (
        <ArrayBox key={array.name} array={array} />
      ))}
    </div>
  );
}

function ArrayBox({ array: { name, controllers, hasWitness } }: { array: DrawnArray }) {
  const marked = useMarked();
  const { drawing, additions } = marked;
  const part = { kind: 'array', name } as const;
  const isAlone = drawing.sites.flatMap(({ arrays }) => arrays).length === 1;
  const isMadeUp = marksOn(part, marked).unknown !== undefined;
  const shown = controllers.filter(
    (which) => !isMadeUp || hasMark({ kind: 'controller', name, which }, marked),
  );
  const witness = { kind: 'witness', name: drawing.cluster ?? '' } as const;
  const added = additions.find((one) => one.at === 'controller' && one.name === name);
  return (
    <div className="plan-array" {...markAttributes(part, marked)}>
      <Piece part={part} label={`Array ${name}`} className="plan-title" note={isAlone ? ONLY_ONE : undefined}>
        <Glyph kind="array" />
        <b>{name}</b>
      </Piece>
      {shown.map((which) => (
        <Piece
          key={which}
          part={{ kind: 'controller', name, which }}
          label={`Controller ${which} of ${name}`}
          className="plan-chip"
        >
          <Glyph kind="controller" size={14} />
          <span className="plan-long">Controller</span> {which}
        </Piece>
      ))}
      {added && <Added label={added.label} />}
      {hasWitness && isDrawn(witness, marked) && (
        <Piece part={witness} label="Witness disk" className="plan-chip">
          Witness
        </Piece>
      )}
    </div>
  );
}

/** The parts that are attached to no host, and the names of the additions that have no label where they are drawn. */
export function Outside() {
  const marked = useMarked();
  const { cluster, witness, directories, otherSites, otherLinks } = marked.drawing;
  const parts = [
    ...(witness === null ? [] : [{ kind: 'witness', name: cluster ?? '', label: witness } as const]).filter(
      (part) => isDrawn(part, marked),
    ),
    ...[
      ...directories.map(
        (name) => ({ kind: 'directory', name, label: `Domain controller ${name}` }) as const,
      ),
      ...otherSites.map((name) => ({ kind: 'site', name, label: name }) as const),
      ...otherLinks.map((name) => ({ kind: 'siteLink', name, label: name }) as const),
    ].filter((part) => hasMark(part, marked)),
  ];
  const named = marked.additions.filter(({ at }) => at === 'head' || at === 'adapter' || at === 'path');
  return (
    <div className="plan-outside">
      {[...new Set(named.map(({ label }) => label))].map((label) => (
        <Added key={label} label={label} />
      ))}
      {parts.map(({ label, ...part }) => (
        <Piece key={label} part={part} label={label} className="plan-chip">
          {label}
        </Piece>
      ))}
    </div>
  );
}

export function Between({ from, to }: { from: DrawnSite; to: DrawnSite }) {
  const copies = (source: DrawnSite, target: DrawnSite) =>
    source.arrays.some(({ copyTo }) => target.arrays.some(({ name }) => name === copyTo));
  const [forth, back] = [copies(from, to), copies(to, from)];
  return (
    <div className="plan-between">
      <div className={from.link === null ? undefined : 'plan-link'}>
        {from.link !== null && (
          <Piece
            part={{ kind: 'siteLink', name: from.link }}
            label={`Link ${from.link}`}
            className="plan-title"
          >
            {from.link}
          </Piece>
        )}
      </div>
      {(forth || back) && (
        <div className="plan-link" data-forth={forth ? '' : undefined} data-back={back ? '' : undefined}>
          Replication
        </div>
      )}
    </div>
  );
}
