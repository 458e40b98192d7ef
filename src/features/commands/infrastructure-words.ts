/** Icon, phrase and synonyms of the actions that set up hosts, host groups and clusters; see `vocabulary.ts`. */
export const INFRASTRUCTURE_WORDS = {
  configureHeartbeat: [
    'heart',
    'Change the heartbeat settings of {cluster}',
    'heartbeat delay, heartbeat threshold, samesubnetdelay, samesubnetthreshold, crosssubnetdelay, crosssubnetthreshold',
  ],
  changeNetworkRole: ['network', 'Change the role of {network}', 'network role, cluster use, allow clients'],
} as const;
