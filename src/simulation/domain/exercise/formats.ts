/** The `format` of the files that learners and trainers exchange. The reader of datacenter files recognizes them, too. */
export const AGENDA_FORMAT = 'failover-lab-agenda/2';
/** The formats that can be read. Version 1 lacks only the setup. */
export const AGENDA_FORMATS = ['failover-lab-agenda/1', AGENDA_FORMAT] as const;
export const PROGRESS_FORMAT = 'failover-lab-progress/1';
export const RESULT_FORMAT = 'failover-lab-result/1';
export const HAND_IN_FORMAT = 'failover-lab-result/2';
