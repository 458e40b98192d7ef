/** What the simulation of a conversion leaves out. The dialog, the job and its reply say it in the same words. */
export const CONVERSION_LEAVES_OUT =
  'Work inside the guest is not simulated, so the real downtime is longer: data disks are offline after a conversion, the network may need its settings again, and Linux may not boot.';
