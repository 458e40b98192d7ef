/** What happens to the running virtual machines of a host that enters maintenance mode. */
export const MAINTENANCE_CHOICES = ['migrate', 'save'] as const;
/**
 * `migrate` (from 2008 R2): highly available machines are live migrated, and the others are saved. `save`: all are
 * saved.
 */
export type MaintenanceChoice = (typeof MAINTENANCE_CHOICES)[number];

/** The choices that can be forecast: those of maintenance mode, and `move`, the evacuation of a node. */
export const DEPARTURE_CHOICES = [...MAINTENANCE_CHOICES, 'move'] as const;
export type DepartureChoice = (typeof DEPARTURE_CHOICES)[number];
