/** Checks the services of a file, and finds the names that conditions and actions may use for services. */
import { cycleThrough, dependenciesOf } from '../../domain/services/dependency-order.ts';
import { ROLE_SERVICES } from '../../domain/services/roles.ts';
import { checkKnown, checkUnique } from './check-names.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import type { FieldPath } from '../problems.ts';

type Service = NonNullable<DatacenterFile['services']>[number];

const NOUNS = { vms: 'virtual machine', guestClusters: 'guest cluster', servers: 'server' } as const;
const LISTS = Object.keys(NOUNS) as (keyof typeof NOUNS)[];

/** Without `services`, allows all services derived from roles: which of them exist is known only at run time. */
export const serviceNames = ({ services }: Pick<DatacenterFile, 'services'>): Map<string, unknown> =>
  new Map((services?.map(({ name }) => name) ?? ROLE_SERVICES).map((name) => [name, true]));

const checkMachines = (service: Service, path: FieldPath, index: FileIndex, report: ReportProblem): void => {
  if (!service.hasNoMachines && LISTS.every((list) => service[list].length === 0))
    report(
      [...path, 'vms'],
      `${service.name} has no machine to run on.`,
      'Add "vms", "guestClusters" or "servers".',
    );
  for (const list of LISTS)
    service[list].forEach((name, n) =>
      checkKnown(name, index[list], NOUNS[list], [...path, list, n], report),
    );
};

const checkParts = (service: Service, path: FieldPath, report: ReportProblem): void => {
  if (!service.parts) return;
  const [own, inParts] = [new Set(LISTS.flatMap((list) => service[list])), new Set(service.parts.flat())];
  const [stranger, missing] = [[...inParts.difference(own)].at(0), [...own.difference(inParts)].at(0)];
  if (stranger !== undefined)
    report(
      [...path, 'parts'],
      `${stranger} is in a part of ${service.name}, but is not one of its machines.`,
      'Add it to "vms", "guestClusters" or "servers", or remove it from "parts".',
    );
  else if (missing !== undefined)
    report([...path, 'parts'], `${missing} is in no part of ${service.name}.`, 'Add it to one of the parts.');
};

const dependencyPath = ({ needs }: Service, path: FieldPath, n: number): FieldPath =>
  n < needs.length ? [...path, 'needs', n, 'service'] : [...path, 'uses', n - needs.length];

export const checkServices = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  const { services = [] } = file;
  const names = serviceNames(file);
  checkUnique(
    services.map(({ name }, i) => ({ name, path: ['services', i, 'name'] })),
    'service',
    report,
  );
  const inCircle = new Set<string>();
  services.forEach((service, i) => {
    const path = ['services', i];
    const dependencies = dependenciesOf(service);
    checkMachines(service, path, index, report);
    checkParts(service, path, report);
    dependencies.forEach((name, n) => {
      const at = dependencyPath(service, path, n);
      if (checkKnown(name, names, 'service', at, report) && dependencies.indexOf(name) < n)
        report(
          at,
          `${name} is listed twice among the dependencies.`,
          'List each service once, as needed or as used.',
        );
    });
    const circle = inCircle.has(service.name) ? null : cycleThrough(service.name, services);
    if (circle === null) return;
    for (const name of circle) inCircle.add(name);
    report(
      dependencyPath(service, path, dependencies.indexOf(circle[1])),
      `These services depend on each other in a circle: ${circle.join(' → ')}.`,
      'Remove one of these dependencies.',
    );
  });
};
