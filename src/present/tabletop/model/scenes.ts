/** The scenes of each disaster. The first answer of a simulated scene is the runbook's, and changes no input. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { spokenName } from '../../../plan/risks/model/table/text.ts';
import { contactOf } from '../../../simulation/domain/failures/edits.ts';
import type { Cell, Play, StepKind } from '../../../simulation/domain/failures/outcome.ts';
import { blockingMs, type OwnRunbook } from '../../../simulation/domain/failures/runbook.ts';
import type { RunbookStrike } from '../../../simulation/domain/failures/strike.ts';
import { limitText, roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';
import { capitalizeFirst, listed } from '../../../simulation/domain/text/listed.ts';
import { DAY, HOUR, MINUTE, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import type { Decisions, Inputs, RoomAnswer, RoomScene, SceneId } from './tabletop.ts';

/** The disaster as it goes with the answers so far. `services` are the names of the rows that can be put first. */
export type Situation = Pick<Decisions, 'durations'> & {
  strike: RunbookStrike;
  runbook: OwnRunbook;
  play: Play;
  cells: Cell[];
  services: readonly string[];
};

/** Without `atMs`, a scene follows the one before it. */
export type WrittenScene = Omit<RoomScene, 'id' | 'atMs'> & { atMs?: SimMs };
type Writer = (situation: Situation) => WrittenScene | null;

const stepOf = ({ play }: Situation, ...kinds: StepKind[]) =>
  play.steps.find(({ kind }) => kinds.includes(kind));

/** By then, the reinstalled hosts have started. */
const HOSTS_START_MS = 10 * MINUTE;

const containedAt = (situation: Situation): SimMs | undefined => {
  const contain = stepOf(situation, 'contain');
  return contain && contain.toMs + HOSTS_START_MS;
};

const named = (title: string, role: 'manager' | 'administrator', { runbook }: Situation): string => {
  const name = contactOf(runbook, { own: null, role })?.name;
  return name ? `${title}: ${name}` : title;
};

const management = (situation: Situation) => named('Management', 'manager', situation);
const it = (situation: Situation) => named('IT', 'administrator', situation);

const asPlanned = (label: string, done: string): RoomAnswer => ({ id: 'runbook', label, done, inputs: {} });

type Wait = Pick<RoomAnswer, 'id' | 'label' | 'unseen' | 'action'> & {
  ms: SimMs;
  /** Completes "We waited 3 h". */
  purpose: string;
  /** The text of the blocking step that keeps it. */
  step?: string;
};

const waits = (input: keyof Inputs, { durations }: Situation, ...all: Wait[]): RoomAnswer[] =>
  all.map(({ ms: usual, label, purpose, step, ...answer }) => {
    const ms = durations[answer.id] ?? usual;
    return {
      ...answer,
      label: `${label}, ${limitText(ms)}`,
      done: `We waited ${limitText(ms)} ${purpose}`,
      inputs: { [input]: ms },
      suggestedMs: ms,
      ...(step && { keeps: { text: step, minutes: ms / MINUTE } }),
    };
  });

/** By then, every machine that the disaster stops has stopped. */
const DAMAGE_SHOWN_MS = 5 * MINUTE;

const alarmOf = (
  situation: Situation,
  scene: Pick<RoomScene, 'news' | 'question' | 'script'>,
  answers: RoomAnswer[],
) => {
  const { strike, runbook, play } = situation;
  const [first, ...others] = answers;
  const ownMs = blockingMs(runbook, strike.failure);
  const firstBack = play.services.map(({ downtimeMs }) => downtimeMs || Infinity);
  const failsOverAt = stepOf(situation, 'decide')?.toMs ?? Infinity;
  const shownAt = Math.min(DAMAGE_SHOWN_MS, failsOverAt - SECOND, Math.min(...firstBack) / 2);
  return {
    ...scene,
    title: 'Alarm',
    atMs: stepOf(situation, 'notice')?.toMs ?? Math.max(0, Math.floor(shownAt)),
    role: management(situation),
    answers: [ownMs > 0 ? { ...first, label: `After our own steps, ${limitText(ownMs)}` } : first, ...others],
  };
};

