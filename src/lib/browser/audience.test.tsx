import { expect, it, vi } from 'vitest';
import { Audience } from './audience.ts';

const seenBy = (audience: Audience) => Promise.race([audience.whenSeen(), Promise.resolve(null)]);

const setHidden = (isHidden: boolean) => {
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(isHidden);
  document.dispatchEvent(new Event('visibilitychange'));
};

it('given one view that replaces another, then the work is seen throughout, until that one is left too', async () => {
  const audience = new Audience();
  expect(await seenBy(audience)).toBeNull();
  const leaveFirst = audience.join();
  const seen = await audience.whenSeen();
  leaveFirst();
  const leaveSecond = audience.join();
  expect([await seenBy(audience), seen.aborted]).toEqual([seen, false]);
  leaveSecond();
  await Promise.resolve();
  expect([await seenBy(audience), seen.aborted]).toEqual([null, true]);
});

it('given an open view, then its work is not seen while the tab is hidden', async () => {
  const audience = new Audience();
  const leave = audience.join();
  const seen = await audience.whenSeen();
  setHidden(true);
  expect([seen.aborted, await seenBy(audience)]).toEqual([true, null]);
  setHidden(false);
  expect((await audience.whenSeen()).aborted).toBe(false);
  leave();
});
