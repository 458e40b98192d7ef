/** The `command` in the events of the actions that change only how downtime is valued. */
export const FIGURES_COMMAND = 'Change cost figures';
export const TARGETS_COMMAND = 'Change targets';
export const PROPOSAL_COMMAND = 'Change proposal';

export const SERVICE_COMMANDS = {
  addService: 'Add service',
  changeService: 'Change service',
  removeService: 'Remove service',
};

/** The commands that describe the company. They change nothing that runs, so they are no part of an incident. */
export const COMPANY_COMMANDS: ReadonlySet<unknown> = new Set([
  FIGURES_COMMAND,
  TARGETS_COMMAND,
  PROPOSAL_COMMAND,
  ...Object.values(SERVICE_COMMANDS),
]);
