export const cluster = {
  'cluster.unavailablePeers': '结果可能不完整：副本 {names} 未响应。',
  'cluster.departedPeers': '{at} 之前的结果可能不完整：{n} 个副本已带着历史记录离开集群。',
  'cluster.departedPeers_one': '{at} 之前的结果可能不完整：副本 {names} 已带着历史记录离开集群。',
  'cluster.ready': '就绪',
  'cluster.settling': '正在同步',
  'cluster.disabled': '未启用',
  'cluster.notClustered': '未启用集群',
  'cluster.name': '成员',
  'cluster.address': '地址',
  'cluster.self': '本机',
  'cluster.healthy': '正常',
  'cluster.degraded': '异常',
  'cluster.alone': '无其他成员',
  'cluster.host': '主机：{name}',
  'cluster.unknownVersion': '未知',
  'cluster.since': '开始于',
  'cluster.failed': '成员 {name} 已失联',
  'cluster.unreachable': '无法连接已配置的副本 {name}',
  'cluster.awaited': '正在等待 {name}，这在滚动更新期间是正常的。',
  'cluster.failing': '与 {name} 的连接持续失败',
  'cluster.noUdp': '{name} 不响应 UDP',
  'cluster.not-admitted': '成员 {name} 未获准入',
  'cluster.not-admitted-by-peer': '本机未获 {name} 的准入',
  'cluster.clockAhead': '{name} 的时钟比本机快 {seconds} 秒',
  'cluster.clockBehind': '{name} 的时钟比本机慢 {seconds} 秒',
  'cluster.recentConfig': '上次检查时 {name} 的配置与本机不同，这在滚动更新期间是正常的。',
  'cluster.differentConfig': '{name} 的配置与本机不同',
  'cluster.differentReceivers': '{name} 的路由或接收者与本机不同',

  'loadBalancing.safe': '可以使用负载均衡：所有成员都共享告警。',
  'loadBalancing.unsafe': '暂不能使用负载均衡，请将每条告警发送给所有成员。',
  'loadBalancing.self': '本副本',
  'loadBalancing.disabled': '{member} 已关闭告警共享。',
  'loadBalancing.catching-up': '{member} 仍在从其他副本同步告警。',
  'loadBalancing.unsupported-member': '{member} 是 Alertmanager、未获准入，或尚未响应。',
  'loadBalancing.unjoined': '本副本从未连接到任何已配置的副本。',

  'sites.member': '{member} 的路由或接收者与本副本不同，因此属于另一个站点。',
  'sites.declined': '本副本已拒收其他站点的 {n} 条触发中的告警。',
  'sites.declined_one': '本副本已拒收其他站点的 {n} 条触发中的告警。',
  'sites.remedy':
    '站点之间共享静默，但不共享告警。如需将这些副本放在同一个负载均衡器之后，请加载相同的文件，或设置 --cluster.share-alerts。',

  'remedy.dns': '请确认该副本正在运行，且 --cluster.peer 中的名称可以解析。',
  'remedy.refused':
    '请启动该副本。如果它已在运行，请确认它监听此地址和端口（--cluster.listen-address）。',
  'remedy.no-response':
    '请确认该副本正在运行、此端口是其 gossip 端口（默认 9094）而非 Web 端口，且防火墙放行 TCP 和 UDP。如果它通告的地址有误，请设置其 --cluster.advertise-address。',
  'remedy.closed':
    '请在所有副本上使用相同的 --cluster.label 和集群 TLS 设置，并确认这是该副本的 gossip 地址。',
  'remedy.protocol':
    '此端口上是其他服务。请将 --cluster.peer 设为 gossip 端口（默认 9094），而不是 Web 端口。',
  'remedy.tls': '请检查两个副本的 --cluster.tls-config 和证书。',
  'remedy.udp':
    '请双向放行 gossip 端口的 UDP。本机通告的地址是 {address}；如果其他成员无法访问该地址，请设置 --cluster.advertise-address。在此之前，静默可能延迟同步到其他成员。',
  'remedy.not-admitted':
    '它与本机只共享静默和通知日志。如果它是你的副本，请在本机添加 --cluster.peer={peer}；否则请禁止它访问 gossip 端口。',
  'remedy.not-admitted-by-peer':
    '它与本机只共享静默和通知日志。请在该副本上添加 --cluster.peer={address}。',
  'remedy.other': '请确认该副本正在运行，并查看其日志。',
  'remedy.database':
    '请确认该副本正在运行，且本机可以访问其 Web 端口。如果地址有误，请设置其 --cluster.advertise-address。',
  'remedy.clock': '请使用 NTP 同步时钟。',
  'remedy.receivers':
    '共用数据库的副本会为彼此的告警发送通知，因此通知可能发给错误的团队。请完成滚动更新，或在所有副本上加载相同的文件。如果必须不同，请设置 --no-cluster.share-alerts。',
  'remedy.config':
    '请在所有副本上加载相同的文件。如果必须不同，请设置 --no-cluster.share-alerts，或为每套部署设置不同的 --cluster.label。',
};
