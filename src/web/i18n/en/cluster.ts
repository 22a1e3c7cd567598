export const cluster = {
  'cluster.unavailablePeers': 'Results may be incomplete: no response from {names}.',
  'cluster.departedPeers':
    'Results before {at} may be incomplete: {n} replicas have left with their history.',
  'cluster.departedPeers_one':
    'Results before {at} may be incomplete: replica {names} has left with its history.',
  'cluster.ready': 'ready',
  'cluster.settling': 'joining',
  'cluster.disabled': 'off',
  'cluster.notClustered': 'Not clustered',
  'cluster.name': 'Member',
  'cluster.address': 'Address',
  'cluster.self': 'this server',
  'cluster.healthy': 'healthy',
  'cluster.degraded': 'degraded',
  'cluster.alone': 'no peers',
  'cluster.host': 'Host: {name}',
  'cluster.unknownVersion': 'unknown',
  'cluster.since': 'Since',
  'cluster.failed': 'Member {name} has failed',
  'cluster.unreachable': 'Configured peer {name} is unreachable',
  'cluster.awaited': 'Waiting for {name}, which is normal during a rollout.',
  'cluster.failing': 'Connections to {name} are failing',
  'cluster.noUdp': '{name} does not respond over UDP',
  'cluster.not-admitted': 'Member {name} is not admitted',
  'cluster.not-admitted-by-peer': '{name} has not admitted this server',
  'cluster.clockAhead': 'The clock of {name} is {seconds} seconds ahead of this server’s',
  'cluster.clockBehind': 'The clock of {name} is {seconds} seconds behind this server’s',
  'cluster.recentConfig':
    '{name} had a different configuration at the last check, which is normal during a rollout.',
  'cluster.differentConfig': '{name} has a different configuration',
  'cluster.differentReceivers': '{name} has different routes or receivers',

  'loadBalancing.safe': 'Load balancing is safe: all members share alerts.',
  'loadBalancing.unsafe': 'Load balancing is not safe. Send every alert to every member.',
  'loadBalancing.self': 'This replica',
  'loadBalancing.disabled': '{member} runs with alert sharing turned off.',
  'loadBalancing.catching-up': '{member} is still fetching alerts from its peers.',
  'loadBalancing.unsupported-member':
    '{member} is an Alertmanager, is not admitted, or has not responded yet.',
  'loadBalancing.unjoined': 'This replica has never reached any of its configured peers.',

  'sites.member': '{member} has different routes or receivers, so it belongs to another site.',
  'sites.declined': '{n} firing alerts of other sites are declined here.',
  'sites.declined_one': '1 firing alert of another site is declined here.',
  'sites.remedy':
    'Sites share silences, but not alerts. To put these replicas behind one load balancer, load the same files or set --cluster.share-alerts.',

  'remedy.dns': 'Check that the replica is running, and that its name in --cluster.peer resolves.',
  'remedy.refused':
    'Start the replica. If it is running, check that it listens on this address and port (--cluster.listen-address).',
  'remedy.no-response':
    'Check that the replica is running, that this is its gossip port (9094 by default) and not its web port, and that firewalls allow TCP and UDP. If it advertises the wrong address, set its --cluster.advertise-address.',
  'remedy.closed':
    'Use the same --cluster.label and cluster TLS settings on all replicas, and check that this is the replica’s gossip address.',
  'remedy.protocol':
    'Another service responds on this port. Set --cluster.peer to the gossip port (9094 by default), not the web port.',
  'remedy.tls': 'Check --cluster.tls-config and the certificates on both replicas.',
  'remedy.udp':
    'Allow UDP on the gossip port in both directions. This server advertises {address}: if other members cannot reach that address, set --cluster.advertise-address. Until then, silences can reach other members late.',
  'remedy.not-admitted':
    'It shares only silences and the notification log with this server. If it is one of your replicas, add --cluster.peer={peer} to this server. Otherwise, block it from the gossip port.',
  'remedy.not-admitted-by-peer':
    'It shares only silences and the notification log with this server. Add --cluster.peer={address} to that replica.',
  'remedy.other': 'Check that the replica is running, and read its log.',
  'remedy.database':
    'Check that the replica is running, and that this server can reach its web port. If the address is wrong, set its --cluster.advertise-address.',
  'remedy.clock': 'Synchronize the clocks with NTP.',
  'remedy.receivers':
    'Replicas that share a database notify each other’s alerts, so a page can reach the wrong team. Finish the rollout, or load the same files on all replicas. If they must differ, set --no-cluster.share-alerts.',
  'remedy.config':
    'Load the same files on all replicas. If they must differ, set --no-cluster.share-alerts, or give each installation its own --cluster.label.',
} as const;
