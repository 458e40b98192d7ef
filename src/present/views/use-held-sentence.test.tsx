import { act, renderHook } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { useHeldSentence } from './use-held-sentence.ts';

afterEach(() => vi.useRealTimers());

it('given a running clock, when sentences follow quickly, then each stands for 3 s, its figures count on, and a pause or a jump shows the newest', () => {
  vi.useFakeTimers();
  const { result, rerender } = renderHook(
    ({ text, isPlaying, epoch }) => useHeldSentence(text, isPlaying, epoch),
    {
      initialProps: { text: 'All is well.', isPlaying: true, epoch: 0 },
    },
  );
  const after = (ms: number, text: string, isPlaying = true, epoch = 0) => {
    rerender({ text, isPlaying, epoch });
    act(() => void vi.advanceTimersByTime(ms));
    return result.current;
  };
  expect(after(1_000, '1 missed.')).toBe('1 missed.');
  expect(after(1_000, '2 missed.')).toBe('2 missed.');
  expect(after(999, 'They vote.')).toBe('2 missed.');
  expect(after(1, 'They take over.')).toBe('They take over.');
  expect(after(0, 'Paused here.', false)).toBe('Paused here.');
  expect(after(0, 'A replay.', true, 1)).toBe('A replay.');
});
