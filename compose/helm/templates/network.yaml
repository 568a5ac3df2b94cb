{{- $gateway := list . "gateway" -}}
apiVersion: v1
kind: Service
metadata: {{- include "larder.metadata" $gateway | nindent 2 }}
spec:
  selector: {{- include "larder.labels" $gateway | nindent 4 }}
  ports:
    - name: http
      port: 8080
      {{- if (.Values.httpRoute).host }}
      # Some Gateway API controllers pass WebSockets only to a port that asks for them.
      appProtocol: kubernetes.io/ws
      {{- end }}
{{- with .Values.ingress }}
{{- if .host }}
---
# Gateways pass WebSockets and Socket.IO's polling on to the right bridge, so no session is sticky.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {{- include "larder.metadata" $gateway | nindent 2 }}
  annotations: {{ toJson .annotations }}
spec:
  {{- with .className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- if .tlsSecret }}
  tls:
    - {hosts: [{{ quote .host }}], secretName: {{ quote .tlsSecret }}}
  {{- end }}
  rules:
    - host: {{ quote .host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: {name: {{ $.Release.Name }}-gateway, port: {name: http}}
{{- end }}
{{- end }}
{{- with .Values.httpRoute }}
{{- if .host }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {{- include "larder.metadata" $gateway | nindent 2 }}
  annotations: {{ .annotations | default dict | toJson }}
spec:
  parentRefs: {{ toJson .parentRefs }}
  hostnames: [{{ quote .host }}]
  rules:
    - matches:
        - path: {type: PathPrefix, value: /}
      # Larder believes these headers from a trusted proxy, so a client's own must not get through.
      filters:
        - type: RequestHeaderModifier
          requestHeaderModifier: {remove: [X-Forwarded-Host, X-Forwarded-Prefix]}
      backendRefs:
        - {name: {{ $.Release.Name }}-gateway, port: 8080}
      {{- with .timeout }}
      timeouts: {request: {{ quote . }}}
      {{- end }}
{{- end }}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
{{- range $role, $_ := .Values.services }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "larder.metadata" (list $ $role) | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "larder.labels" (list $ $role) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 9090}]
      from: {{ toJson $.Values.networkPolicy.metricsFrom }}
    {{- if eq $role "gateway" }}
    - ports: [{port: 8080}]
      from: {{ toJson $.Values.networkPolicy.gatewayFrom }}
    {{- end }}
    {{- $clients := dict "gateway" (dict "operator" 8080) "bridge" (dict "gateway" 8081 "sync-batcher" 7070) }}
    {{- range $client, $port := get $clients $role | default dict }}
    - ports: [{port: {{ $port }}}]
      from:
        - podSelector:
            matchLabels: {{- include "larder.labels" (list $ $client) | nindent 14 }}
    {{- end }}
{{- end }}
{{- end }}
