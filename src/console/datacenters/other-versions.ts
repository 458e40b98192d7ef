/**
 * Opens the same datacenter on another version, from its initial design. Actions are not replayed, because many mean
 * something else or nothing on another version; Compare does that. Only cost figures and targets carry over.
 *
 * Each version is a separate entry in My datacenters. An existing entry is reopened rather than recreated, so that
 * switching back and forth loses nothing and makes no copies.
 */
import {
  fullName,
  OFFERED,
  shortVersionName,
  versionAtStart,
  type VersionOffer,
  type OtherVersions,
  type DatacenterVersion,
} from '../../simulation/domain/versions/other-versions.ts';
import type { Fault } from '../../simulation/domain/faults.ts';
import { refusalText } from '../../simulation/domain/refusals.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import type { Link } from '../../simulation/worker/client/link.ts';
import { designSum, type Moved } from '../../simulation/replay/files/designs.ts';
import { askFiles } from '../../simulation/replay/files/client.ts';
import type { DatacenterStore } from '../store/datacenter-store.ts';
import { film } from '../store/window/film.ts';
import { carryFigures, carryTargets } from './carried-figures.ts';
import { valueOrThrow, type MyDatacenters } from './my-datacenters.ts';
import { nameOnVersion } from './version-name.ts';

/** The failure always happens at this time, so that My datacenters recognizes a repetition and stores it only once. */
const FAILS_AT = 4 * SECOND;

const IN_EXERCISE = 'A lesson or a drill stays on its version. Leave it first.';
const GONE = 'The datacenter on this version is no longer under My datacenters.';

const startedOn = (version: DatacenterVersion) =>
  `This datacenter already started on ${fullName(version)}. To return to its start, choose File, Start over.`;

/** Records the move as a change, because on another version an import differs from the cluster in its source files. */
const asChange = (
  { assumptions, clusters, applied = [] }: Scenario,
  version: DatacenterVersion,
): Pick<Scenario, 'applied'> => {
  const changes = clusters.map(({ name }) => ({ kind: 'newestVersion' as const, name }));
  const move =
    version === OFFERED.at(-1) && changes.length > 0 ? { changes } : { changes: [], edited: true as const };
  return assumptions ? { applied: [...applied, { repairs: false, ...move }] } : {};
};

export const createOtherVersions = (
  link: Link,
  store: DatacenterStore,
  mine: MyDatacenters,
): OtherVersions => {
  let known: { sum: string; moved: Moved[] } | undefined;

  /** Finds the open datacenter's counterpart on each version: an entry, or else its converted design. */
  const survey = async () => {
    const { scenario, past, open } = valueOrThrow(await link.ask('saved', { withState: false }));
    const sum = designSum(scenario);
    const { moved } = (known =
      known?.sum === sum ? known : { sum, moved: await askFiles('move', [scenario, OFFERED]) });
    const movesTo = moved.flatMap((one) => ('sum' in one ? one.sum : []));
    const own = versionAtStart(scenario);
    // The latest entry comes first: the one that the user has just left. The list is empty if browser storage fails.
    const kept = (await mine.list().catch(() => [])).filter(
      ({ design }) =>
        design && design.version !== own && (movesTo.includes(design.sum) || design.movesTo.includes(sum)),
    );
    const wayTo = (version: DatacenterVersion) => {
      const entry = kept.find(({ design }) => design!.version === version);
      const design = moved.find(({ os }) => os === version);
      const fresh = design && 'scenario' in design ? design.scenario : undefined;
      const refused = design && 'reason' in design ? design.reason : GONE;
      if (open.isExercise) return { reason: IN_EXERCISE };
      return version === own ? { reason: startedOn(own) } : { entry, fresh, reason: refused };
    };
    const versions = new Set([...OFFERED, ...kept.map(({ design }) => design!.version)]);
    const userActions = past.actions.filter(({ order }) => order === undefined);
    const [figures, targets] = ['configureMoney', 'setTargets'].map(
      (it) => userActions.filter(({ name }) => name === it).length,
    );
    const actions = userActions.length - figures - targets;
    return { scenario, movesTo, versions, wayTo, actions, hasFigures: figures > 0, hasTargets: targets > 0 };
  };

  /** Resolves once the window has left this run. A notice shown sooner would be dismissed with the old datacenter. */
  const left = (run: number | undefined) =>
    new Promise<void>((resolve) => {
      const check = () => {
        if (store.getState().datacenter?.run === run) return;
        stop();
        resolve();
      };
      const stop = store.subscribe(check);
      check();
    });

  /** Pauses the clock and advances it to the time of the failure. */
  const advanceToFailure = async (): Promise<void> => {
    await link.transport({ kind: 'pause' });
    const { at } = valueOrThrow(await link.ask('summary', {}));
    if (at < FAILS_AT) await link.transport({ kind: 'advance', ms: FAILS_AT - at });
  };

  /** Injects the fault and starts playback. Returns the reason if the fault is refused. */
  const play = async (fault: Fault): Promise<string | undefined> => {
    const reply = await link.send('injectFault', { fault });
    if (reply.ok) film.setState({ mode: 'own', start: { after: 0 } });
    await link.transport({ kind: 'speed', speed: 1 });
    await link.transport({ kind: 'play' });
    if (reply.ok) return undefined;
    return 'message' in reply ? reply.message : refusalText(reply).reason;
  };

  return {
    offers: async () => {
      const { versions, wayTo } = await survey();
      return Array.from(versions, (version): VersionOffer => {
        const { entry, fresh, reason } = wayTo(version);
        return entry || fresh ? { version, isKept: entry !== undefined } : { version, reason };
      });
    },
    open: async ({ version, fault }, keep) => {
      const { scenario, movesTo, wayTo, actions, hasFigures, hasTargets } = await survey();
      const entered = hasFigures ? valueOrThrow(await link.ask('enteredMoney', {})) : undefined;
      const presentTargets = hasTargets ? valueOrThrow(await link.ask('targets', {})) : undefined;
      const carry = async () =>
        [
          entered && (await carryFigures(link, store, entered, scenario)),
          presentTargets && (await carryTargets(link, presentTargets)),
        ]
          .filter(Boolean)
          .join(' ') || undefined;
      const { entry, fresh, reason } = wayTo(version);
      const replace = async (next: Parameters<MyDatacenters['openVersion']>[0]) => {
        const run = store.getState().datacenter?.run;
        const opened = await mine.openVersion(next, keep && movesTo).catch((error: Error) => {
          // IndexedDB throws these. Other errors, such as an entry that cannot be read, have their own text.
          if (!(error instanceof DOMException) || !keep) throw error;
          return { ok: false, message: error.message, isNotKept: true } as const;
        });
        if (opened.ok) await left(run);
        return opened;
      };
      if (entry && !fault) {
        const opened = await replace(entry.id);
        return opened.ok ? { ok: true, actionsLeft: 0, figures: await carry() } : opened;
      }
      if (!fresh) return { ok: false, message: reason };
      // An entry without actions has nothing to lose.
      const reused = entry?.design!.isUntouched ? entry : undefined;
      const name = reused?.name ?? nameOnVersion(scenario.name, shortVersionName(version));
      const next = {
        scenario: { ...fresh, name, ...asChange(fresh, version) },
        past: null,
        keptAs: reused?.id,
      };
      const opened = await replace(next);
      if (!opened.ok) return opened;
      if (!fault) return { ok: true, actionsLeft: actions, figures: await carry() };
      await advanceToFailure();
      const figures = await carry();
      return { ok: true, actionsLeft: Math.max(0, actions - 1), figures, refused: await play(fault) };
    },
  };
};
