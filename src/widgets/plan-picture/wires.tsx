/** The networks above the hosts of a site, and the storage paths below them. Places are shares of the width. */
import { formatQuantity } from '../../format/format.ts';
import type { Addition } from './additions.ts';
import type { DrawnHost } from './drawing.ts';
import { Added, hasMark, lengths, markAttributes, marksOn, Piece, useMarked, type Marked } from './piece.tsx';

/** `columns`: the hosts, and the one that a fix adds. `isFirst`: the first site names the switch of a fix. */
type RowProps = { hosts: readonly DrawnHost[]; columns: number; isFirst: boolean };

const gets = ({ hosts }: Addition, { name }: DrawnHost): boolean => hosts?.includes(name) ?? true;

/** The networks of virtual machines unless an import made them up, and any other with a mark on its switch or on an adapter. */
const networksOf = (marked: Marked) => {
  const hosts = marked.drawing.sites.flatMap((site) => site.hosts);
  return marked.drawing.networks.filter(
    ({ name, isForGuests }) =>
      (isForGuests && !marksOn({ kind: 'switch', name }, marked).unknown) ||
      hasMark({ kind: 'switch', name }, marked) ||
      hosts.some((host) => hasMark({ kind: 'adapter', name: host.name, which: name }, marked)),
  );
};

/** The line of one network through the cables of the hosts at these places. */
function Line({ places, attributes }: { places: readonly number[]; attributes: object }) {
  return (
    <span className="plan-wire" {...attributes}>
      <i className="plan-line" />
      {places.map((place) => (
        <i key={place} className="plan-cable" style={lengths({ '--column': place })} />
      ))}
    </span>
  );
}

/** A network fails as a whole, however many sites it reaches. */
function SameNetwork({ className = '' }: { className?: string }) {
  return <span className={`plan-switch plan-same ${className}`}>Same network</span>;
}

/** The last row is kept free for a fix, so that choosing another failure moves nothing. */
export function Networks({ hosts, columns, isFirst }: RowProps) {
  const marked = useMarked();
  const networks = networksOf(marked);
  const switches = marked.additions.filter(({ at }) => at === 'switch');
  const adapters = marked.additions.filter(({ at }) => at === 'adapter');
  const rows = networks.length + Math.max(1, switches.length);
  if (networks.length + switches.length === 0) return null;
  const placesOf = (isOn: (host: DrawnHost) => boolean) => hosts.flatMap((host, i) => (isOn(host) ? i : []));
  const rowStyle = (row: number, places: readonly number[]) =>
    lengths({
      '--row': row,
      '--first': places[0] ?? 0,
      '--last': places.at(-1) ?? 0,
      // A label stands between two hosts, and each row has another pair.
      '--label': columns === 1 ? 0.5 : 1 + (Math.floor((row * (columns - 1)) / rows + 0.5) % (columns - 1)),
    });
  return (
    <div className="plan-networks" style={lengths({ '--rows': rows })}>
      {networks.map(({ name, isForGuests }, row) => {
        const part = { kind: 'switch', name } as const;
        const places = placesOf((host) => host.networks.includes(name));
        const teamed = placesOf(
          (host) => isForGuests && host.networks.includes(name) && adapters.some((one) => gets(one, host)),
        );
        if (places.length === 0) return null;
        const home = marked.drawing.sites.find((site) =>
          site.hosts.some((host) => host.networks.includes(name)),
        );
        return (
          <div key={name} className="plan-network" style={rowStyle(row, places)}>
            <Line places={places} attributes={markAttributes(part, marked)} />
            {teamed.map((place) => (
              <i key={place} className="plan-cable plan-teamed" style={lengths({ '--column': place })} />
            ))}
            {home?.hosts === hosts ? (
              <Piece part={part} label={`${name} switch`} className="plan-switch">
                {name} switch
              </Piece>
            ) : (
              <SameNetwork />
            )}
            {places.map((place) => {
              const adapter = { kind: 'adapter', name: hosts[place].name, which: name } as const;
              return (
                hasMark(adapter, marked) && (
                  <Piece
                    key={place}
                    part={adapter}
                    label={`Adapter of ${adapter.name} on ${name}`}
                    className="plan-adapter"
                    style={lengths({ '--column': place })}
                  />
                )
              );
            })}
          </div>
        );
      })}
      {switches.map(({ name, label }, i) => {
        const places = placesOf((host) => name === undefined || host.networks.includes(name));
        return (
          places.length > 0 && (
            <div key={name ?? label} className="plan-network" style={rowStyle(networks.length + i, places)}>
              <Line places={places} attributes={{ 'data-fixed': '' }} />
              {isFirst ? (
                <Added label={label} className="plan-switch" />
              ) : (
                <SameNetwork className="plan-added" />
              )}
            </div>
          )
        );
      })}
    </div>
  );
}

/** Two lines stand for two or more paths. */
export function Paths({ hosts }: Pick<RowProps, 'hosts'>) {
  const { additions } = useMarked();
  const isFixed = (host: DrawnHost) =>
    additions.some((one) => one.at === 'path' && (one.hosts ? gets(one, host) : host.paths === 1));
  return (
    <div className="plan-columns plan-lane">
      {hosts.map((host) =>
        host.paths === 0 ? (
          <span key={host.name} />
        ) : (
          <Piece
            key={host.name}
            part={{ kind: 'path', name: host.name }}
            label={`${formatQuantity(host.paths, 'storage path')} of ${host.name}`}
            className="plan-paths"
          >
            <i />
            {(host.paths > 1 || isFixed(host)) && <i data-fixed={isFixed(host) ? '' : undefined} />}
          </Piece>
        ),
      )}
    </div>
  );
}
