/** The tab Validation of a cluster has two names in the address: with all tests, and with only those that found something. */
export const isValidationTab = (tab: string | null): boolean => tab === 'validation' || tab === 'findings';
