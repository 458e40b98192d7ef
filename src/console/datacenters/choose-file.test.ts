import { afterEach, expect, it, vi } from 'vitest';
import { askFiles } from '../../simulation/replay/files/client.ts';
import { chooseFile } from './choose-file.ts';

afterEach(() => vi.unstubAllGlobals());

it.each([
  ['an iPhone', 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X)', 5, ''],
  ['an iPad', 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)', 5, ''],
  ['a Mac', 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)', 0, '.failover-lab'],
  ['Windows with a touch screen', 'Mozilla/5.0 (Windows NT 10.0; Win64; x64)', 10, '.failover-lab'],
])(
  'given %s, when Open asks for a file, then a saved datacenter can be picked',
  (_, userAgent, maxTouchPoints, first) => {
    const input = { accept: '', addEventListener: () => {}, click: () => {} };
    vi.stubGlobal('navigator', { userAgent, maxTouchPoints });
    vi.stubGlobal('document', { createElement: () => input });
    chooseFile(() => {});
    expect(input.accept.split(',')[0]).toBe(first);
  },
);

it('given a folder, whose bytes a browser refuses to read, when it is dropped, then the reason and the next step are given', async () => {
  const folder = Object.assign(new Blob([]), {
    arrayBuffer: () => Promise.reject(new DOMException('Not found.', 'NotFoundError')),
  });
  expect(await askFiles('read', [folder])).toMatchObject({
    problems: [
      { reason: expect.stringContaining('may be a folder'), next: expect.stringContaining('File, Open') },
    ],
  });
});
