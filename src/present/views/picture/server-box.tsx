/** A host: its name, its state, and its machines. */
import { StateShape } from '../../../console/components/picture/glyphs.tsx';
import { partAttributes } from '../../../console/view-models/picture/part-state.ts';
import { Bar } from '../../../console/ui/controls/bar.tsx';
import { Icon } from '../../../console/ui/controls/icons.tsx';
import type { Box } from '../../../console/view-models/layout/geometry.ts';
import { CAUSE_ICONS } from './causes.ts';
import { BAY_WIDTH, firstThatFits, inUnits, positionStyleOf, SHAPE, textWidth } from './geometry.ts';
import { bayOf, freeSpaceOf, type StageServer } from './servers.ts';
import { StageVote } from './shapes.tsx';
import { MachineTile } from './tile.tsx';
import './server-box.css';

const SIGN = { min: 4.5, max: 11 };
/** The font size of the name, relative to the smallest font, if it fits. */
const LARGE = 1.2;

function Sign({ server: { state, tone, isOff, cause } }: { server: StageServer }) {
  if (cause) return <Icon name={CAUSE_ICONS[cause]} />;
  if (tone === 'good') return <Icon name="check" />;
  if (state === 'moving') return <Icon name="refresh" />;
  return state === 'planned' && isOff ? <Icon name="power" /> : <StateShape state={state} />;
}

/**
 * Fills the free part of the tank with the amount of free memory, a note on replicas, or a large icon of the host's
 * state.
 */
function FreeSpace({ server, rect }: { server: StageServer; rect: Box }) {
  const { box, state, tone, free, words, replicas } = server;
  const hasSign =
    (tone === 'good' || server.cause !== undefined || (state !== 'fine' && state !== 'atRisk')) &&
    rect.h >= SIGN.min;
  const freeText = words.length > 0 && free !== '' ? [`${free} free`] : [];
  const texts = [...replicas, ...freeText];
  const text = state !== 'halted' && !hasSign && rect.h > 3.2 ? firstThatFits(texts, rect.w) : '';
  return (
    <p
      className="stage-free"
      style={{
        ...positionStyleOf(rect, box),
        fontSize: hasSign ? inUnits(Math.min(SIGN.max, 0.8 * rect.h, 0.6 * rect.w)) : undefined,
      }}
    >
      {hasSign ? <Sign server={server} /> : text}
    </p>
  );
}

function Replicas({ server: { replicaTiles, box } }: { server: StageServer }) {
  return (
    <ul aria-label="Replicas">
      {replicaTiles.map(({ vm, rect, title, detail, isTall }) => (
        <li
          key={vm.id}
          className="stage-tile"
          style={positionStyleOf(rect, box)}
          data-role="replica"
          data-tone={vm.replica!.health === 'Normal' ? 'ok' : 'warning'}
        >
          <p>
            <b>{title}</b>
            {!isTall && <span>{detail}</span>}
          </p>
          {isTall && (
            <p>
              <span>{detail}</span>
            </p>
          )}
        </li>
      ))}
    </ul>
  );
}

export function ServerBox({ server }: { server: StageServer }) {
  const { id, name, row, box, tank, tiles, state, tone, words, free, hasVote, hasBay, cause } = server;
  const width = tank.w - (hasBay ? BAY_WIDTH + 0.6 : 0);
  const withShape = firstThatFits(words, width - SHAPE);
  const status =
    words.length === 0
      ? firstThatFits([free && `${free} free`, free], width)
      : withShape || firstThatFits(words, width);
  return (
    <li
      className="stage-server"
      style={positionStyleOf(box)}
      data-tone={tone}
      data-cause={cause}
      data-has-bay={hasBay || undefined}
      data-narrow={textWidth(name) * LARGE > width - SHAPE || undefined}
      {...partAttributes({ id, kind: 'host', state })}
    >
      <div className="stage-server-head">
        <b translate="no">{name}</b>
        <p>
          {words.length > 0 && (withShape !== '' || status === '') && <Sign server={server} />}
          {status}
        </p>
        {row.bar.tone === 'busy' && <Bar {...row.bar} />}
      </div>
      {hasVote !== null && <StageVote counts={hasVote} />}
      {hasBay && (
        <i className="stage-host-bay" style={positionStyleOf(bayOf(server), box)}>
          <Icon name="hourglass" />
        </i>
      )}
      <div
        className="stage-tank"
        style={positionStyleOf(tank, box)}
        data-memory={server.hasMemory || undefined}
      >
        {server.hasMemory && <i style={{ height: `${(100 * server.keptMB) / server.ramMB}%` }} />}
      </div>
      {server.replicaTiles.length > 0 ? (
        <Replicas server={server} />
      ) : (
        <FreeSpace server={server} rect={freeSpaceOf(server)} />
      )}
      {tiles.length > 0 && (
        <ul aria-label="Virtual machines">
          {tiles.map((tile) => (
            <MachineTile key={tile.machine.vm.id} tile={tile} origin={box} />
          ))}
        </ul>
      )}
    </li>
  );
}
