# Changes to what is deployed. `Change` in deployed.rs explains the keys.
setups:
  - &strimzi
    base/kafka.yaml: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: ledger}
      spec:
        kafka:
          version: 3.9.1
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
        entityOperator: {topicOperator: {}, userOperator: {}}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: ledger}}
      spec:
        replicas: 3
        roles: [broker, controller]
        storage: {type: persistent-claim, size: 50Gi}
    base/pool.yaml: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaNodePool
      metadata: {name: more, labels: {strimzi.io/cluster: ledger}}
      spec:
        replicas: 2
        roles: [broker]
        storage: {type: persistent-claim, size: 50Gi}
    base/topic.yaml: &topic |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaTopic
      metadata: {name: invoices, labels: {strimzi.io/cluster: ledger}}
      spec: {partitions: 6}
  - &listed
    base/kustomization.yaml: "resources: [kafka.yaml, pool.yaml, topic.yaml]"
  - &stages
    dev/kustomization.yaml: "namespace: dev\nresources: [../base]\n"
    prod/kustomization.yaml: "namespace: prod\nresources: [../base]\n"
  - &component
    base/kustomization.yaml: "resources: [kafka.yaml, pool.yaml]"
    base/topic.yaml: ""
    topics/topic.yaml: *topic
    topics/kustomization.yaml: "kind: Component\nresources: [topic.yaml]"
    prod/kustomization.yaml: "namespace: prod\nresources: [../base]\ncomponents: [../topics]"
  - &flux
    sync/flux.yaml: |
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: ledger}
      spec: {path: ./base, prune: true, targetNamespace: books}
  - &argo
    sync/argo.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: Application
      metadata: {name: base}
      spec:
        source: {repoURL: "https://git.example.com/ops", path: base}
        destination: {namespace: books}
  - &set
    sync/set.yaml: |
      apiVersion: argoproj.io/v1alpha1
      kind: ApplicationSet
      metadata: {name: all}
      spec:
        generators: [{git: {directories: [{path: "b*"}]}}]
        template:
          metadata: {name: "{{ .path.basename }}"}
          spec:
            source: {repoURL: "https://git.example.com/ops", path: "{{ .path.path }}"}
            destination: {namespace: books}
  - &pod
    base/kafka.yaml: &statefulset |
      apiVersion: v1
      kind: Service
      metadata: {name: peers}
      spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: ledger}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: ledger}
      spec:
        replicas: 1
        serviceName: peers
        selector: {matchLabels: {app: ledger}}
        template:
          metadata: {labels: {app: ledger}}
          spec:
            securityContext: {fsGroup: 1000}
            containers:
              - name: kafka
                image: apache/kafka:4.1.0
                env:
                  - {name: CLUSTER_ID, value: Mx4tG0nVQ7e2rWb9ZyHcuA}
                  - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                  - {name: KAFKA_NODE_ID, value: "1"}
                  - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@ledger-0.peers:9093"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://ledger-0.peers:9092"}
                  - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/logs}
                  - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
                  - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
                  - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
                volumeMounts: [{name: disk, mountPath: /var/lib/kafka/data}]
            volumes: [{name: disk, persistentVolumeClaim: {claimName: disk}}]
    base/claim.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: disk}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
    base/door.yaml: |
      apiVersion: v1
      kind: Service
      metadata: {name: door}
      spec: {selector: {app: ledger}, ports: [{port: 9092, targetPort: 9092}]}
    base/shop.yaml: &shop |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop}
      spec:
        selector: {matchLabels: {app: shop}}
        template:
          metadata: {labels: {app: shop}}
          spec:
            containers:
              - name: shop
                image: acme/shop:1-site
                env: [{name: KAFKA_BOOTSTRAP_SERVERS, value: "door:9092"}]
                envFrom: [{secretRef: {name: till}}]
    base/kustomization.yaml: "resources: [kafka.yaml, claim.yaml, door.yaml, shop.yaml]"
  - &patched
    prod/kustomization.yaml: |
      resources:
        - ../base
      images:
        - name: acme/shop
          newTag: v7
        - name: apache/kafka
          newTag: 4.0.0
      patches:
        - path: shop.yaml
          target: {kind: Deployment, name: shop}
        - path: ledger.yaml
          target: {kind: StatefulSet, name: ledger}
    prod/shop.yaml: "- {op: add, path: /spec/replicas, value: 2}"
    prod/ledger.yaml: "- {op: replace, path: /spec/template/spec/containers/0/env/7/value, value: /var/lib/kafka/data/prod}"
  - &user
    base/shop.yaml: *shop
    base/user.yaml: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaUser
      metadata: {name: till, labels: {strimzi.io/cluster: ledger}}
      spec: {authentication: {type: tls}}
  - &chart
    base/Chart.yaml: "apiVersion: v2\nname: books\nversion: 1.0.0"
    base/README.md: Our books.
    base/values.yaml: "shop:\n  image: acme/shop:v7\nkafka:\n  image: apache/kafka:4.1.0"
    base/templates/kafka.yaml: *statefulset
  - &umbrella
    base/Chart.yaml: |
      apiVersion: v2
      name: books
      version: 1.0.0
      dependencies:
        - name: kafka
          version: 32.4.3
          repository: https://charts.bitnami.com/bitnami
    base/values.yaml: |
      kafka:
        clusterId: Mx4tG0nVQ7e2rWb9ZyHcuA
        sasl: {existingSecret: logins}
        image: {repository: bitnamilegacy/kafka}
        global: {security: {allowInsecureImages: true}}
  - &release
    base/kustomization.yaml: "namespace: books\nresources: [release.yaml]"
    base/release.yaml: |
      apiVersion: helm.toolkit.fluxcd.io/v2
      kind: HelmRelease
      metadata: {name: kafka}
      spec:
        chart:
          spec:
            chart: kafka
            version: 32.4.3
            sourceRef: {kind: HelmRepository, name: bitnami}
        values: {clusterId: Mx4tG0nVQ7e2rWb9ZyHcuA}
  - &script
    install.sh: helm upgrade --install books ./base -n books
  - &operator
    install.sh: helm install strimzi strimzi/strimzi-kafka-operator --version 0.47.0
    prod/kustomization.yaml: "resources: [../base]\ncomponents: [../extra]"
    extra/kustomization.yaml: "kind: Component\npatches: [{path: patch.yaml, target: {kind: Kafka, name: ledger}}]"
    extra/patch.yaml: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: ledger}
      spec: {kafkaExporter: {groupRegex: shop}}
  - &builds
    build.sh: "docker build -t acme/shop:2-queue queue\ndocker build -t acme/shop:2-site site"
    site/Dockerfile: FROM httpd:2
    queue/Dockerfile: "FROM apache/kafka:4.1.0\nENV KAFKA_NODE_ID=1 KAFKA_PROCESS_ROLES=broker,controller"
  - &compose
    compose.yaml: |
      services:
        ledger:
          image: apache/kafka:4.1.0
          volumes: [disk:/var/lib/kafka/data]
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@ledger:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://ledger:9092,CONTROLLER://ledger:9093
            KAFKA_LOG_DIRS: /var/lib/kafka/data
      volumes:
        disk: {name: books}
  - &make
    Makefile: "LINTER = 1.2\nexport HEAP = 2g\n\ndeploy: fetch\n\t@echo Starting\n\tdocker compose up -d\n\nfetch:\n\tgit pull\n\nlint:\n\tlinter-$(LINTER) src\n"
  - &pipeline
    .github/workflows/ship.yml: |
      name: Ship
      on: push
      jobs:
        docs:
          runs-on: self-hosted
          steps: [{run: mkdocs build}]
        ship:
          runs-on: self-hosted
          env: {KUBECONFIG: east}
          steps:
            - uses: actions/checkout@v4
            - name: Apply it
              run: kubectl apply -k base
            - run: kubectl rollout status statefulset/ledger --timeout 5m
  - &class
    disks/class.yaml: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: fast, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
      reclaimPolicy: Retain

