/**
 * The labels of faults that can end without being healed. They are separate because events report that end before the
 * rest of the catalog is loaded.
 */
export const SELF_ENDING_FAULT_LABELS = {
  savedStateCorrupt: 'Saved state corrupt',
  resourceHang: 'Cluster resource hung',
  appCrash: 'Application crash',
  guestHang: 'Guest hang',
  diskFailure: 'Array disk failed',
  secondDiskFailure: 'Second array disk failed during a rebuild',
} as const;
