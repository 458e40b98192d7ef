/** The parts of a service: it needs every part, and the machines within a part do the same job. */
import type { MemberId, Service } from './service.ts';

type Parted = Pick<Service, 'machines' | 'parts'>;

export const partsOf = ({ machines, parts }: Parted): MemberId[][] => parts ?? [machines];

/** Gives a service other machines. A part without any is dropped, and a new machine is a part of its own. */
export const withMachines = <S extends Parted>(service: S, machines: MemberId[]): S => {
  if (!service.parts) return { ...service, machines };
  const [before, after] = [new Set(service.machines), new Set(machines)];
  const parts = [
    ...service.parts.map((part) => part.filter((id) => after.has(id))).filter(({ length }) => length > 0),
    ...machines.filter((id) => !before.has(id)).map((id) => [id]),
  ];
  return { ...service, machines, parts: parts.length > 0 ? parts : [[]] };
};
