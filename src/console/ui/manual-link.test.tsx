/** The link from a dialog to its page of the manual. */
import { cleanup, render, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { Dialog } from './layout/dialog.tsx';

afterEach(cleanup);

const link = () => screen.queryByRole('link', { name: 'Manual' });

it.each([
  ['Branches', undefined, 'manual/history.html#branches'],
  ['Compare: HVNODE02 loses power', undefined, 'manual/compare.html'],
  ['Convert SQL01 to Hyper-V', 'Convert to Hyper-V', 'manual/vmware.html#converting-to-hyper-v'],
  ['Keyboard', undefined, undefined],
] as const)('given the title "%s" and the topic %s, then the dialog links to %s', (title, topic, page) => {
  render(<Dialog title={title} topic={topic} open onClose={() => {}} />);
  expect(link()?.getAttribute('href')).toBe(page);
});

it('given a dialog without other controls, then the link does not get the first focus, but Tab reaches it', async () => {
  render(<Dialog title="Branches" open onClose={() => {}} />);
  await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('dialog')));
  await waitFor(() => expect(link()!.tabIndex).toBe(0));
});
