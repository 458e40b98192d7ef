/** The `command` in the events of the two actions that change only how downtime is valued. */
export const FIGURES_COMMAND = 'Change cost figures';
export const TARGETS_COMMAND = 'Change targets';
