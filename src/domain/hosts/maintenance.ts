/** What becomes of the machines that run on a host when it goes into maintenance mode. */
export const MAINTENANCE_CHOICES = ['migrate', 'save'] as const;
/** `migrate`: highly available ones go to other nodes live, the others are saved; of R2. `save`: all are saved. */
export type MaintenanceChoice = (typeof MAINTENANCE_CHOICES)[number];

/** What can be asked about beforehand: those, and `move`, the evacuation of a node. */
export const DEPARTURE_CHOICES = [...MAINTENANCE_CHOICES, 'move'] as const;
export type DepartureChoice = (typeof DEPARTURE_CHOICES)[number];
