"""The manifests and their edits."""

from .draw import Design, Option

AROUND = """==> kafka.yaml
<comment>
apiVersion: v1
kind: Service
metadata: {name: <service-name>}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: kafka}
  ports: [{name: client, port: 9092}, {name: controller, port: <controller-port>}]
---
apiVersion: v1
kind: Service
metadata: {name: clients}
spec:
  <service-type>
  selector: {app: kafka}
  ports: [<service-ports>]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: <map-name>}
<immutable>
data:
  CLUSTER_ID: Zk3vQ1mXR0uYb7Tn2cWd5A
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1'
  <map-data>
  <moved-variable>
---
apiVersion: v1
kind: Secret
metadata: {name: tuning}
<secret>
"""

POD = """
  <history>
  selector:
    matchLabels: {app: kafka, role: @NAME<selector>}
  template:
    metadata:
      labels: {app: kafka, role: @NAME, tier: data<selector 1>}
      <annotation>
    spec:
      securityContext: {fsGroup: 1000}
      <pod-field>
      containers:
        - name: kafka
          image: apache/kafka:<image>
          <container-field>
          ports: [<ports>{name: <port-name>, containerPort: <controller-port>}<ports 1>]
          envFrom: [{configMapRef: {name: <map-name>}}, {secretRef: {name: tuning}}]
          env:
            <variable-order>
            - name: INDEX
              valueFrom: {fieldRef: {<field-ref>}}
            - {name: KAFKA_NODE_ID, value: '@ID'}
            - {name: KAFKA_PROCESS_ROLES, value: '@ROLES'}
            - {name: KAFKA_LISTENERS, value: '@LISTENERS'}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: 'PLAINTEXT://@HOST:9092'}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '@VOTERS'}
            - {name: KAFKA_LOG_DIRS, value: /data/<log-dirs>}
            <variable>
            <moved-variable 1>
            <variable-order 1>
          readinessProbe: {tcpSocket: {port: 9092}<probe>}
          resources: {requests: {cpu: <cpu>}, limits: {memory: <memory>}}
          volumeMounts:
            - {name: <volume-name>, mountPath: /data<mount>}
"""

SET = """---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: @NAME<workload-label>}
spec:
  serviceName: <service-name>
  replicas: @REPLICAS
  podManagementPolicy: <management>
  <retention>
  <strategy>
@POD
            <second-claim>
  volumeClaimTemplates:
    - metadata: {name: <volume-name 1><template-metadata>}
      spec:
        accessModes: [<access>]
        resources: {requests: {storage: <size>}<claim-field 1>}
        <class>
        <claim-field>
    <second-claim 1>
"""

DEPLOYMENT = """---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: kafka-data}
spec:
  accessModes: [<access>]
  resources: {requests: {storage: <size>}<claim-field 1>}
  <class>
  <claim-field>
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: @NAME<workload-label>}
spec:
  strategy: {type: <deployment-strategy>}
@POD
      volumes: [{name: <volume-name 1>, persistentVolumeClaim: {claimName: kafka-data}}]
"""


def workload(text: str, **own: str) -> str:
    usual = {
        "pod": POD,
        "host": "@NAME-$(INDEX).<service-name>",
        "name": "kafka",
        "replicas": "3",
        "id": "$(INDEX)",
        "roles": "broker,controller",
        "listeners": "PLAINTEXT://:9092,CONTROLLER://:<controller-port>",
        "voters": ",".join(f"{n}@kafka-{n}.<service-name>:<controller-port>" for n in range(3)),
    }
    for key, value in (usual | own).items():
        text = text.replace(f"@{key.upper()}", value)
    return text


BROKERS = workload(
    SET, name="broker", replicas="<replicas>", id="1$(INDEX)", roles="broker", listeners="PLAINTEXT://:9092"
)
SINGLE = workload(DEPLOYMENT, id="1", host="<service-name>", voters="1@localhost:<controller-port>")
INDEX = '''fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"'''
CLIENT = "name: client, containerPort: 9092"
HEAP = "- {name: KAFKA_HEAP_OPTS, value: -Xmx1g}"
POLICY = "persistentVolumeClaimRetentionPolicy: "

