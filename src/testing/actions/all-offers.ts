/** The query of `GET /verdicts` that asks about every action that can be offered, for the first 20 objects of its kind. */
import { actionOf, directActions } from '../../simulation/domain/actions.ts';
import { FORM_ACTIONS } from '../../simulation/domain/forecasts/offers.ts';

const KINDS = ['vm', 'host', 'group', 'cluster', 'lun', 'array', 'site', 'job'] as const;

const OFFERS = [
  ...[...KINDS.flatMap((kind) => directActions(kind)), ...FORM_ACTIONS].map(
    (name) => `${name} ${actionOf(name).on ?? 'vm'}:1-20`,
  ),
  // Only an offer's first refusal is returned, so some objects and targets are also queried alone.
  ...[1, 2, 3, 4, 5].flatMap((n) => [
    `shutDownVm vm:${n}`,
    `startHost host:${n}`,
    `quickMigrate vm:2 host:${n}`,
  ]),
];

export const ALL_OFFERS = String(new URLSearchParams(OFFERS.map((offer) => ['offer', offer])));