const attackAlarm: Writer = (situation) =>
  alarmOf(
    situation,
    {
      news: 'Nobody can log on. Every screen shows a ransom note.',
      question: 'When may IT shut everything down?',
      script:
        'Shutting down stops the attack, and all work with it. Mail and the phone list may be gone, too.',
    },
    [
      asPlanned('At once', 'IT shut everything down as the runbook says'),
      ...waits(
        'delayMs',
        situation,
        {
          id: 'askManager',
          label: 'When a manager agrees',
          ms: 3 * HOUR,
          purpose: 'for a manager',
          step: 'Get a manager’s consent to shut everything down',
          unseen: 'a needless shutdown avoided',
        },
        {
          id: 'askInsurer',
          label: 'When the insurer agrees',
          ms: 8 * HOUR,
          purpose: 'for the insurer',
          step: 'Get the insurer’s consent to shut everything down',
          unseen: 'a safer claim',
        },
      ),
    ],
  );

const fireAlarm: Writer = (situation) =>
  alarmOf(
    situation,
    {
      news: `${situation.strike.subject ?? 'The server room'} is on fire. Everyone is safe.`,
      question: 'Who starts the recovery?',
      script:
        'The fire brigade has closed the room. Nothing in it will run again. A recovery spends money from its first hour.',
    },
    [
      asPlanned('IT, at once', 'IT started the recovery as the runbook says'),
      ...waits(
        'delayMs',
        situation,
        {
          id: 'askManager',
          label: 'A manager',
          ms: HOUR,
          purpose: 'for a manager',
          step: 'Get a manager’s consent to start the recovery',
          unseen: 'control of the spending',
        },
        {
          id: 'askBoard',
          label: 'The whole board',
          ms: 4 * HOUR,
          purpose: 'for the board',
          step: 'Get the board’s consent to start the recovery',
          unseen: 'control of the spending',
        },
      ),
    ],
  );

const storageAlarm: Writer = (situation) => {
  const repair = {
    purpose: 'for the vendor’s repair',
    step: 'Let the vendor try to repair the storage',
    unseen: 'a repair that succeeds',
  };
  return alarmOf(
    situation,
    {
      news: `${situation.strike.subject} has failed, and its data is unreadable.`,
      question: 'How long may the vendor try to repair it?',
      script: 'The vendor’s support has hope, but promises nothing. In this exercise, the repair fails.',
    },
    [
      asPlanned('Not at all', 'We gave the storage up as the runbook says'),
      ...waits(
        'delayMs',
        situation,
        { id: 'shortRepair', label: 'One attempt', ms: 2 * HOUR, ...repair },
        { id: 'longRepair', label: 'All attempts', ms: 8 * HOUR, ...repair },
      ),
    ],
  );
};

const evidence: Writer = (situation) => {
  const contain = stepOf(situation, 'contain');
  if (!contain) return null;
  const unseen = 'finding the way in';
  return {
    title: 'Evidence',
    atMs: contain.fromMs,
    news: 'Reinstalling the servers destroys the evidence.',
    role: it(situation),
    question: 'Do we wait for investigators?',
    script:
      'The insurer and the police may want the disks. Without them, nobody may learn how the attackers got in. The runbook keeps logs and images on the side, and allows no time for that.',
    answers: [
      asPlanned('No, save what we can meanwhile', 'We reinstalled without waiting'),
      ...waits(
        'evidenceMs',
        situation,
        {
          id: 'copyDisks',
          label: 'Copy all disks first',
          ms: 8 * HOUR,
          purpose: 'for copies of all disks',
          step: 'Copy all disks as evidence',
          unseen,
        },
        {
          id: 'investigators',
          label: 'Wait for them',
          ms: 24 * HOUR,
          purpose: 'for investigators',
          step: 'Wait for the investigators',
          unseen,
        },
      ),
    ],
  };
};

/** Stands for the time of its scene, which is known only once the scenes are put in order. */
export const AT_THE_SCENE = -1;

const regulator: Writer = (situation) => ({
  title: 'Regulator',
  news: 'Personal data may have been stolen.',
  role: management(situation),
  question: 'When do we report it?',
  script:
    'Nobody knows yet what was taken. The deadline runs from the alarm. It is the one that you entered, and no legal advice.',
  answers: [
    { id: 'today', label: 'Today', done: 'We reported it at once', toldAt: AT_THE_SCENE },
    {
      id: 'contained',
      label: 'Once the attack is contained',
      done: 'We reported it after the containment',
      toldAt: stepOf(situation, 'contain')?.toMs ?? 'end',
    },
    { id: 'never', label: 'Not at all', done: 'We did not report it', toldAt: 'never' },
  ],
});

