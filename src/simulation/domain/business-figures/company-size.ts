/** The default company grows with its datacenter, in proportion to the virtual machines. That is our own assumption. */

/** The number of virtual machines of the default company, with its 200 employees and its shop. */
export const DEFAULT_MACHINES = 16;

/** Returns the fields that scale the company in a new datacenter file. A smaller datacenter keeps the default company. */
export const companyFor = (machines: number): { money?: { sizedFor: number } } =>
  machines > DEFAULT_MACHINES ? { money: { sizedFor: machines } } : {};
