/**
 * The only script that the still (the prerendered window in index.html) waits for. It shows the still on a first visit
 * to the Overview, and records clicks on it for `still.ts`. The build emits this file alone, so it cannot import anything.
 */
const page = document.documentElement;

const isAtOverview = (): boolean => /^(#\/?(overview)?)?$/.test(location.hash);

/** A theme or a folded pane would make the live window differ from the still. */
const hasDefaultAppearance = (): boolean =>
  !Object.keys(localStorage).some((key) => key.startsWith('ui.')) &&
  !matchMedia('(prefers-contrast: more)').matches;

/** Every release stores the datacenter under this name. */
const hasDatacenter = async (): Promise<boolean> =>
  (await indexedDB.databases()).some(
    ({ name }) => name === `failover-lab ${new URL('.', document.baseURI).pathname}`,
  );

const hide = (): void => {
  delete page.dataset.still;
};

const showOnFirstVisit = async (): Promise<void> => {
  if (!isAtOverview() || !hasDefaultAppearance()) return;
  page.dataset.still = 'undecided';
  if ((await hasDatacenter()) || !isAtOverview()) hide();
  else page.dataset.still = 'shown';
};

let presses = 0;

const notePress = (event: MouseEvent): void => {
  const control = (event.target as Element).closest<HTMLElement>('#still [data-control]');
  if (!control) return;
  event.preventDefault();
  control.dataset.pressed ??= String((presses += 1));
};

// If storage is blocked, the datacenter that another window shows is unknown, so the still is hidden.
showOnFirstVisit().catch(hide);
addEventListener('hashchange', () => isAtOverview() || hide());
addEventListener('click', notePress);