const insurer: Writer = () => ({
  title: 'Insurer',
  news: 'Our policy requires us to report the loss.',
  role: 'Finance',
  question: 'When do we call?',
  script:
    'The deadline runs from the alarm. It is the one that you entered, and no legal advice. Is there a copy of the policy outside the building?',
  answers: [
    { id: 'today', label: 'Today', done: 'We called at once', toldAt: AT_THE_SCENE },
    { id: 'back', label: 'Once services are back', done: 'We called after the recovery', toldAt: 'end' },
  ],
});

const press: Writer = () => ({
  title: 'Press',
  news: 'Staff, customers and a reporter want to know what happened.',
  role: 'Communications',
  question: 'What do we say?',
  script: 'Ask how the message reaches them while mail and the web site may be down.',
  answers: [
    { id: 'facts', label: 'The facts', done: 'Told the facts' },
    { id: 'down', label: 'Only that systems are down', done: 'Said that systems are down' },
    { id: 'nothing', label: 'Nothing yet', done: 'Said nothing yet' },
  ],
});

const ransom: Writer = (situation) => ({
  title: 'Ransom',
  atMs: (stepOf(situation, 'notice')?.toMs ?? 0) + DAY,
  news: 'The attackers offer a key, for two more days.',
  role: 'Finance',
  question: 'Do we pay?',
  script:
    'Nobody can promise that a key works, and paying may be illegal. Whatever the answer, the recovery continues without a key.',
  answers: [
    { id: 'no', label: 'No', done: 'Not paid' },
    { id: 'ask', label: 'Ask insurer, lawyer and police', done: 'Asked for advice' },
    {
      id: 'yes',
      label: 'Yes',
      done: 'Paid',
      unseen: 'the payment, and the key',
      action: 'Ask a lawyer whether we may pay a ransom, and who decides it',
    },
  ],
});

const withoutCopyIn = ({ cells }: Situation) => cells.filter(({ lostWorkMs }) => lostWorkMs === null);

const lostWork: Writer = (situation) => {
  const { cells } = situation;
  const gone = withoutCopyIn(situation);
  const [worst] = cells.toSorted((a, b) => (b.lostWorkMs ?? 0) - (a.lostWorkMs ?? 0));
  if (gone.length === 0 && !worst.lostWorkMs) return null;
  const isAttack = situation.strike.failure === 'ransomware';
  return {
    title: 'Lost work',
    atMs: isAttack ? containedAt(situation) : Math.max(0, ...cells.map(({ downtimeMs }) => downtimeMs ?? 0)),
    news:
      gone.length > 0
        ? `No copy of ${listed(
            gone.map(({ service }) => spokenName(service)),
            3,
          )} is left.`
        : `${capitalizeFirst(spokenName(worst.service))} has lost up to ${roundedTimeText(worst.lostWorkMs!)} of work.`,
    role: 'Operations',
    question: 'How do we replace it?',
    script: 'Orders, bookings and files since the last copy are gone. Ask who knows what is missing.',
    answers: [
      { id: 'paper', label: 'From paper and mail', done: 'From paper and mail' },
      { id: 'partners', label: 'Ask customers and suppliers', done: 'From customers and suppliers' },
      { id: 'without', label: 'Do without', done: 'Not replaced' },
    ],
  };
};

const backup: Writer = (situation) => {
  const { breakIn } = situation.play;
  if (!breakIn || withoutCopyIn(situation).length > 0) return null;
  return {
    title: 'Backup',
    atMs: containedAt(situation),
    news: `The attackers were inside for ${limitText(breakIn.beforeMs)}.`,
    role: it(situation),
    question: 'Which copy do we trust?',
    script: 'A newer copy may hold the attackers’ tools. An older one lacks the work since.',
    answers: [
      { ...asPlanned('The newest', 'We trusted the newest copy'), unseen: 'malware in that copy' },
      {
        id: 'beforeBreakIn',
        label: 'The last before the break-in',
        done: 'We went back to before the break-in',
        inputs: { isBeforeBreakIn: true },
        unseen: 'a cleaner backup',
        action: 'Write down when an older backup must be used, and check that one is kept',
      },
    ],
  };
};

const MAX_ANSWERS = 3;

