/** The dialog of Plan. With `isAgain`, the import begins with the files and choices of the open datacenter. */
export type PlanDialog = { kind: 'import'; given?: File[]; isAgain?: true };
