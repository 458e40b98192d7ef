/** The worker's host: it serves all windows, which show the same datacenter. Unrelated to Hyper-V hosts. */
import type { Port } from './environment.ts';
import { createFrameFeed } from './frames/frame-feed.ts';
import { createFrameGate } from './frames/frame-gate.ts';
import { createHealthCheck } from './health.ts';
import type { HostContext, HostOptions } from './host/context.ts';
import { greetAgain } from './host/greeting.ts';
import { claimJournal, whenOwnerIsKnown, windowsChanged } from './host/journal-owner.ts';
import { route } from './host/router.ts';
import { afterSlice, frameSourceOf, replaceEngine, checkpointToStore } from './host/simulation.ts';
import { createAutosaver } from './persistence/autosaver.ts';
import { createPlayback } from './playback/playback.ts';
import { takingTurns } from './query.ts';
import { redactingPort } from './redacting-port.ts';
import { drills } from './session/drills.ts';
import { createSession } from './session/session.ts';
import { createWindows } from './windows.ts';

export type Host = { attach: (port: Port) => void };

/** Creates the services of the worker. They call each other through `host`, so none may call back while it is created. */
const createContext = (options: HostOptions): HostContext => {
  const { parts, clock, locks } = options;
  const windows = createWindows(clock, locks, () => windowsChanged(host));
  const health = createHealthCheck(clock, parts.checkInvariants);
  const gate = createFrameGate(() => host.feed.flush());
  const playback = createPlayback({
    clock,
    failed: (cause) => host.session.fail(cause),
    isCalm: (engine) => host.feed.isCalm(engine),
    afterSlice: (busyMs) => afterSlice(host, busyMs),
  });
  const session = createSession({
    ...options,
    gate,
    playbackSetting: playback.playbackSetting,
    opened: (engine, setting) => replaceEngine(host, engine, setting),
    noticed: () => greetAgain(host),
  });
  const { recorder, mark } = session;
  const autosaver = createAutosaver({ clock, recorder, checkpoint: () => checkpointToStore(host), mark });
  const feed = createFrameFeed({
    parts,
    clock,
    windows: { awake: () => windows.awake().filter(({ port }) => !host.travel?.isInPast(port)) },
    failed: session.fail,
    source: () => frameSourceOf(host),
  });
  const services = { windows, health, gate, playback, session, autosaver, feed, inTurn: takingTurns() };
  const host: HostContext = { ...options, ...services, owner: null, travel: null, epoch: 0 };
  return host;
};

export const createHost = (options: HostOptions): Host => {
  const host = createContext(options);
  const claim = claimJournal(host);
  return {
    attach: (raw) => {
      const port = redactingPort(raw, () => drills?.redactorOf(host.session.current()?.record));
      port.onmessage = whenOwnerIsKnown(host, claim, (message) => {
        host.windows.heard(port);
        void route(host, port, message);
      });
    },
  };
};