const order: Writer = (situation) => {
  const { play, cells, services, strike } = situation;
  const restores = play.steps.filter(({ kind }) => kind === 'restore' || kind === 'mount');
  if (restores.length === 0) return null;
  const isAttack = strike.failure === 'ransomware';
  const atMs = Math.min(containedAt(situation) ?? Infinity, restores[0].fromMs - SECOND);
  const waiting = cells.filter(
    ({ service, downtimeMs }) => services.includes(service) && (downtimeMs ?? 0) > restores[0].fromMs,
  );
  if (waiting.length < 2) return null;
  const count = new Set(restores.flatMap(({ machines }) => machines)).size;
  const [planned, ...others] = waiting.slice(0, MAX_ANSWERS).map(({ service }) => service);
  return {
    title: 'Order',
    atMs,
    news: isAttack
      ? 'The servers are clean, but empty. Restores run one at a time.'
      : `${formatQuantity(count, 'machine')} ${count === 1 ? 'waits for its backup' : 'wait for their backups'}.`,
    role: 'Operations',
    question: 'Which service do we bring back first?',
    script:
      'Every department will want to be first. A service comes with all that it needs, such as its database.',
    answers: [
      asPlanned(planned, 'We kept the order of the runbook'),
      ...others.map((first) => ({
        id: `first ${first}`,
        label: first,
        done: `We brought back ${first} first`,
        inputs: { first },
        keeps: { first },
      })),
    ],
  };
};

const failover: Writer = (situation) => {
  const decide = stepOf(situation, 'decide');
  const step = stepOf(situation, 'failOver');
  if (!decide || !step) return null;
  return {
    title: 'Failover',
    atMs: decide.toMs - SECOND,
    news: step.source?.ageMs
      ? `The replicas are ${roundedTimeText(step.source.ageMs)} old.`
      : 'The replicas are ready.',
    role: it(situation),
    question: 'Do we start them?',
    script:
      'A replica is a copy of a machine that waits at another place. Once people work on it, going back loses that work.',
    answers: [
      asPlanned('Yes', 'We started the replicas'),
      ...waits('decisionMs', situation, {
        id: 'checkReplicas',
        label: 'Check them first',
        ms: 2 * HOUR,
        purpose: 'for a check of the replicas',
        unseen: 'a damaged replica found',
        action: 'Write down how the replicas are checked, and time it',
      }),
      {
        id: 'skipReplicas',
        label: 'Restore backups instead',
        done: 'We restored backups instead of starting replicas',
        inputs: { skipsReplicas: true },
        unseen: 'a damaged replica avoided',
        action: 'Test the replicas, so that we can trust them',
      },
    ],
  };
};

const hardware: Writer = (situation) => {
  const replace = stepOf(situation, 'replace');
  if (!replace) return null;
  const neededMs = replace.toMs - replace.fromMs;
  const rentMs = situation.durations.rent ?? Math.round(neededMs / 2 / MINUTE) * MINUTE;
  return {
    title: 'Hardware',
    news: `The supplier needs ${limitText(neededMs)}.`,
    role: 'Finance',
    question: 'When do we order?',
    script:
      'What has no other place to run waits for the new hardware. The insurer may want to see the damage first.',
    answers: [
      asPlanned('Now', 'We ordered as the runbook says'),
      ...waits('hardwareMs', situation, {
        id: 'insurerAgrees',
        label: 'When the insurer agrees',
        ms: 2 * DAY,
        purpose: 'for the insurer before we ordered',
        unseen: 'a safer claim',
        action: 'Ask the insurer whether we may order before it agrees',
      }),
      {
        id: 'rent',
        label: `Rent, ready in ${limitText(rentMs)}`,
        done: `We rented hardware, ready in ${limitText(rentMs)}`,
        inputs: { hardwareMs: rentMs - neededMs },
        suggestedMs: rentMs,
        unseen: 'the rent',
        action: 'Get the rental time in writing',
      },
    ],
  };
};

type Script = readonly (readonly [SceneId, Writer])[];

const scriptOf = (writers: Partial<Record<SceneId, Writer>>) => Object.entries(writers) as unknown as Script;

const AFTER_ALARM = { failover, hardware, press, insurer, order, lostWork };

/** After an attack, *Lost work* takes the place of *Backup* where a service has no copy. */
const lostInAttack: Writer = (situation) =>
  withoutCopyIn(situation).length > 0 ? lostWork(situation) : null;

export const SCRIPTS = {
  ransomware: scriptOf({
    alarm: attackAlarm,
    evidence,
    regulator,
    press,
    ransom,
    lostWork: lostInAttack,
    backup,
    order,
  }),
  site: scriptOf({ alarm: fireAlarm, ...AFTER_ALARM }),
  array: scriptOf({ alarm: storageAlarm, ...AFTER_ALARM }),
};

/** Every script ends with it. */
export const DEPUTY_QUESTION = 'Who decides if that person is away, and where is it written?';
