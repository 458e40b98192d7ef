/** A host: its name, what is wrong with it, a tile for each machine that matters now, and squares for the others. */
import type { Heartbeats } from '../../../explain/picture/heartbeats.ts';
import { Shape } from '../../../explain/picture/shape.tsx';
import type { Server } from './panels.ts';
import { LINE, pitchFor, tilingFor, type Size } from './room.ts';
import { ServiceTile, Squares } from './service-tile.tsx';
import type { Service } from './services.ts';
import './server-box.css';

type ServerProps = {
  server: Server;
  name: string;
  room: Size;
  /** `all` while nothing happens; `focus` where there are too many hosts to read names. */
  naming: 'all' | 'affected' | 'focus';
  selected: string | null;
  onSelect: (id: string | null) => void;
};

/** The width of an average letter in the smallest type. */
const LOWER_CASE = 1.4;
/** Below this width, a host uses short words. */
const NARROW = 30;

const countsOf = (services: readonly Service[]): string[] =>
  [...new Set(services.map(({ count }) => count))]
    .toSorted()
    .map((word) => `${services.filter(({ count }) => count === word).length} ${word}`);

/** Gives names to as many machines as the room allows. */
const divide = ({ services, isInFocus }: Server, naming: ServerProps['naming'], room: Size) => {
  const choices = [
    naming === 'all' || isInFocus ? services : [],
    naming === 'focus' ? [] : services.filter((one) => one.isInFocus || one.tone !== 'ok'),
    services.filter((one) => one.isInFocus),
  ];
  for (const named of choices) {
    const rest = services.filter((one) => !named.includes(one));
    const restHeight = rest.length === 0 ? 0 : LINE * (1 + countsOf(rest).length);
    const tiling = named.length > 0 && tilingFor(named.length, { ...room, h: room.h - restHeight });
    if (tiling) return { named, tiling, rest, pitch: pitchFor(rest.length, { ...room, h: LINE }) };
  }
  const h = naming === 'focus' || choices[1].length > 0 ? room.h - LINE * countsOf(services).length : LINE;
  return { named: [], tiling: null, rest: services, pitch: pitchFor(services.length, { ...room, h }) };
};

function Missed({ missed, threshold, isShort }: Heartbeats & { isShort: boolean }) {
  return (
    <p className="stage-missed">
      {missed} of {threshold} {isShort ? 'missed' : 'heartbeats missed'}
    </p>
  );
}

export function ServerBox({ server, name, room, naming, selected, onSelect }: ServerProps) {
  const { id, look, links, heartbeats, services } = server;
  // The cluster calls a node down that it cannot reach, while the audience still sees its services running.
  const isDead = look.tone === 'error' && !services.some((one) => one.tone === 'ok');
  const warning = isDead ? undefined : links.warnings.at(0);
  const status = warning ?? (look.tone === 'ok' ? '' : (look.word ?? look.text));
  const tone = warning ? 'warning' : look.tone;
  const lines =
    (status === '' ? 0 : Math.ceil((status.length * LOWER_CASE) / (room.w - LINE))) + (heartbeats ? 1 : 0);
  const { named, tiling, rest, pitch } = divide(server, naming, { ...room, h: room.h - lines * LINE });
  const isSelected = selected === id;
  const isLarge = services.length === 0 && tone !== 'warning';
  return (
    <li
      className="stage-server"
      data-tone={tone}
      data-selected={isSelected || undefined}
      data-narrow={room.w < NARROW || name.length > 10 || undefined}
    >
      <button
        type="button"
        aria-label={name === server.name ? server.label : `${name}, ${server.label}`}
        aria-pressed={isSelected}
        onClick={() => onSelect(isSelected ? null : id)}
      >
        {name}
      </button>
      {status !== '' && (
        <p className="stage-status" data-large={isLarge || undefined}>
          <Shape tone={tone} /> {status}
        </p>
      )}
      {heartbeats && <Missed {...heartbeats} isShort={room.w < NARROW} />}
      {tiling && (
        <ul
          className="stage-tiles"
          data-form={tiling.form}
          style={{ gridTemplateColumns: `repeat(${tiling.columns}, minmax(0, 1fr))` }}
        >
          {named.map((service) => (
            <ServiceTile
              key={service.id}
              service={service}
              form={tiling.form}
              isSelected={service.id === selected}
            />
          ))}
        </ul>
      )}
      {(rest.length > 0 || (services.length === 0 && status === '')) && (
        <div className="stage-rest">
          <Squares services={rest} pitch={pitch} />
          {(rest.length > 0 ? countsOf(rest) : ['Empty']).map((text) => (
            <p key={text}>{named.length > 0 ? `+ ${text}` : text}</p>
          ))}
        </div>
      )}
    </li>
  );
}
