/** Refusals that concern services. */
import type { RefusalInfo } from './refusal-info.ts';

export const serviceRefusals = {
  'unknown-service': {
    title: 'Unknown service',
    reason: 'There is no service with the name {id}.',
    next: 'Choose a service from the Services view.',
  },
  'service-name-taken': {
    title: 'Name in use',
    reason: 'Another service already has the name {service}.',
    next: 'Choose a different name.',
  },
  'service-without-machines': {
    title: 'No machines',
    reason: '{service} would have no machine to run on.',
    next: 'Choose at least one virtual machine, guest cluster or server.',
  },
  'circle-of-services': {
    title: 'Circle of dependencies',
    reason: 'These services would depend on each other in a circle: {circle}.',
    next: 'Remove one of these dependencies.',
  },
  'dependency-twice': {
    title: 'Listed twice',
    reason: '{service} is listed twice among the dependencies.',
    next: 'Remove one of the two entries.',
  },
  'service-is-needed': {
    title: 'Service in use',
    reason: '{by} depends on {service}.',
    next: 'Remove that dependency from {by} first.',
  },
  'too-many-services': {
    title: 'Too many services',
    reason: 'A datacenter can have at most {most} services.',
    next: 'Remove a service first.',
  },
} as const satisfies Record<string, RefusalInfo>;
