import type { ViewName } from './views.ts';

const VIEW_OF: Record<string, ViewName | undefined> = {
  vm: 'virtual-machines',
  host: 'hosts',
  cluster: 'hosts',
  site: 'sites',
  siteLink: 'sites',
  lun: 'storage',
  array: 'storage',
  store: 'backups',
  libraryItem: 'library',
  job: 'jobs',
};

/** Returns the `goTo` arguments that show an object. An object without its own details leads to the Hosts view. */
export const routeOf = (id: string): [view: ViewName, selected: string | null] => {
  const view = VIEW_OF[id.slice(0, id.indexOf(':'))];
  return view ? [view, id] : ['hosts', null];
};
