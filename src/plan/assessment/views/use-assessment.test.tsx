import { act, renderHook, waitFor } from '@testing-library/react';
import { IDBObjectStore } from 'fake-indexeddb';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { answer } from '../worker/tasks.ts';
import { saveQuestion } from '../worker/saved-question.ts';
import type { AssessmentQuestion } from '../worker/question.ts';
import { SAMPLE_TABLE } from '../worker/sample.ts';
import { stubDatabases } from '../../../simulation/replay/files/testing/databases.ts';
import { useAssessment } from './use-assessment.ts';

/** Calls `watch` for each write, with the table that it stores, or without one for a removal. */
const onEachWrite = (watch: (request: IDBRequest, table?: AssessmentQuestion) => void) => {
  for (const method of ['put', 'delete'] as const) {
    const write = Reflect.get(IDBObjectStore.prototype, method) as (...args: unknown[]) => IDBRequest;
    vi.spyOn(IDBObjectStore.prototype, method).mockImplementation(function (
      this: IDBObjectStore,
      ...args: unknown[]
    ) {
      const request = write.apply(this, args);
      watch(request, method === 'put' ? (args[0] as AssessmentQuestion) : undefined);
      return request;
    });
  }
};

const outline = (table?: AssessmentQuestion) =>
  table ? `${table.title}, leaveOut ${table.leaveOut}` : 'no table';

beforeEach(async () => {
  stubDatabases();
  await saveQuestion(null);
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it('given a table that is read, corrected and removed, then each change is stored before it is shown', async () => {
  const happened: string[] = [];
  onEachWrite(({ transaction }, table) =>
    transaction?.addEventListener('complete', () => happened.push(`stored ${outline(table)}`)),
  );
  let last: AssessmentQuestion | undefined;
  const { result } = renderHook(() => {
    const assessment = useAssessment(answer, async () => false);
    const table = assessment.shown?.question;
    if (table !== last) happened.push(`shown ${outline(table)}`);
    last = table;
    return assessment;
  });

  act(() => result.current.read('Servers', new Blob([SAMPLE_TABLE])));
  await waitFor(() => expect(result.current.shown?.question.title).toBe('Servers'));
  act(() => result.current.change({ leaveOut: true }));
  await waitFor(() => expect(result.current).toMatchObject({ isKept: true, pending: null }));
  act(() => result.current.remove());
  await waitFor(() => expect(result.current.shown).toBeNull());

  const tables = ['Servers, leaveOut false', 'Servers, leaveOut true', 'no table'];
  expect(happened).toEqual(tables.flatMap((table) => [`stored ${table}`, `shown ${table}`]));
});

it('given a disk that is full when a write ends, then the table is shown as one that is not stored', async () => {
  onEachWrite((request) => request.addEventListener('success', () => request.transaction?.abort()));
  const { result } = renderHook(() => useAssessment(answer, async () => false));

  act(() => result.current.read('Servers', new Blob([SAMPLE_TABLE])));

  await waitFor(() => expect(result.current.shown?.question.title).toBe('Servers'));
  expect(result.current.isKept).toBe(false);
});
