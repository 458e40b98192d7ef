/** The Validation tab of a cluster has two names in the URL: one shows all tests, the other only those with findings. */
export const isValidationTab = (tab: string | null): boolean => tab === 'validation' || tab === 'findings';
