# A Postgres for each zone, whose Secrets are those that values.yaml expects. Larder replicates, so
# each has one instance, and they keep to different nodes. This needs three nodes; Shared/Manual/host/kubernetes.md says
# what to change for fewer.
#
# Set CLUSTERS_ROLLOUT_DELAY in the operator's configuration, as that page shows. Otherwise an
# upgrade of the operator restarts all three together, and Larder needs two.
#
# smartShutdownTimeout is 0 because Larder keeps its connections open. By default, a stopping
# Postgres would wait 180 s for them to close, and refuse new ones meanwhile.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: larder-postgres-z1}
spec:
  instances: 1
  enablePDB: false
  smartShutdownTimeout: 0
  storage: {size: 10Gi}
  bootstrap:
    initdb: {database: larder, owner: larder, dataChecksums: true}
  inheritedMetadata:
    labels: {larder: postgres}
  affinity:
    additionalPodAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {larder: postgres}}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: larder-postgres-z2}
spec:
  instances: 1
  enablePDB: false
  smartShutdownTimeout: 0
  storage: {size: 10Gi}
  bootstrap:
    initdb: {database: larder, owner: larder, dataChecksums: true}
  inheritedMetadata:
    labels: {larder: postgres}
  affinity:
    additionalPodAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {larder: postgres}}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: larder-postgres-z3}
spec:
  instances: 1
  enablePDB: false
  smartShutdownTimeout: 0
  storage: {size: 10Gi}
  bootstrap:
    initdb: {database: larder, owner: larder, dataChecksums: true}
  inheritedMetadata:
    labels: {larder: postgres}
  affinity:
    additionalPodAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {larder: postgres}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: larder-postgres}
spec:
  minAvailable: 2
  selector: {matchLabels: {larder: postgres}}
