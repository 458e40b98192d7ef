/** A site as a frame around its networks, hosts and arrays, and what joins it to the next one. */
import { formatQuantity } from '../../format/format.ts';
import { Glyph, StateShape } from '../picture/glyphs.tsx';
import { hasOutside, type DrawnArray, type DrawnPartner, type DrawnSite } from './drawing.ts';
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
  const isAlone = !drawing.partner && drawing.sites.flatMap(({ arrays }) => arrays).length === 1;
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

export function Between({ link, flows }: Pick<DrawnSite, 'link' | 'flows'>) {
  return (
    <div className="plan-between">
      <div className={link === null ? undefined : 'plan-link'}>
        {link !== null && (
          <Piece part={{ kind: 'siteLink', name: link }} label={`Link ${link}`} className="plan-title">
            {link}
          </Piece>
        )}
      </div>
      {flows.map(({ head, health }, i) => (
        <div key={i} className="plan-link" data-head={head} data-health={health?.state}>
          Replication
          {health && (
            <b>
              <StateShape state={health.state} /> {health.word}
            </b>
          )}
        </div>
      ))}
    </div>
  );
}

/** More replicas than this are only counted. */
const MOST_COPIES = 24;

/** Its own failures have another row of Risks, so only its site can be chosen here. */
export function Partner({ partner: { site, name, copies, ...between } }: { partner: DrawnPartner }) {
  const marked = useMarked();
  const part = site === null ? null : ({ kind: 'site', name: site } as const);
  return (
    <>
      <Between {...between} />
      <div
        className="plan-site plan-partner"
        style={lengths({ '--letters': name.length })}
        {...(part && markAttributes(part, marked))}
      >
        <div className="plan-site-head">
          {part && (
            <Piece part={part} label={part.name} className="plan-title">
              <b>{site}</b>
            </Piece>
          )}
        </div>
        <div className="plan-keeper">
          <b>{name}</b>
          <div className="plan-machines" aria-hidden="true">
            {copies.slice(0, MOST_COPIES).map((one) => (
              <i key={one} className="plan-machine" title={`The other copy of ${one}`} />
            ))}
          </div>
          {copies.length > 0 && (
            <p className="plan-host-foot">{formatQuantity(copies.length, 'copy', 'copies')}</p>
          )}
        </div>
      </div>
    </>
  );
}
