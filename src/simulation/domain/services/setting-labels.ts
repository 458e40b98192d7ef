/** The labels of the choices that a service has. */
import type { CurveKey } from '../load/curves.ts';
import type { ClientKind } from './service.ts';

export const CLIENT_LABELS: Record<ClientKind, string> = {
  browser: 'Web browser',
  outlook: 'Outlook',
  documents: 'Open documents on a share',
  sql: 'Database client',
  'remote-desktop': 'Remote Desktop',
  none: 'No lasting connection',
};

export const CURVE_LABELS: Record<CurveKey, string> = {
  office: 'Office hours',
  shop: 'Shop: noon and evening',
  web: 'Web site: day and evening',
  road: 'Travel: rush hours',
  post: 'Dispatch: late afternoon',
  batch: 'Night work',
  flat: 'Constant',
};
