apiVersion: apps/v1
kind: Deployment
metadata:
  name: etcd-operator
  namespace: {{ .Release.Namespace | quote }}
  labels: {{ include "etcd-operator.labels" (.Values.labels | default dict) }}
{{- with .Values.annotations }}
  annotations: {{ toJson . }}
{{- end }}
spec:
  # one replica reconciles; the other one keeps its caches up to date and takes over
  replicas: {{ .Values.replicas }}
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 25%
  selector:
    matchLabels:
      app: etcd-operator
  template:
    metadata:
      labels: {{ include "etcd-operator.labels" (merge (dict) (.Values.podLabels | default dict) (.Values.labels | default dict)) }}
{{- with .Values.podAnnotations }}
      annotations: {{ toJson . }}
{{- end }}
    spec:
      serviceAccountName: etcd-operator
{{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{ toJson . }}
{{- end }}
{{- with .Values.nodeSelector }}
      nodeSelector: {{ toJson . }}
{{- end }}
{{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints: {{ toJson . }}
{{- end }}
{{- with .Values.priorityClassName }}
      priorityClassName: {{ toJson . }}
{{- end }}
      terminationGracePeriodSeconds: 30
      # if the operator's own node fails, members are not repaired until the operator runs on another node
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 30
{{- range .Values.tolerations }}
        - {{ toJson . }}
{{- end }}
{{- with .Values.affinity }}
      affinity: {{ toJson . }}
{{- else }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: etcd-operator
{{- end }}
{{- with .Values.podSecurityContext }}
      securityContext: {{ toJson . }}
{{- end }}
      containers:
        - name: etcd-operator
          image: {{ .Values.image | quote }}
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
{{- with .Values.watchNamespaces }}
            - name: WATCH_NAMESPACE
              value: {{ join "," . | quote }}
{{- end }}
{{- range .Values.env }}
            - {{ toJson . }}
{{- end }}
          ports:
            - name: http
              containerPort: 8080
            - name: webhook
              containerPort: 9443
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 2
          startupProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 1
            failureThreshold: 300
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
            timeoutSeconds: 5
            periodSeconds: 10
            failureThreshold: 3
{{- with .Values.resources }}
          resources: {{ toJson . }}
{{- end }}
{{- with .Values.securityContext }}
          securityContext: {{ toJson . }}
{{- end }}
