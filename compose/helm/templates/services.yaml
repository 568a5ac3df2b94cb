{{- range $role, $service := .Values.services }}
{{- $this := list $ $role }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "larder.metadata" $this | nindent 2 }}
spec:
  {{- if $.Values.backup.restore }}
  replicas: 0
  {{- else if not $service.maxReplicas }}
  replicas: {{ $service.replicas }}
  {{- end }}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {{- include "larder.labels" $this | nindent 6 }}
  template:
    metadata:
      labels: {{- include "larder.labels" $this | nindent 8 }}
    spec:
      # Longer than the preStop hook and LARDER_SHUTDOWN_SECONDS together.
      terminationGracePeriodSeconds: 35
      # No zone here: the scheduler spreads only over nodes that have the label of every constraint.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "larder.labels" $this | nindent 14 }}
      # Anti-affinity tolerates a missing label. Its hostname term keeps a node without a zone from
      # attracting most pods when the other nodes have one.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ . }}
                labelSelector:
                  matchLabels: {{- include "larder.labels" $this | nindent 20 }}
            {{- end }}
      {{- include "larder.pod" $this | nindent 6 }}
          {{- if eq $role "bridge" }}
          command: [sh, -c, "LARDER_CHANGES_ADDRESS=tcp://`hostname -I | cut -d' ' -f1`:7070 exec larderd bridge"]
          {{- else }}
          command: [larderd, {{ $role }}]
          {{- end }}
          ports:
            - {name: health, containerPort: 9090}
          {{- if eq $role "gateway" }}
            - {name: http, containerPort: 8080}
          # Requests keep coming until the ingress has heard that the pod is going.
          lifecycle:
            preStop:
              exec: {command: [sleep, "5"]}
          {{- end }}
          readinessProbe:
            httpGet: {path: /readyz, port: 9090}
            periodSeconds: 5
            timeoutSeconds: 3
          livenessProbe:
            httpGet: {path: /healthz, port: 9090}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "larder.metadata" $this | nindent 2 }}
spec:
  maxUnavailable: 1
  # All storage-replicas are unready while one Postgres is down, as when its node is drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "larder.labels" $this | nindent 6 }}
{{- if $service.maxReplicas }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {{- include "larder.metadata" $this | nindent 2 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ $.Release.Name }}-{{ $role }}}
  minReplicas: {{ $service.replicas }}
  maxReplicas: {{ $service.maxReplicas }}
  # A service works on one thread, whatever it has requested.
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: AverageValue, averageValue: 600m}
{{- end }}
{{- end }}
