/** The order in which services depend on each other. */
import type { Service } from './service.ts';

type Depending = Pick<Service, 'name' | 'needs' | 'uses'>;

export const dependenciesOf = ({ needs, uses }: Depending): string[] => [
  ...needs.map(({ service }) => service),
  ...uses,
];

/** Sorts each service after all that it needs or uses. There must be no cycle. */
export const inDependencyOrder = <S extends Depending>(services: readonly S[]): S[] => {
  const waiting = new Map(services.map((service) => [service.name, service]));
  const ordered: S[] = [];
  const visit = (name: string): void => {
    const service = waiting.get(name);
    if (!service) return;
    waiting.delete(name);
    dependenciesOf(service).forEach(visit);
    ordered.push(service);
  };
  for (const { name } of services) visit(name);
  return ordered;
};

/** Returns the shortest cycle of dependencies through a service, with its name at both ends; null if there is none. */
export const cycleThrough = (start: string, services: readonly Depending[]): string[] | null => {
  const byName = new Map(services.map((service) => [service.name, dependenciesOf(service)]));
  const ways = new Map([[start, [start]]]);
  for (const [name, way] of ways)
    for (const next of byName.get(name) ?? []) {
      if (next === start) return [...way, start];
      if (!ways.has(next)) ways.set(next, [...way, next]);
    }
  return null;
};
