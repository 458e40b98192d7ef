import type { Link } from '../../simulation/worker/client/link.ts';
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';

const NOT_REPLACED_ERROR = {
  ok: false,
  error: 'storage-failed',
  message: 'The open datacenter could not be kept in My datacenters, so it was not replaced.',
  next: 'Save it to a file, then open another datacenter with File, Open.',
} as const;

/** Returns how the API opens a datacenter. Its client cannot ask the user, so work that cannot be kept stays open. */
export const openOtherWith =
  (files: LazyFiles): Link['open'] =>
  (scenario, seed, past = null) =>
    files()
      .then(({ mine }) => mine.open({ scenario, seed, past }, true))
      .catch(() => NOT_REPLACED_ERROR);
