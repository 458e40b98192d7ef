/** The words of the steps that work on machines, and their folding for a large datacenter. */
import { sentences } from '../diagnosis/wording.ts';
import { spanText } from '../targets/time-text.ts';
import { listed } from '../text/listed.ts';
import type { PlayedStep, StepSource } from './outcome.ts';

const TEXTS = {
  restart: (machines: string) => `${machines} restart automatically`,
  failOver: (machines: string) => `Fail over ${machines}`,
  restore: (machines: string) => `Restore ${machines}`,
  mount: (machines: string) => `Start ${machines}`,
  copyBack: (machines: string) => `Copy ${machines}`,
  install: (machines: string) => `Reinstall ${machines}`,
};

export type MachineStepKind = keyof typeof TEXTS;

export const machineStepText = (kind: MachineStepKind, machines: readonly string[], copy?: string): string =>
  kind === 'restart' && machines.length === 1
    ? `${machines[0]} restarts automatically`
    : TEXTS[kind](copy ? `${listed(machines)} ${copy}` : listed(machines));

const all = (names: readonly string[]): string => listed(names, Infinity);

const POINTS: Record<StepSource['point'], string> = {
  newest: 'the newest point that survives',
  clean: 'the newest point from before the encryption',
  beforeBreakIn: 'the newest point from before the break-in',
};

const sourceText = ({ point, ageMs, withLogs, newer }: StepSource): string =>
  sentences(
    `Use ${POINTS[point]}${ageMs > 0 ? ` (here ${spanText(ageMs)} old)` : ''}.`,
    withLogs.length > 0 && `Apply the log backups of ${all(withLogs)}.`,
    newer.length > 0 && `Keep the newer data in ${all(newer)}.`,
  );

/** What someone needs who has only the paper, and no console in which to look up "5 more". */
export const detailOf = ({ kind, machines, source, hint }: PlayedStep): string =>
  sentences(
    kind !== 'restart' &&
      all(machines) !== listed(machines) &&
      `${kind === 'install' ? 'Side by side' : 'In this order'}: ${all(machines)}.`,
    source !== undefined && sourceText(source),
    hint ?? false,
  );

const joinedSource = (a: StepSource, b: StepSource): StepSource => ({
  ...a,
  ageMs: Math.max(a.ageMs, b.ageMs),
  withLogs: [...a.withLogs, ...b.withLogs],
  newer: [...new Set([...a.newer, ...b.newer])],
});

/** Both steps must be of one kind, and use the same copy. */
export const joined = (a: PlayedStep, b: PlayedStep): PlayedStep => {
  const machines = [...a.machines, ...b.machines];
  return {
    ...a,
    text: machineStepText(a.kind as MachineStepKind, machines, a.copy),
    fromMs: Math.min(a.fromMs, b.fromMs),
    toMs: Math.max(a.toMs, b.toMs),
    machines,
    ...(a.source && b.source && { source: joinedSource(a.source, b.source) }),
    services: [...a.services, ...b.services],
  };
};

export const isAlike = (a: PlayedStep, b: PlayedStep): boolean =>
  a.kind === b.kind && a.copy === b.copy && a.source?.point === b.source?.point;

/** A store takes one machine at a time, so its steps keep their order. */
export const queueOf = ({ kind, copy, source }: PlayedStep): string =>
  source && kind !== 'failOver' ? `store ${source.name}` : `${kind} ${copy}`;

const MAX_STEPS = 14;

/** Joins the last steps of a kind first, because the first services matter most. */
export const foldedSteps = (steps: readonly PlayedStep[]): PlayedStep[] => {
  const folded = [...steps];
  for (let i = folded.length - 1; i > 0 && folded.length > MAX_STEPS; i -= 1) {
    const step = folded[i];
    const earlier = folded.findLastIndex((it, k) => k < i && queueOf(it) === queueOf(step));
    if (earlier < 0 || !Object.hasOwn(TEXTS, step.kind) || !isAlike(folded[earlier], step)) continue;
    folded[earlier] = joined(folded[earlier], folded.splice(i, 1)[0]);
  }
  return folded;
};