OPTIONS: dict[str, list[Option]] = {
    "access": ["ReadWriteOnce", "ReadWriteOncePod"],
    "annotation": ["", "annotations: {}", "annotations: {team: data}"],
    "claim-field": [
        "",
        "volumeMode: Filesystem",
        "volumeAttributesClassName: gold",
        "dataSource: {kind: PersistentVolumeClaim, name: seed}",
        "selector: {matchLabels: {disk: ssd}}",
        ("", ", limits: {storage: 1Ti}"),
    ],
    "class": ["storageClassName: standard", "storageClassName: fast", ""],
    "comment": ["", "# reviewed"],
    "container-field": [
        "",
        "imagePullPolicy: IfNotPresent",
        "imagePullPolicy: Always",
        "terminationMessagePolicy: File",
        "tty: false",
        "securityContext: {}",
    ],
    "controller-port": ["9093", "9095"],
    "cpu": ["1", "1000m", "500m", "'0.5'"],
    "deployment-strategy": ["Recreate", "RollingUpdate"],
    "field-ref": [INDEX, f"apiVersion: v1, {INDEX}"],
    "history": ["", "revisionHistoryLimit: 10", "revisionHistoryLimit: 3"],
    "image": ["4.1.0", "4.1.1"],
    "immutable": ["", "immutable: false", "immutable: true"],
    "log-dirs": ["log", "kafka"],
    "management": ["Parallel", "OrderedReady"],
    "map-data": ["", "KAFKA_NUM_IO_THREADS: '8'", "KAFKA_NUM_IO_THREADS: '12'"],
    "map-name": ["settings", "settings-2"],
    "memory": ["4Gi", "4096Mi", "6Gi", "4294967296"],
    "mount": ["", ", readOnly: false", ", mountPropagation: None"],
    "moved-variable": ["KAFKA_NUM_PARTITIONS: '3'", ("", "- {name: KAFKA_NUM_PARTITIONS, value: '3'}")],
    "pod-field": [
        "",
        "dnsPolicy: ClusterFirst",
        "terminationGracePeriodSeconds: 30",
        "terminationGracePeriodSeconds: 90",
        "enableServiceLinks: true",
        "hostNetwork: false",
        "affinity: {}",
        "tolerations: []",
    ],
    "port-name": ["controller", "raft"],
    "ports": [f"{{{CLIENT}}}, ", ("", f", {{{CLIENT}}}"), f"{{{CLIENT}, protocol: TCP}}, "],
    "probe": ["", ", periodSeconds: 10, failureThreshold: 3", ", initialDelaySeconds: 0", ", periodSeconds: 5"],
    "replicas": ["2", "1", "3"],
    "retention": [
        "",
        POLICY + "{whenScaled: Delete}",
        POLICY + "{whenDeleted: Delete}",
        POLICY + "{whenScaled: Delete, whenDeleted: Delete}",
    ],
    "second-claim": [
        "",
        (
            "- {name: dumps, mountPath: /dumps}",
            "- {metadata: {name: dumps}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}",
        ),
    ],
    "secret": [
        "immutable: true\nstringData: {TZ: UTC}",
        "immutable: true\nstringData: {TZ: CET}",
        "stringData: {TZ: UTC}",
        "type: example.org/tuning\nstringData: {TZ: UTC}",
    ],
    "selector": ["", ", tier: data", (", zone: a", ", zone: a")],
    "service-name": ["nodes", "peers"],
    "service-ports": ["{port: 9092}", "{name: client, port: 9092}", "{port: 9092, targetPort: client}"],
    "service-type": ["", "clusterIP: None", "type: NodePort", "type: LoadBalancer"],
    "size": ["10Gi", "10240Mi", "20Gi", "5Gi"],
    "strategy": [
        "",
        "updateStrategy: {type: RollingUpdate}",
        "updateStrategy: {type: OnDelete}",
        "updateStrategy: {rollingUpdate: {partition: 1}}",
    ],
    "template-metadata": ["", ", labels: {backup: daily}", ", namespace: shop"],
    "variable": [
        "",
        "- {name: KAFKA_LOG_RETENTION_HOURS, value: '168'}",
        "- {name: KAFKA_LOG_RETENTION_MINUTES, value: '10080'}",
        "- {name: KAFKA_NUM_NETWORK_THREADS, value: '6'}",
    ],
    "variable-order": [HEAP, ("", HEAP)],
    "volume-name": [("data", "data"), ("disk", "disk")],
    "workload-label": ["", ", labels: {team: data}"],
}

MISTAKES: dict[str, list[Option]] = {
    "field-ref": ["fieldPath: metadata.ordinal"],
    "port-name": ["kafka-controller", "CONTROLLER", "kraft_port", "client"],
    "service-ports": ["{port: 9092}, {port: 9094, targetPort: 9092}", "{name: PLAINTEXT, port: 9092}"],
    "service-type": ["type: NodePort\n  clusterIP: None"],
    "size": ["20GB"],
    "volume-name": [("logs", "data")],
}

DESIGN = Design(
    {"one set": AROUND + workload(SET), "two sets": AROUND + workload(SET) + BROKERS, "deployment": AROUND + SINGLE},
    OPTIONS,
    MISTAKES,
    traits=["immutable", "retention", "strategy"],
    favourites=[
        "claim-field",
        "class",
        "controller-port",
        "log-dirs",
        "map-data",
        "pod-field",
        "selector",
        "service-type",
        "size",
        "strategy",
    ],
)
