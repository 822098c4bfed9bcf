# Example Prometheus alert rules. The metrics are described in ../metrics.md.
groups:
  - name: rollcall
    rules:
      - alert: RollcallAway
        expr: up{job="rollcall"} == 0
        for: 2m
        annotations: { summary: 'Rollcall is unreachable: no data from its clusters' }
      - alert: ClusterCritical
        expr: rollcall_cluster_level{level="critical"} == 1
        for: 30s
        annotations: { summary: '{{ $labels.cluster }} is critical' }
      - alert: ClusterUnknown
        expr: rollcall_cluster_level{level="unknown"} == 1
        for: 2m
        annotations: { summary: 'No data from {{ $labels.cluster }}' }
      - alert: MemberAway
        # Excludes members in maintenance.
        expr: >-
          (rollcall_member_online == 0 or rollcall_member_reachable == 0)
          unless on (cluster, member) rollcall_member_status{status=~"Evacuat(ing|ed)|Restoring"}
        for: 2m
        annotations: { summary: '{{ $labels.member }} of {{ $labels.cluster }} is offline or unreachable' }
      - alert: NoVoterToSpare
        expr: rollcall_cluster_voters_headroom == 0 and rollcall_cluster_voters > 1
        for: 10m
        annotations: { summary: '{{ $labels.cluster }} loses quorum if one more voter fails' }
      - alert: PoolNearlyFull
        expr: rollcall_pool_used_bytes / rollcall_pool_size_bytes > 0.9
        for: 15m
        annotations: { summary: 'Pool {{ $labels.pool }} of {{ $labels.cluster }} is nearly full' }
      - alert: PoolUnavailable
        expr: rollcall_member_pool_unavailable == 1
        for: 2m
        annotations: { summary: 'Pool {{ $labels.pool }} is unavailable on {{ $labels.member }}' }
      - alert: InstanceProblem
        expr: rollcall_instance_problem == 1
        for: 1m
        annotations: { summary: '{{ $labels.project }}/{{ $labels.name }}: {{ $labels.kind }}' }
      - alert: CertificateEnds
        expr: rollcall_cluster_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        annotations:
          { summary: 'The {{ $labels.certificate }} certificate of {{ $labels.cluster }} expires soon' }
      - alert: NotRecorded
        expr: rollcall_cluster_recording == 0
        for: 10m
        annotations: { summary: 'The history of {{ $labels.cluster }} is not being written' }
