/** A good request for each operation that sets up hosts, host groups and clusters. */
export const INFRASTRUCTURE_REQUESTS = {
  configureHeartbeat: { path: '/clusters/cluster:1/heartbeat', body: { threshold: 10 } },
  heartbeat: { path: '/clusters/cluster:1/heartbeat' },
  changeNetworkRole: { path: '/networks/network:2/role', body: { role: 3 } },
  networkRole: { path: '/networks/network:2/role' },
};
