/** The columns for the other services that a service depends on. */
import { nameKey } from '../../../../simulation/domain/names.ts';
import type { ServiceDependency } from '../../../../simulation/domain/services/service.ts';
import { SERVICE_LIMITS, type ScenarioService } from '../../../../simulation/domain/services/settings.ts';
import { serviceRowsOf } from '../../../../simulation/domain/setup/service-rows.ts';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import { minutes, minutesText, readNumber } from '../draft/amounts.ts';
import { completeLast, marked } from '../draft/fields.ts';
import type { Column, CellRefusal } from '../draft/table.ts';

const WAIT = minutes(0, SERVICE_LIMITS.waitMs / MINUTE, 'min');

const needText = ({ service, holdsMs, recoversMs }: ServiceDependency): string => {
  const times = Object.entries({ holds: holdsMs, recovers: recoversMs }).flatMap(([word, ms]) =>
    ms > 0 ? `${word} ${minutesText(ms / MINUTE)}` : [],
  );
  return times.length > 0 ? `${service} (${times.join(', ')})` : service;
};

const NEED = /^(.*?)(?:\s*\((?:holds (.+?))?(?:[,;] )?(?:recovers (.+))?\))?$/i;

const readNeed = (text: string, names: readonly string[]): ServiceDependency | CellRefusal => {
  const [, name, holds = '0', recovers = '0'] = NEED.exec(text)!;
  const service = names.find((it) => nameKey(it) === nameKey(name));
  if (!service)
    return { reason: `No other service is named “${name}”.`, next: 'Separate the names with commas.' };
  const times = [holds, recovers].map((it) => readNumber(it, WAIT, {}));
  const refusal = times.find((it) => typeof it !== 'number');
  if (refusal) return { reason: refusal.reason, next: refusal.next };
  const [holdsMs, recoversMs] = times.map((it) => Math.round(Number(it) * MINUTE));
  return { service, holdsMs, recoversMs };
};

const column = (id: 'needs' | 'uses', title: string, hint: string): Column<ScenarioService> => ({
  id,
  title,
  hint,
  kind: 'text',
  width: 200,
  isRare: true,
  field: (row, { scenario }) => {
    const names = () =>
      (scenario.services ?? serviceRowsOf(scenario)).flatMap(({ name }) => (name === row.name ? [] : name));
    return marked(row, id, {
      text: (id === 'uses' ? row.uses : row.needs.map(needText)).join(', '),
      suggest: (typed) => completeLast(names(), typed),
      write: (text) => {
        // A comma within brackets separates the two times.
        const read = text
          .split(/[,;](?![^(]*\))/)
          .flatMap((it) => (it.trim() ? readNeed(it.trim(), names()) : []));
        const needs = read.filter((it) => 'service' in it);
        if (needs.length < read.length) return read.find((it) => 'reason' in it);
        return void Object.assign(row, { [id]: id === 'uses' ? needs.map(({ service }) => service) : needs });
      },
    });
  },
});

export const DEPENDENCY_COLUMNS = [
  column('needs', 'Stops without', 'Other services, such as Directory (holds 10 h, recovers 1 min).'),
  column('uses', 'Degraded without', 'Other services.'),
];
