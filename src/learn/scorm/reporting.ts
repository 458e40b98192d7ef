/**
 * Resumes the attempt that a learning platform has opened, and reports each new result to it. The platform owns the
 * grade: only results of this attempt count, and only in a session for credit.
 */
import { create } from 'zustand';
import { newKey } from '../../api/new-key.ts';
import type { Grade, SavedAgenda } from '../model/agenda.ts';
import { COURSE } from '../model/course.ts';
import { LONGEST_NAME } from '../model/result.ts';
import { cleanLine, isReadable } from '../../simulation/domain/names.ts';
import { FNV_START, fold, mix } from '../../simulation/domain/text/text-hash.ts';
import { deliver, ELEMENTS, readValue, type Values } from './delivery.ts';
import { findPlatform, type Platform } from './platform.ts';
import {
  doneCountOf,
  gradeOf,
  isPass,
  launchOf,
  nextGrade,
  openingStatus,
  valuesOf,
  type Launch,
} from './status.ts';
import { marksAt, suspendText } from './suspend-data.ts';
import { agendaWithId, changeAgenda, enterAttempt, useAgendas } from '../pages/agenda/agenda-store.ts';

export const TROUBLES = {
  missing: 'No learning platform was found. Send your trainer the file with your result instead.',
  refused:
    'The learning platform has not stored your work. This page keeps trying while it is open. If this message stays, send your trainer the file with your result.',
};

const RETRY_MS = 10_000;

type Reporting = {
  trouble?: keyof typeof TROUBLES;
  /** The session earns no credit. */
  isPractice?: boolean;
  /** What the platform has confirmed. */
  reported?: Grade & { done: number; total: number };
  /** Set if the marks earn a pass only because the package was replaced, which is no reason to change a result. */
  reportPass?: () => void;
};

export const useReporting = create<Reporting>(() => ({}));

export const useIsReported = (): boolean => useReporting(({ reported }) => reported !== undefined);

type Package = Pick<SavedAgenda, 'title' | 'items' | 'datacenter'> & { isSingleDrill: boolean };

/** The id can be a login, so a file gets only its hash. */
const learnerOn = (platform: Platform): Pick<SavedAgenda, 'learner' | 'learnerId'> => {
  const [name, id] = ['name', 'id'].map((field) => readValue(platform, `cmi.core.student_${field}`));
  const learner = cleanLine(name).slice(0, LONGEST_NAME);
  return {
    ...(isReadable(learner) && { learner }),
    ...(id && { learnerId: mix(fold(id, FNV_START)).toString(16) }),
  };
};

const openingValues = (launch: Launch): Values => ({
  // Asks the platform to resume this attempt next time.
  [ELEMENTS.exit]: 'suspend',
  ...(openingStatus(launch) !== launch.grade.status && { [ELEMENTS.status]: openingStatus(launch) }),
});

class Reporter {
  readonly #platform: Platform;
  readonly #kept: Required<Launch['kept']>;
  #grade: Grade;
  /** The suspend data from which `#grade` was calculated. */
  #marks: string;
  #retry: ReturnType<typeof setTimeout> | undefined;

  constructor(platform: Platform, launch: Launch, attempt: string) {
    this.#platform = platform;
    this.#kept = { ...launch.kept, attempt };
    const { items, unsentPass } = this.#agenda;
    const opened = { ...launch.grade, status: openingStatus(launch) };
    this.#grade = unsentPass ? nextGrade(opened, unsentPass) : opened;
    this.#marks = suspendText(this.#kept, items);
    const opening = { ...openingValues(launch), [ELEMENTS.suspendData]: this.#marks };
    // What this browser could not deliver in an earlier session of the attempt is due now.
    if (this.#hasNewMarks()) this.#report(opening);
    else this.#send({ ...opening, ...(unsentPass && valuesOf(this.#grade)) });
    useAgendas.subscribe(() => this.#hasNewMarks() && this.#report());
  }

  get #agenda(): SavedAgenda {
    return agendaWithId(this.#kept.attempt)!;
  }

  get #standing() {
    const { items: ids, marks } = this.#agenda;
    const items = ids.map((id) => ({ id, isLesson: COURSE.some((lesson) => lesson.id === id) }));
    return {
      earned: gradeOf(marks, items),
      done: doneCountOf(marks, items),
      total: items.length,
    };
  }

  #presentMarks(): string {
    return suspendText(this.#kept, this.#agenda.items, this.#agenda.marks);
  }

  #hasNewMarks(): boolean {
    return this.#presentMarks() !== this.#marks;
  }

  #report(also: Values = {}): void {
    const { earned, done, total } = this.#standing;
    this.#grade = nextGrade(this.#grade, earned);
    this.#marks = this.#presentMarks();
    if (isPass(this.#grade)) changeAgenda(this.#kept.attempt, { unsentPass: this.#grade });
    this.#send({
      ...also,
      [ELEMENTS.suspendData]: this.#marks,
      [ELEMENTS.location]: `${done} of ${total} done`,
      ...valuesOf(this.#grade),
    });
  }

  #send(values: Values): void {
    clearTimeout(this.#retry);
    if (!deliver(this.#platform, values)) {
      this.#retry = setTimeout(() => this.#send({}), RETRY_MS);
      return useReporting.setState({ trouble: 'refused' }, true);
    }
    if (this.#agenda.unsentPass) changeAgenda(this.#kept.attempt, { unsentPass: null });
    const { earned, done, total } = this.#standing;
    const isPassDue = isPass(earned) && !isPass(this.#grade);
    useReporting.setState(
      { reported: { ...this.#grade, done, total }, ...(isPassDue && { reportPass: () => this.#report() }) },
      true,
    );
  }
}

/** Returns whether the page has a learning platform, which then decides whose work it shows. */
export const startReporting = async (content: Package, isPackage: boolean): Promise<boolean> => {
  const platform = findPlatform();
  if (!platform) {
    useReporting.setState(isPackage ? { trouble: 'missing' } : {}, true);
    return false;
  }
  const launch = launchOf(platform);
  const { attempt } = launch.kept;
  // Practice has a copy of the attempt, so that none of its results is ever reported.
  const id = launch.isGraded ? (attempt ?? newKey()) : `practice ${attempt ?? ''}`;
  await enterAttempt(
    { ...content, ...learnerOn(platform), id, marks: marksAt(launch.kept, content.items) },
    launch.isNew ? null : { attempt },
  );
  if (launch.isGraded) new Reporter(platform, launch, id);
  else {
    deliver(platform, openingValues(launch));
    useReporting.setState({ isPractice: true }, true);
  }
  return true;
};
