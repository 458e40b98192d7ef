import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { renderHook } from '@testing-library/react';
import type { ReactNode } from 'react';
import { expect, it } from 'vitest';
import type { FindQuestions, InquiryJob } from '../model/questions/inquiry.ts';
import type { Watch } from '../../../lib/watch.ts';
import { useInquiry } from './use-inquiry.ts';

it('given a search, when its view is left, then it pauses until the return; other inputs cancel it', async () => {
  const client = new QueryClient();
  const wrapper = ({ children }: { children: ReactNode }) => (
    <QueryClientProvider client={client}>{children}</QueryClientProvider>
  );
  const searches: Watch<number>[] = [];
  const find: FindQuestions = (_, watch) => new Promise(() => searches.push(watch!));
  const show = () =>
    renderHook((inputs: string) => useInquiry(find, { ...({} as InquiryJob), inputs }), {
      wrapper,
      initialProps: 'first',
    });
  const canceled = () => searches.map(({ signal }) => signal!.aborted);

  const { unmount } = show();
  const seen = await searches[0].whenSeen!();
  unmount();
  await expect.poll(() => seen.aborted).toBe(true);
  const { rerender } = show();
  expect([(await searches[0].whenSeen!()).aborted, canceled()]).toEqual([false, [false]]);
  rerender('second');
  await expect.poll(canceled).toEqual([true, false]);
  rerender('first');
  await expect.poll(canceled).toEqual([true, true, false]);
});