changes:
  topic-dropped:
    files: [*strimzi, *listed]
    edit: [[base/kustomization.yaml, ", topic.yaml", ""]]
    gives: KL971
  topic-dropped-below-stages:
    files: [*strimzi, *listed, *stages]
    edit: [[base/kustomization.yaml, ", topic.yaml", ""]]
    gives: KL971
  topic-excluded:
    files: [*strimzi, *argo]
    edit: [[sync/argo.yaml, "path: base", "path: base, directory: {exclude: 'topic*'}"]]
    gives: KL971
  pool-dropped:
    files: [*strimzi, *listed, *flux]
    edit: [[base/kustomization.yaml, ", pool.yaml", ""]]
    gives: KL968
  pool-taken-up:
    files: [*strimzi, {base/kustomization.yaml: "resources: [kafka.yaml]"}]
    edit: [[base/kustomization.yaml, "]", ", pool.yaml]"]]
    gives: nothing?
  claim-dropped:
    files: [*pod]
    edit: [[base/kustomization.yaml, ", claim.yaml", ""]]
    gives: KL970
  folder-dropped:
    files: [*pod, {kustomization.yaml: "resources: [base]"}]
    edit: [[kustomization.yaml, base, ""]]
    gives: KL970
  component-dropped:
    files: [*strimzi, *component]
    edit: [[prod/kustomization.yaml, ../topics, ""]]
    gives: KL971
  component-dropped-in-one-stage:
    files: [*strimzi, *component, {dev/kustomization.yaml: "resources: [../base]\ncomponents: [../topics]"}]
    edit: [[prod/kustomization.yaml, ../topics, ""]]
    gives: KL971
  stage-dropped:
    files: [*pod, *stages, {kustomization.yaml: "resources: [dev, prod]"}]
    edit: [[kustomization.yaml, ", prod", ""]]
    gives: KL970?
    render: false
  release-dropped:
    files: [*release]
    edit: [[base/kustomization.yaml, release.yaml, ""]]
    gives: KL970
  deployer-dropped:
    files: [*pod, *flux, {sync/kustomization.yaml: "resources: [flux.yaml]"}]
    edit: [[sync/kustomization.yaml, flux.yaml, ""]]
    gives: KL970
  deployer-deleted:
    files: [*strimzi, *flux]
    delete: [sync/flux.yaml]
    gives: KL970
  near-deployer-without-pruning-deleted:
    files: [*pod, *argo]
    delete: [sync/argo.yaml]
    gives: nothing?
  near-deployer-misspelt:
    files: [*pod, *flux]
    edit: [[sync/flux.yaml, toolkit., ""]]
    gives: nothing?
  near-kustomization-deleted:
    files: [*pod]
    delete: [base/kustomization.yaml]
    gives: nothing
  near-folder-gets-a-deployer:
    files: [*pod, {kustomization.yaml: "resources: [base]"}]
    edit: [[kustomization.yaml, base, ""]]
    add: *argo
    gives: nothing?
  near-entry-not-found:
    files: [*strimzi, *listed]
    edit: [[base/kustomization.yaml, topic.yaml, elsewhere.yaml]]
    gives: nothing?
  near-path-of-another-stage:
    files: [*pod, *stages, {kustomization.yaml: "namespace: books\nresources: [dev]"}]
    edit: [[kustomization.yaml, dev, prod]]
    gives: nothing?
    render: false

  namespace-of-argo:
    files: [*strimzi, *argo]
    edit: [[sync/argo.yaml, books, files]]
    gives: KL970?
  namespace-of-a-set:
    files: [*pod, *set]
    edit: [[sync/set.yaml, books, files]]
    gives: KL970?
  namespace-of-flux:
    files: [*pod, *flux]
    edit: [[sync/flux.yaml, books, files]]
    gives: KL970?
  namespace-of-a-stage:
    files: [*pod, *stages]
    edit: [[prod/kustomization.yaml, prod, live]]
    gives: KL970?
    render: false
  namespace-of-kubectl:
    files: [*strimzi, {apply.sh: kubectl -n books apply -f base/}]
    edit: [[apply.sh, books, files]]
    gives: KL970?
  namespace-of-helm:
    files: [*chart, *script]
    edit: [[install.sh, -n books, -n files]]
    gives: KL970?
    render: true
  namespace-of-an-unread-chart:
    files: [*chart, *script]
    edit: [[install.sh, -n books, -n files]]
    gives: nothing?
    render: false
  namespace-of-helmfile:
    files: [*chart, {helmfile.yaml: "releases: [{name: ledger, chart: ./base, namespace: books}]"}]
    edit: [[helmfile.yaml, books, files]]
    gives: KL970?
    render: true
  namespace-around-a-release:
    files: [*release]
    edit: [[base/kustomization.yaml, books, files]]
    gives: KL952?
  namespace-of-topics:
    files: [{base/topic.yaml: *topic}, *argo]
    edit: [[sync/argo.yaml, books, files]]
    gives: KL971
  near-namespace-overridden:
    files: [*pod, *argo, {base/kustomization.yaml: "namespace: own\nresources: [kafka.yaml]"}]
    edit: [[sync/argo.yaml, books, files]]
    gives: nothing?
  near-other-deployer:
    files: [*strimzi, *argo]
    delete: [sync/argo.yaml]
    add: *set
    gives: nothing?

  release-generated:
    files: [*umbrella, *argo]
    delete: [sync/argo.yaml]
    add: *set
    gives: nothing?
  release-generated-with-another-name:
    files: [*umbrella, *argo]
    delete: [sync/argo.yaml]
    add: *set
    edit: [[sync/set.yaml, 'name: "', 'name: "prod-']]
    gives: KL970
  release-name-lost:
    files: [*umbrella, *script]
    edit: [[install.sh, "install books", "install $NAME"]]
    gives: nothing?
  release-name-found:
    files: [*umbrella]
    add: *script
    gives: nothing?
  render-breaks:
    files: [*pod, *patched]
    edit: [[prod/kustomization.yaml, "path: shop", "path: missing"]]
    gives: KL903?
    render: true
  render-repaired:
    files: [*pod, *patched, {prod/shop.yaml: "- {op: remove, path: /spec/missing}"}]
    add: *patched
    gives: nothing?
    render: true

  readme-of-a-broken-chart:
    files: [*chart, {base/templates/broken.yaml: "{{ fail }}"}]
    edit: [[base/README.md, Our, The]]
    gives: nothing
  other-image-in-a-chart:
    files: [*chart]
    edit: [[base/values.yaml, v7, v8]]
    gives: nothing
  own-image-in-a-chart:
    files: [*chart]
    edit: [[base/values.yaml, 4.1.0, 4.1.1]]
    gives: nothing?
    render: false
  other-image-and-patch:
    files: [*pod, *patched]
    edit:
      - [prod/kustomization.yaml, v7, "v8\n  - name: redis\n    newTag: v9"]
      - [prod/shop.yaml, "2", "3"]
    gives: nothing
  own-image:
    files: [*pod, *patched]
    edit: [[prod/kustomization.yaml, 4.0.0, 4.0.1]]
    gives: nothing?
    render: false
  own-patch:
    files: [*pod, *patched]
    edit: [[prod/ledger.yaml, prod, live]]
    gives: nothing?
    render: false
  patch-for-the-exporter:
    files: [*strimzi, *listed, *operator]
    edit: [[install.sh, 0.47.0, 0.48.0]]
    gives: KL676
  patch-for-a-setting:
    files: [*strimzi, *listed, *operator, &setting {extra/patch.yaml: "- {op: add, path: /spec/kafka/config, value: {num.partitions: 2}}"}]
    edit: [[install.sh, 0.47.0, 0.48.0]]
    gives: KL676
  own-patch-in-a-component:
    files: [*strimzi, *listed, *operator, *setting]
    edit: [[extra/patch.yaml, "2", "3"]]
    gives: nothing?
    render: false
  near-patch-for-the-version:
    files: [*strimzi, *listed, *operator, {extra/patch.yaml: "- {op: add, path: /spec/kafka/version, value: 4.0.0}"}]
    edit: [[install.sh, 0.47.0, 0.48.0]]
    gives: rolling-restart
  tag-of-another-program:
    files: [*builds]
    add: {shop.yaml: *shop}
    gives: nothing

  service-renamed:
    files: [*pod]
    edit: [[base/door.yaml, door, gate]]
    gives: KL801 KL972
  service-port:
    files: [*pod]
    edit: [[base/door.yaml, "port: 9092", "port: 9094"]]
    gives: KL972
  service-selector:
    files: [*pod]
    edit: [[base/door.yaml, ledger, queue]]
    gives: KL250 KL972
  near-client-follows-its-service:
    files: [*pod]
    edit: [[base/door.yaml, door, gate], [base/shop.yaml, door, gate]]
    gives: no-restart? # other clients may use it
  user-deleted:
    files: [*strimzi, *user]
    delete: [base/user.yaml]
    gives: KL972
  user-with-another-login:
    files: [*strimzi, *user]
    edit: [[base/user.yaml, tls, scram-sha-512]]
    gives: KL972
  near-user-goes-with-its-client:
    files: [*strimzi, *user]
    delete: [base/user.yaml, base/shop.yaml]
    gives: no-restart? # other clients may use it

  application-renamed:
    files: [*strimzi, *argo]
    edit: [["sync/argo.yaml", "name: base", "name: books"]]
    gives: nothing?
  flux-deletes-otherwise:
    files: [*strimzi, *flux]
    edit: [["sync/flux.yaml", "prune: true", "prune: true, deletionPolicy: Delete"]]
    gives: nothing?
  near-flux-interval:
    files: [*strimzi, *flux]
    edit: [["sync/flux.yaml", "prune: true", "prune: true, interval: 1h"]]
    gives: nothing
  selectors-get-a-label:
    files: [*pod]
    edit: [["base/kustomization.yaml", "resources", "commonLabels: {team: books}\nresources"]]
    gives: nothing?
  class-deletes-disks:
    files: [*pod, *class]
    edit: [["disks/class.yaml", "Retain", "Delete"]]
    gives: nothing?
  volume-gets-a-label:
    files: [*compose]
    edit: [["compose.yaml", "name: books", "name: books, labels: {tier: gold}"]]
    gives: no-restart?
  near-volume-becomes-external:
    files: [*compose]
    edit: [["compose.yaml", "name: books", "name: books, external: true"]]
    gives: no-restart
  target-gets-an-option:
    files: [*compose, *make]
    edit: [["Makefile", "up -d", "up -d --renew-anon-volumes"]]
    gives: nothing?
  prerequisite-prunes:
    files: [*compose, *make]
    edit: [["Makefile", "git pull", "docker system prune --volumes"]]
    gives: nothing?
  make-exports-another-value:
    files: [*compose, *make]
    edit: [["Makefile", "2g", "1g"]]
    gives: nothing?
  near-other-target:
    files: [*compose, *make]
    edit: [["Makefile", "1.2", "1.3"]]
    gives: nothing
  near-other-message:
    files: [*compose, *make]
    edit: [["Makefile", "Starting", "Here we go"]]
    gives: nothing
  job-gets-another-cluster:
    files: [*pod, *pipeline]
    edit: [[".github/workflows/ship.yml", "east", "west"]]
    gives: nothing?
  job-forces:
    files: [*pod, *pipeline]
    edit: [[".github/workflows/ship.yml", "apply -k", "replace --force -k"]]
    gives: nothing?
  near-other-job:
    files: [*pod, *pipeline]
    edit: [[".github/workflows/ship.yml", "mkdocs build", "mkdocs build --strict"]]
    gives: nothing
  near-job-waits-longer:
    files: [*pod, *pipeline]
    edit: [[".github/workflows/ship.yml", "5m", "9m"]]
    gives: nothing
  near-step-renamed:
    files: [*pod, *pipeline]
    edit: [[".github/workflows/ship.yml", "Apply it", "Ship it"]]
    gives: nothing
  compose-file-broken:
    files: [*compose]
    edit: [["compose.yaml", "KAFKA_NODE_ID: 1", "KAFKA_NODE_ID=1"]]
    gives: KL002?
  manifest-broken:
    files: [*pod]
    edit: [["base/kafka.yaml", "  serviceName:", "\tserviceName:"]]
    gives: KL002?
  pool-broken:
    files: [*strimzi]
    edit: [["base/pool.yaml", "[broker]", "[broker"]]
    gives: KL002?
  sourceignore-added:
    files: [*strimzi, *flux]
    add: {.sourceignore: topic.yaml}
    gives: nothing?
