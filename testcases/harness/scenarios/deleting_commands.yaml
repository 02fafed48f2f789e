# Edits of scripts and pipelines, by the cluster beside them. `deleting_commands.rs` replays them.
#
# Each edit has its files, with `«before¦after»` for what changes. A file that is empty in one revision does not exist there.
# `finds` has the rule and the text that the finding points to; without it, the change must pass. `plan` is a part of the plan.
#
# `DC` stands for `docker compose`, `TOPICS` for `kafka-topics.sh --bootstrap-server`, `CONFIGS` for
# `kafka-configs.sh --alter --bootstrap-server`, and `WORKFLOW` for the path of a GitHub workflow.

clusters:
  volume:
    compose.yml: &compose |
      name: shop
      services:
        web: {image: 'nginx:1.27', volumes: ['cache:/cache']}
        kafka:
          image: apache/kafka:4.1.0
          container_name: mq
          ports: ['9092:9092']
          volumes: ['${DATA:-data}:/var/lib/kafka/data']
          environment:
            CLUSTER_ID: Mx4tG0nVQ7e2rWb9ZyHcuA
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: HOST://:9092,CONTROLLER://:9093,INSIDE://:9094
            KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9092,INSIDE://kafka:9094
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,CONTROLLER:PLAINTEXT,INSIDE:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
            KAFKA_LOG_DIRS: /var/lib/kafka/data
            KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      volumes:
        cache:
        data:
        kept: {external: true}
    site/compose.yml: "services:\n  site: {image: 'nginx:1.27', volumes: ['data:/d']}\nvolumes:\n  data:\n"
  external:
    compose.yml: *compose
    .env: DATA=kept
  folder:
    compose.yml: *compose
    .env: DATA=./store/kafka
  host folder:
    compose.yml: *compose
    .env: DATA=/srv/kafka
  overlay:
    compose.yml: *compose
    compose.ci.yml: "name: shop-ci\nservices:\n  kafka: {environment: {KAFKA_HEAP_OPTS: -Xmx256m}}"
    deploy.sh: DC up -d
  unset variable:
    compose.yml: *compose
    compose.override.yml: "services:\n  kafka: {volumes: ['${STORE}:/var/lib/kafka/data']}"
  below a variable:
    compose.yml: *compose
    compose.override.yml: "services:\n  kafka: {volumes: ['${STORE}/kafka/logs:/var/lib/kafka/data']}"
  default:
    compose.yml: *compose
    compose.override.yml: "services:\n  kafka: {volumes: ['${STORE:-./store}/kafka:/var/lib/kafka/data']}"
  home:
    compose.yml: *compose
    compose.override.yml: "services:\n  kafka: {volumes: ['${HOME}/kafka:/var/lib/kafka/data']}"
  host:
    server.properties: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@mq.shop.internal:9093
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://mq.shop.internal:9092,CONTROLLER://mq.shop.internal:9093
      log.dirs=/srv/kafka/one
      offsets.topic.replication.factor=1
  docker run:
    run.sh: |
      docker run -d --name mq -v orders:/data -e KAFKA_LOG_DIRS=/data -e KAFKA_NODE_ID=1 -e KAFKA_PROCESS_ROLES=broker,controller \
        -e KAFKA_CONTROLLER_QUORUM_VOTERS=1@localhost:9093 -e KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER -p 9092:9092 \
        -e KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093 -e KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://localhost:9092 \
        -e KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1 apache/kafka:4.1.0
  pods:
    k8s/kafka.yaml: |
      apiVersion: v1
      kind: Service
      metadata: {name: kafka}
      spec: {clusterIP: None, selector: {app: kafka}, publishNotReadyAddresses: true, ports: [{name: a, port: 9092}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
        template:
          metadata: {labels: {app: kafka}}
          spec:
            enableServiceLinks: false
            securityContext: {fsGroup: 1000}
            containers:
              - name: kafka
                image: apache/kafka:4.1.0
                volumeMounts: [{name: data, mountPath: /data}]
                env:
                  - {name: KAFKA_NODE_ID, value: '1'}
                  - {name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}
                  - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '1@kafka-0.kafka:9093'}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  - {name: KAFKA_LISTENERS, value: 'PLAINTEXT://:9092,CONTROLLER://:9093'}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: 'PLAINTEXT://kafka-0.kafka:9092'}
                  - {name: KAFKA_LOG_DIRS, value: /data/kafka}
                  - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: '1'}

edits:
  volume rm:
    volume:
      - {up.sh: "DC down\n«¦docker volume rm shop_data»\nDC up -d", finds: KL974 shop_data}
      - {up.sh: "DC down\n«¦sudo docker volume rm -f shop_cache shop_data || true»\nDC up -d", finds: KL974 shop_data}
      - {up.sh: "«¦docker volume rm shop_data»\nDC up -d", finds: KL974 shop_data}
      - {up.sh: "DC -p live down\n«¦docker volume rm live_data»\nDC -p live up -d", finds: KL974 live_data}
      - {up.sh: "DC down\n«¦docker volume rm ${PROJECT}_data»\nDC up -d", finds: 'KL974 ${PROJECT}_data'}
      - {up.sh: "DC down\nfor v in cache «¦data»; do docker volume rm shop_$v; done\nDC up -d", finds: KL974 shop_$v}
      - {up.sh: "ssh box 'cd /srv/shop && DC down «¦&& docker volume rm shop_data »&& DC up -d'", finds: KL974 shop_data}
      - {up.sh: "DC down\n«¦if docker volume inspect shop_data; then docker volume remove shop_data; fi»\nDC up -d", finds: KL974 shop_data}
      - {up.sh: "DC down\n«¦docker volume ls -q | grep -q shop_data && docker volume rm shop_data»\nDC up -d", finds: KL974 shop_data}
      - {up.sh: "docker stack rm shop\n«¦docker volume rm shop_data»\ndocker stack deploy -c compose.yml shop", finds: KL974 shop_data}
      - {up.sh: "DC down\n«¦docker volume rm shop_cache site_data data shop_data_old $OLD»\nDC up -d"}
      - {up.sh: "DC -p live down\n«¦docker volume rm shop_data»\nDC -p live up -d"}
      - {up.sh: "«¦docker volume rm shop_data»\nssh box 'cd /srv/shop && DC up -d'"}
      - {up.sh: "DC down\n«¦[ \"$1\" = new ] && docker volume rm shop_data»\nDC up -d"}
      - {up.sh: "«¦if [ $1 = new ] && docker volume inspect shop_data; then docker volume rm shop_data; fi»\nDC up -d"}
      - {up.sh: "DC down\n«¦# docker volume rm shop_data\necho docker volume rm shop_data»\nDC up -d"}
    external:
      - {up.sh: "DC down\n«¦docker volume rm kept\ndocker volume create kept»\nDC up -d", finds: KL974 kept}
      - {up.sh: "DC down «¦-v»\nDC up -d"}
    docker run:
      - {up.sh: "docker rm -f mq\n«¦docker volume rm orders»\n./run.sh", finds: KL974 orders}
      - {up.sh: "docker rm -f mq\n«¦docker volume rm other»\n./run.sh"}

  prune:
    volume:
      - {up.sh: "DC down\n«¦docker volume prune -af»\nDC up -d", finds: KL974 volume prune}
      - {up.sh: "DC down «¦&& docker volume prune --all --force»\nDC up -d", finds: KL974 volume prune}
      - {up.sh: "DC down\n«¦docker volume prune -f»\nDC up -d", plan: needs review}
      - {up.sh: "DC down\n«¦podman volume prune -f»\nDC up -d", finds: KL974 volume prune}
      - {up.sh: "DC down\ndocker volume prune -«¦a»f\nDC up -d", finds: KL974 volume prune}
      - {up.sh: "DC down\ndocker system prune -af «¦--volumes»\nDC up -d", finds: KL974 system prune}
      - {up.sh: "DC stop\n«¦docker system prune -f --volumes»\nDC up -d", finds: KL974 system prune}
      - {up.sh: "DC stop kafka\nDC rm -f kafka\n«¦docker volume prune -af»\nDC up -d", finds: KL974 volume prune}
      - {up.sh: "docker rm -f $(docker ps -aq)\n«¦docker volume prune -af»\nDC up -d", finds: KL974 volume prune}
      - {up.sh: "«¦DC down»\ndocker volume prune -af\nDC up -d", finds: KL974 volume prune}
      - {up.sh: "DC down\n«¦docker volume rm $(docker volume ls -q)»\nDC up -d", finds: KL974 volume rm}
      - {up.sh: "DC down\n«¦docker volume ls -qf dangling=true | xargs -r docker volume rm»\nDC up -d", finds: KL974 volume rm}
      - {up.sh: "DC down\n«¦docker volume rm $(docker volume ls -q --filter name=shop)»\nDC up -d", finds: KL974 volume rm}
      - {up.sh: "DC down\n«¦docker volume rm $(docker volume ls -q --filter name=cache)»\nDC up -d"}
      - {up.sh: "DC down\n«¦docker volume prune -af --filter label=com.docker.compose.project=shop»\nDC up -d", finds: KL974 volume prune}
      - {up.sh: "DC down\n«¦docker volume prune -af --filter label=com.docker.compose.project=site»\nDC up -d"}
      - {up.sh: "DC down\n«¦docker volume prune -af --filter label=temporary»\nDC up -d"}
      - {up.sh: "DC down\n«¦docker volume ls -q | grep cache | xargs docker volume rm»\nDC up -d"}
      - {up.sh: "DC down\n«¦docker volume ls -q | grep data | xargs -r docker volume rm»\nDC up -d", finds: KL974 volume rm}
      - {up.sh: "DC down\n«¦docker volume rm $(docker volume ls -q | grep '^shop_')»\nDC up -d", finds: KL974 volume rm}
      - {up.sh: "DC down\n«¦docker volume rm $(docker volume ls -q | grep -v data)»\nDC up -d"}
      - {up.sh: "DC down\n«¦docker volume ls -q | grep -i SHOP | xargs docker volume rm»\nDC up -d", finds: KL974 volume rm}
      - {up.sh: "DC down\n«¦docker volume ls -q | grep -E 'pg|data' | xargs docker volume rm»\nDC up -d", finds: KL974 volume rm}
      - {up.sh: "DC down\n«¦docker volume ls -q | grep -E 'pg|cache' | xargs docker volume rm»\nDC up -d"}
      - {up.sh: "DC down\n«¦docker volume ls -q | grep -E '^test_(pg|data|cache)' | xargs docker volume rm»\nDC up -d"}
      - {up.sh: "DC down\n«¦docker volume ls | grep shop | awk '{print $2}' | xargs docker volume rm»\nDC up -d", finds: KL974 volume rm}
      - {up.sh: "DC down\n«¦docker volume ls | awk '/cache/ {print $2}' | xargs docker volume rm»\nDC up -d"}
      - {up.sh: "DC down\n«¦docker volume ls -q | grep '^data' | xargs docker volume rm»\nDC up -d"}
      - {up.sh: "DC down\n«¦docker volume ls -q | grep shop | grep cache | xargs docker volume rm»\nDC up -d"}
      - {up.sh: "DC down\n«¦docker volume ls -q; grep shop old.txt | xargs docker volume rm»\nDC up -d"}
      - {up.sh: "DC rm -sf \"$SERVICE\"\n«¦docker volume prune -af»\nDC up -d"}
      - {up.sh: "DC stop $1\nDC rm -f\n«¦docker volume prune -af»\nDC up -d"}
      - {up.sh: "DC rm -sf kafka $SERVICE\n«¦docker volume prune -af»\nDC up -d", finds: KL974 volume prune}
      - {up.sh: "DC down\n«¦docker system prune -af; docker image prune -af»\nDC up -d"}
      - {up.sh: "DC down\nDC up -d\n«¦docker volume prune -af»"}
      - {up.sh: "«¦docker system prune -af --volumes»\nDC up -d"}
      - {up.sh: "DC stop\n«¦docker volume prune -af»\nDC up -d"}
      - {up.sh: "DC down web\n«¦docker volume prune -af»\nDC up -d"}
      - {up.sh: "(cd site && DC down)\n«¦docker volume prune -af»\nDC up -d"}
      - {up.sh: "DC -p try down\n«¦docker volume prune -af»\nDC up -d"}
      - {up.sh: "DC down\nDC up -d kafka\n«¦docker volume prune -af»\nDC up -d"}
    folder:
      - {up.sh: "DC down\n«¦docker volume prune -af»\nDC up -d"}

  rm:
    folder:
      - {up.sh: "DC down\n«¦rm -rf store/kafka»\nDC up -d", finds: KL974 store/kafka}
      - {up.sh: "DC stop\n«¦sudo rm -r ./store/»\nDC start", finds: KL974 ./store/}
      - {up.sh: "«¦rm -rf $PWD/store/kaf*/*»\nDC up -d", finds: KL974 $PWD/store/kaf*/*}
      - {up.sh: "«¦rm -rf store/{web,kafka}»\nDC up -d", finds: 'KL974 store/{web,kafka}'}
      - {up.sh: "«¦if [ -d store ]; then\n  rm -rf store\nfi»\nDC up -d", finds: KL974 store}
      - {up.sh: "«¦(cd store && rm -rf *)»\nDC up -d", finds: KL974 *}
      - {bin/up.sh: "cd \"$(dirname \"$0\")/..\"\n«¦rm -rf store»\nDC up -d", finds: KL974 store}
      - {bin/up.sh: "TOP=$(cd $(dirname $0)/.. && pwd)\n«¦rm -rf $TOP/store»\nDC -f $TOP/compose.yml up -d", finds: KL974 $TOP/store}
      - {up.sh: "ssh box 'cd /srv/app && «¦rm -rf store && »DC up -d'", finds: KL974 store}
      - {up.sh: "«¦docker run --rm -v $PWD/store:/s alpine rm -rf /s/kafka»\nDC up -d", finds: KL974 /s/kafka}
      - {Makefile: "up:\n«¦\trm -rf $(CURDIR)/store\n»\tDC up -d", finds: KL974 $(CURDIR)/store}
      - {up.sh: "«¦rm -rf build store/web store/kafka-old store/kafka/lost+found kafka /store»\nDC up -d"}
      - {up.sh: "«¦rm -rf \"$TMP\" \"$TMP\"/* $BUILD/store\nrm -f store/kafka»\nDC up -d"}
      - {up.sh: "«¦(cd \"$TMP\" && rm -rf ./*)\n(cd site && rm -rf store)»\nDC up -d"}
      - {site/up.sh: "«¦rm -rf store»\nDC -f ../compose.yml up -d"}
      - {up.sh: "«¦ssh box 'cd /srv/web && rm -rf store'»\nssh box 'cd /srv/app && DC up -d'"}
      - {up.sh: "«¦rm -rf store»\nssh box 'cd /srv/app && DC up -d'"}
      - {up.sh: "«¦[ -f store/kafka/meta.properties ] || rm -rf store/kafka»\nDC up -d"}
      - {up.sh: ". ./.env\n«¦rm -rf $DATA/*»\nDC up -d", finds: KL974 $DATA/*}
      - {up.sh: ". ./.env\n«¦rm -rf $DATA/lost+found $DATA_OLD»\nDC up -d"}
      - {up.sh: "«¦(cd \"$WEB\" && rm -rf store)»\nDC up -d"}
      - {up.sh: "«¦cd \"$(mktemp -d)\"\nrm -rf store\ncd -»\nDC up -d"}
      - {up.sh: "«¦(cd $WEB && rm -rf store)»\n(cd $APP && DC up -d)"}
      - {up.sh: "«¦ssh box \"cd $WEB && rm -rf store\"»\nssh box \"cd $APP && DC up -d\""}
      - {up.sh: "«¦rm -rf \"$(cd \"$WEB\" && pwd)/store\"»\nDC up -d"}
      - {up.sh: "«¦rm -rf \"$(cd \"$(dirname \"$0\")/site\" && pwd)/store\"»\nDC up -d"}
      - {bin/up.sh: "«¦rm -rf \"$(dirname \"$0\")/store\"»\nDC up -d"}
      - {bin/up.sh: "«¦(cd \"$(dirname \"$0\")\" && rm -rf store)»\nDC up -d"}
      - {up.sh: "«¦(cd site && ./tidy.sh)»\nDC up -d", site/tidy.sh: rm -rf store}
      - {up.sh: "«¦make -C site tidy»\nDC up -d", site/Makefile: "tidy:\n\trm -rf store"}
      - {up.sh: "«¦./bin/tidy.sh»\nDC up -d", bin/tidy.sh: rm -rf store, finds: KL974 store}
      - {up.sh: "cd \"$APP\"\n«¦(cd store && rm -rf kafka)»\nDC up -d", finds: KL974 kafka}
      - {up.sh: "«¦rm -rf $APP/store»\ncd ${APP}\nDC up -d", finds: KL974 $APP/store}
      - {up.sh: "ssh box \"cd $APP && «¦rm -rf store && »DC up -d\"", finds: KL974 store}
      - {bin/up.sh: "«¦rm -rf $(dirname $0)/../store»\nDC up -d", finds: KL974 $(dirname $0)/../store}
      - {bin/up.sh: "TOP=$(dirname \"$HERE\")\n«¦rm -rf $TOP/store»\nDC up -d", finds: KL974 $TOP/store}
      - {up.sh: "«¦rm -rf \"$(dirname \"$ARCHIVE\")/store\"»\nDC up -d"}
      - {up.sh: "«¦rm -rf \"$(dirname \"$MIGRATION_SCRIPT\")/store\"»\nDC up -d"}
      - {up.sh: "DIR=${DIR:-./store}\n«¦rm -rf $DIR»\nDC up -d", finds: KL974 $DIR}
    unset variable:
      - {up.sh: "«¦rm -rf $STORE»\nDC up -d", finds: KL974 $STORE}
      - {up.sh: "«¦rm -rf ${STORE:?}/*»\nDC up -d", finds: 'KL974 ${STORE:?}/*'}
      - {up.sh: "«¦cd $STORE && rm -rf * && cd -»\nDC up -d", finds: KL974 *}
      - {up.sh: "«¦docker run --rm -v $STORE:/d alpine rm -rf /d/*»\nDC up -d", finds: KL974 /d/*}
      - {up.sh: "«¦if [ -d $STORE ]; then rm -rf $STORE; fi»\nDC up -d", finds: KL974 $STORE}
      - {up.sh: "«¦if [ -d $MARKER ]; then rm -rf $STORE; fi»\nDC up -d"}
      - {Makefile: "up:\n«¦\trm -rf $(STORE)\n»\tDC up -d", finds: KL974 $(STORE)}
      - {up.sh: "«¦rm -rf $OTHER ${STORE}.bak ${STORE}_old $STORE/tmp $STORE/$PART $STORE/../web»\nDC up -d"}
      - {up.sh: "«¦(cd site && rm -rf *)\n(cd $OTHER && rm -rf *)\nrm -rf ./*»\nDC up -d"}
    below a variable:
      - {up.sh: "«¦rm -rf $STORE/kaf*»\nDC up -d", finds: KL974 $STORE/kaf*}
      - {up.sh: "«¦rm -rf ${STORE}/{web,kafka}»\nDC up -d", finds: 'KL974 ${STORE}/{web,kafka}'}
      - {up.sh: "«¦rm -rf $STORE/logs $STORE/web»\nDC up -d"}
      - {up.sh: "«¦rm -rf $STORE/logs $STORE/web»\nDC up -d", .env: STORE=/srv}
      - {up.sh: "«¦rm -rf $STORE/kafka»\nDC up -d", .env: STORE=/srv, finds: KL974 $STORE/kafka}
    default:
      - {up.sh: "«¦rm -rf ${STORE:-./store}»\nDC up -d", finds: 'KL974 ${STORE:-./store}'}
      - {up.sh: "«¦rm -rf $STORE/kafka»\nDC up -d", finds: KL974 $STORE/kafka}
      - {up.sh: "«¦rm -rf ${STORE:-./store}/web $STORE/store»\nDC up -d"}
    home:
      - {up.sh: "«¦rm -rf $HOME/kafka»\nDC up -d", finds: KL974 $HOME/kafka}
      - {up.sh: "«¦rm -rf ~/kafka/*»\nDC up -d", finds: KL974 ~/kafka/*}
      - {up.sh: "«¦rm -rf ~/.cache $HOME/web kafka»\nDC up -d"}
    host folder:
      - {up.sh: "DC down\n«¦rm -rf /srv/kafka/*»\nDC up -d", finds: KL974 /srv/kafka/*}
      - {up.sh: "DC down\n«¦rm -rf /srv/kafka-old /var/lib/kafka/data»\nDC up -d"}
    volume:
      - {up.sh: "«¦DC exec -T kafka rm -rf /var/lib/kafka/data/*»\nDC restart kafka", finds: KL974 /var/lib/kafka/data/*}
      - {up.sh: "«¦docker exec mq sh -c 'rm -rf /var/lib/kafka/data/*'»\ndocker restart mq", finds: KL974 /var/lib/kafka/data/*}
      - {up.sh: "«¦DC run --rm kafka rm -rf /var/lib/kafka/data»\nDC up -d", finds: KL974 /var/lib/kafka/data}
      - {up.sh: "«¦docker run --rm -v shop_data:/d alpine sh -c 'rm -rf /d/*'»\nDC up -d", finds: KL974 /d/*}
      - {up.sh: "«¦sudo rm -rf /var/lib/docker/volumes/shop_data»\nDC up -d", finds: KL974 /var/lib/docker/volumes/shop_data}
      - {up.sh: "«¦rm -rf /var/lib/kafka/data data»\nDC up -d"}
      - {up.sh: "«¦DC exec web rm -rf /var/lib/kafka/data\nDC exec kafka rm -rf /tmp/*»\nDC up -d"}
      - {up.sh: "«¦docker run --rm -v shop_cache:/d alpine rm -rf /d»\nDC up -d"}
    host:
      - {up.sh: "systemctl stop kafka\n«¦rm -rf /srv/kafka/one»\nsystemctl start kafka", finds: KL974 /srv/kafka/one}
      - {up.sh: "for h in $HOSTS; do\n«¦ssh $h sudo rm -rf '/srv/kafka/*'\n»ssh $h sudo systemctl restart kafka.service\ndone", finds: KL974 /srv/kafka/*}
      - {up.sh: "«¦rm -rf /srv/kafka/one»\nbin/kafka-server-start.sh server.properties", finds: KL974 rm -rf /srv/kafka/one}
      - {up.sh: "«¦rm -rf /var/log/kafka»\nsystemctl restart kafka"}
      - {up.sh: "«¦rm -rf /srv/kafka/one»\nsystemctl restart kafka-connect"}
      - {off.sh: "systemctl stop kafka\n«¦rm -rf /srv/kafka/one»"}
    pods:
      - {up.sh: "«¦kubectl exec kafka-0 -- rm -rf /data/kafka»\nkubectl rollout restart sts/kafka", finds: KL974 /data/kafka}
      - {up.sh: "«¦kubectl exec web-0 -- rm -rf /data/kafka»\nkubectl apply -f k8s"}

  topics:
    volume:
      - {up.sh: "DC up -d\n«¦DC exec kafka TOPICS localhost:9092 --delete --topic orders»", finds: KL974 --delete}
      - {up.sh: "«¦docker exec mq TOPICS kafka:9094 --delete --topic orders»\nDC up -d", finds: KL974 --delete}
      - {up.sh: "DC up -d\n«¦TOPICS localhost:9092 --delete --topic a»\nTOPICS localhost:9092 --create --topic a", finds: KL974 --delete}
      - {up.sh: "DC up -d\nTOPICS localhost:9092 --delete --topic «a¦b»", finds: KL974 --delete}
      - {up.sh: "topics() { docker exec mq TOPICS localhost:9092 \"$@\"; }\nDC up -d\ntopics «--list¦--delete --topic a»", finds: KL974 --delete}
      - {.gitlab-ci.yml: "ship:\n  script:\n    - DC up -d\n«¦    - DC exec -T kafka TOPICS localhost:9092 --delete --topic a»", finds: KL974 --delete}
      - {deploy-topics.sh: "«¦docker exec mq TOPICS localhost:9092 --delete --topic a»", finds: KL974 --delete}
      - {compose.override.yml: "services:\n  init: {image: 'apache/kafka:4.1.0', command: 'TOPICS kafka:9094 «--describe¦--delete» --topic a'}", finds: KL974 --delete}
      - {compose.override.yml: "services:\n  init: {image: 'apache/kafka:4.1.0', profiles: [tools], command: 'TOPICS kafka:9094 «--describe¦--delete» --topic a'}", finds: KL974 --delete}
      - {compose.override.yml: "services:\n  init: {image: 'apache/kafka:4.1.0', profiles: [reset], command: 'TOPICS kafka:9094 «--describe¦--delete» --topic a'}", plan: needs review}
      - {compose.override.yml: "services:\n  «a¦b»: {image: 'apache/kafka:4.1.0', command: 'TOPICS kafka:9094 --delete --topic a'}"}
      - {compose.override.yml: "services:\n  init:\n    image: apache/kafka:4.1.0\n    command: [sh, -c, 'TOPICS kafka:9094 --create --topic a«¦ && TOPICS kafka:9094 --delete --topic a»']", finds: KL974 --delete}
      - {up.sh: "DC up -d\n«¦TOPICS localhost:9092 --create --topic ping\nTOPICS localhost:9092 --delete --topic ping»"}
      - {up.sh: "DC up -d\n«¦T=ping-$RANDOM\nfor do in delete create delete; do TOPICS localhost:9092 --$do --topic $T; done»"}
      - {up.sh: "DC up -d\n«¦TOPICS mq.other.example:9092 --delete --topic a\nTOPICS $OTHER --delete --topic a»"}
      - {up.sh: "DC up -d\n«¦TOPICS localhost:9092 --alter --topic a --delete-config retention.ms»"}
      - {up.sh: "DC up -d\n«¦if [ -n \"$1\" ]; then TOPICS localhost:9092 --delete --topic $1; fi»"}
      - {admin.sh: "«¦docker exec mq TOPICS localhost:9092 --delete --topic $1»"}
      - {up.sh: "DC up -d\n«¦TOPICS localhost:9092 --create --topic ping-$$\nTOPICS localhost:9092 --delete --topic 'ping-.*'»"}
      - {up.sh: "DC up -d\n«¦echo a | DC exec -T kafka /opt/kafka/bin/kafka-console-producer.sh --bootstrap-server kafka:9094 --topic ping\nTOPICS localhost:9092 --delete --topic ping»"}
      - {up.sh: "DC up -d\n«¦echo a | kcat -P -b localhost:9092 -t ping\nTOPICS localhost:9092 --delete --topic ping»"}
      - {up.sh: "DC up -d\nkcat -C -b localhost:9092 -t a\n«¦TOPICS localhost:9092 --delete --topic a»", finds: KL974 --delete}
      - {up.sh: "DC up -d\n«¦TOPICS localhost:9092 --delete --topic a»\necho a | kcat -P -b localhost:9092 -t a", finds: KL974 --delete}
      - {up.sh: "DC up -d\n«¦TOPICS localhost:9092 --create --topic $NEW\nTOPICS localhost:9092 --delete --topic $OLD»", finds: KL974 --delete}
      - {up.sh: "DC up -d\n«¦TOPICS localhost:9092 --create --topic a-$NEW\nTOPICS localhost:9092 --delete --topic a-$OLD»", finds: KL974 --delete}
      - {up.sh: "DC up -d\n«¦TOPICS localhost:9092 --create --topic $T\nTOPICS localhost:9092 --delete --topic \"${T}\"»"}
      - {up.sh: "DC up -d\nTOPICS localhost:9092 --create --topic a\n«¦TOPICS localhost:9092 --delete --topic '.*'»", finds: KL974 --delete}
      - {.gitlab-ci.yml: "a:\n  script: DC up -d\n«¦b:\n  needs: [a]\n  script: TOPICS localhost:9092 --delete --topic a»", finds: KL974 --delete}
      - {.gitlab-ci.yml: "a:\n  script: DC up -d\n«¦b:\n  needs: [a]\n  when: manual\n  script: TOPICS localhost:9092 --delete --topic a»", finds: KL974 --delete}
    host:
      - {up.sh: "systemctl restart kafka\n«¦TOPICS mq.shop.internal:9092 --delete --topic a»", finds: KL974 --delete}
    pods:
      - {up.sh: "kubectl apply -f k8s\n«¦kubectl exec kafka-0 -- TOPICS localhost:9092 --delete --topic a»", finds: KL974 --delete}
      - k8s/job.yaml: |-
          «¦apiVersion: batch/v1
          kind: Job
          metadata: {name: topics}
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - {name: topics, image: 'apache/kafka:4.1.0', command: [sh, -c, 'TOPICS kafka:9092 --delete --topic a']}»
        finds: KL974 --delete

  functions and calls:
    volume:
      - {up.sh: "dc() { DC -f compose.yml \"$@\"; }\ndc down «¦-v»\ndc up -d", finds: KL974 -v}
      - {up.sh: "start() { DC up -d; }\nstop() { DC down «¦-v»; }\nmain() { stop; start; }\nmain \"$@\"", finds: KL974 -v}
      - {up.sh: "wipe() { DC down -v; }\n«¦wipe»\nDC up -d", finds: KL974 -v}
      - {up.sh: "stop() { DC down «¦-v»; }\ncase $1 in\nship) stop; DC up -d;;\nstop) stop;;\nesac", finds: KL974 -v}
      - {up.sh: "case $1 in\nnew) DC down -v; DC up -d;;\nship) DC down «¦--volumes»; DC up -d;;\nesac", finds: KL974 --volumes}
      - {up.sh: ". \"$(dirname \"$0\")/lib.sh\"\ndc down «¦-v»\ndc up -d", lib.sh: 'dc() { DC "$@"; }', finds: KL974 -v}
      - {up.sh: "source lib.sh\nhalt\nDC up -d", lib.sh: "halt() {\n  DC down «¦-v»\n}", finds: KL974 -v}
      - {up.sh: "./dc.sh down «¦-v»\n./dc.sh up -d", dc.sh: 'exec DC "$@"', finds: KL974 -v}
      - {up.sh: "DC pull && DC down «¦-v»\nDC up -d", finds: KL974 -v}
      - {up.sh: "if ! DC down «¦-v»; then exit 1; fi\nDC up -d", finds: KL974 -v}
      - {up.sh: "git pull | grep -q Updating && DC down «¦-v» && DC up -d", finds: KL974 -v}
      - {up.sh: "go() {\n  DC ps -q | grep -q . && DC down «¦-v»\n  DC up -d\n}\ngo", finds: KL974 -v}
      - {up.sh: "«¦$NEW && DC down -v\nask() { read -r a; [ $a = y ]; }\nask && docker volume rm shop_data»\nDC up -d"}
      - {up.sh: "case $1 in\nnew) «¦docker volume inspect shop_data && docker volume rm shop_data»;;\nesac\nDC up -d"}
      - {Makefile: "up:\n«¦ifdef NEW\n\tdocker volume rm shop_data\nendif\n»\tDC up -d"}
      - {Makefile: "up:\n«¦ifndef KEEP\n\tdocker volume rm shop_data\nendif\n»\tDC up -d", finds: KL974 shop_data}
      - {Makefile: "up:\n«¦ifdef NEW\n\tDC down -v\nendif\n»\tDC up -d", finds: KL974 -v}
      - {Makefile: "up:\n«¦\t$(foreach h,$(HOSTS),DC down -v;)\n»\tDC up -d", finds: KL974 -v}
      - {Makefile: "up:\n«¦\t$(if $(NEW),DC down -v)\n»\tDC up -d", finds: KL974 -v}
      - {Makefile: "up:\n«¦\t$(if $(KEEP),true,DC down -v)\n»\tDC up -d", finds: KL974 -v}
      - {Makefile: "STOP = cd $$PWD && \\\n\tDC down«¦ -v»\nup:\n\t$(STOP)\n\tDC up -d", finds: KL974 -v}
      - {Makefile: "STOP = \\\n\tDC down«¦ -v»\nup:\n\t$(STOP)\n\tDC up -d", finds: KL974 -v}
      - {Makefile: ".ONESHELL:\nup:\n«¦\tcd site\n\tDC down -v\n\tcd ..\n»\tDC up -d"}
      - {Makefile: "up:\n«¦\tcd site\n\tDC down -v\n\tcd ..\n»\tDC up -d", finds: KL974 -v}
      - {up.sh: "WIPE=«no¦yes»\nif [ $WIPE = yes ]; then DC down -v; fi\nDC up -d", finds: KL974 -v}
      - {up.sh: "«¦./ctl.sh new»\nDC up -d", ctl.sh: "case $1 in\nnew) DC down -v;;\nlog) DC logs;;\nesac", finds: KL974 -v}
      - {up.sh: "«¦./ctl.sh log»\nDC up -d", ctl.sh: "case $1 in\nnew) DC down -v;;\nlog) DC logs;;\nesac"}
      - {up.sh: "«¦wipe() { DC down -v; }»\nDC up -d"}
      - {up.sh: "source lib.sh\nDC up -d", lib.sh: "halt() {\n  DC down «¦-v»\n}"}
      - {up.sh: "«¦wipe() { [ -n \"$NEW\" ] || return 0; DC down -v; }\nwipe»\nDC up -d"}
      - {up.sh: "«¦wipe() { DC down -v; }\nif [ -n \"$NEW\" ]; then wipe; fi»\nDC up -d"}
      - {up.sh: "«¦wipe() { DC down -v; }\nCOMPOSE_PROJECT_NAME=try wipe»\nDC up -d"}
      - {up.sh: "«¦COMPOSE_PROJECT_NAME=try ./reset.sh»\nDC up -d", reset.sh: DC down -v}
      - {up.sh: "«¦if [ -n \"$NEW\" ]; then ssh box 'DC down -v'; fi»\nssh box 'DC up -d'"}
      - {up.sh: "site() { DC -f site/compose.yml \"$@\"; }\nsite down «¦-v»\nsite up -d\nDC up -d"}
      - {up.sh: "./up.sh\n«¦true»\nDC up -d"}
      - {up.sh: "if [ -n \"$(DC ps -q)\" ]; then\n  DC down «¦-v»\nfi\nDC up -d", finds: KL974 -v}
      - {up.sh: "if docker ps | grep -q mq; then\n  date\n  DC down «¦-v»\nfi\nDC up -d", finds: KL974 -v}
      - {up.sh: "«¦if docker ps | grep -q zookeeper; then DC down -v; fi»\nDC up -d", finds: KL974 -v}
      - {up.sh: "N=$(DC ps -q | wc -l)\nif [ $N -gt 0 ]; then DC down; fi\n«¦docker volume prune -af»\nDC up -d", finds: KL974 volume prune}
      - {up.sh: "if DC ps | grep -q unhealthy; then DC down «¦-v»; fi\nDC up -d", finds: KL974 -v}
      - {up.sh: "if [ -z \"$(DC ps -q)\" ]; then DC down «¦-v»; fi\nDC up -d", finds: KL974 -v}
      - {up.sh: "if [ -n \"$(DC ps -q)\" ]; then DC down «¦-v»; exit; fi\nDC up -d"}
      - {up.sh: "[ -n \"$(DC ps -q)\" ] && [ $1 = new ] && DC down «¦-v»\nDC up -d"}
      - {up.sh: "if [ -n \"$(DC ps -q)\" ]; then echo runs; fi\ncase $1 in new) DC down «¦-v»;; esac\nDC up -d"}
      - {up.sh: "DC ps | grep -q Up && echo runs\ncase $1 in new) DC down «¦-v»;; esac\nDC up -d"}
      - {up.sh: "if ! DC ps | grep -q Up; then DC down «¦-v»; fi\nDC up -d", finds: KL974 -v}
      - {up.sh: "if [ -n \"$(DC ps -q)\" ]; then echo runs; else DC down «¦-v»; fi\nDC up -d", finds: KL974 -v}
      - {up.sh: "if [ -n \"$(DC ps -q)\" ] && [ $1 = new ]; then DC down «¦-v»; fi\nDC up -d"}
      - {up.sh: "if [ -n \"$(DC ps -q)\" ]; then\n  if [ $1 = new ]; then DC down «¦-v»; fi\nfi\nDC up -d"}
      - {up.sh: "if [ $1 = new ]; then\n  if [ -n \"$(DC ps -q)\" ]; then echo runs; fi\n  DC down «¦-v»\nfi\nDC up -d"}

  names:
    volume:
      - {update.sh: "«¦DC down -v\nDC up -d»", finds: KL974 -v}
      - {deploy.sh: "«¦./reset.sh»\nDC up -d", reset.sh: "DC down\ndocker volume rm shop_data", finds: KL974 shop_data}
      - {deploy.sh: "git pull && ./reset.sh", reset.sh: "DC down «¦-v»\nDC up -d", finds: KL974 -v}
      - {Makefile: "clean:\n\tDC down\n«¦\tdocker volume rm shop_data\n»deploy: clean\n\tDC up -d", finds: KL974 shop_data}
      - {Makefile: "reset:\n\tDC down -v\n\tDC up -d", .gitlab-ci.yml: "ship:\n  script: make «help¦reset»", finds: KL974 -v}
      - {reset.sh: "«¦DC down -v\nDC up -d»", deploy.sh: DC up -d}
      - {reset.sh: "DC down\n«¦docker volume rm shop_data»\nDC up -d"}
      - {Makefile: "up:\n\tDC up -d\n«¦clear-data:\n\tDC down -v\n\tDC up -d»"}
      - {demo.sh: "«¦DC down -v\nDC up -d»"}
      - {ctl.sh: "up() { DC up -d; }\n«¦reset() { DC down -v; up; }»\n\"$@\""}
      - {ctl.sh: "case $1 in\nup) DC up -d;;\nreset) DC down; «¦docker volume rm shop_data;» DC up -d;;\nesac"}
      - {ctl.sh: "reset() { DC down -v; DC up -d; }\n\"$@\"", deploy.sh: "«DC up -d¦./ctl.sh reset»", finds: KL974 -v}
      - {off.sh: "DC down\n«¦docker volume rm shop_data\ndocker volume prune -af»"}
      - {try.sh: "DC down\n«¦docker volume rm shop_data»\nDC up -d\n./check\nDC down"}
      - {try.sh: "«¦bye() { DC down -v; }\ntrap bye EXIT\nbye\nDC up -d\n./check»"}
      - {try.sh: "«¦DC down -v\nDC up --exit-code-from web»"}
      - {e2e.sh: "DC down\n«¦docker volume rm shop_data»\nDC up -d"}
      - {resetKafka.sh: "«¦DC down -v\nDC up -d»"}
      - {loadtest.sh: "«¦DC down -v\nDC up -d»"}
      - {Makefile: "up:\n\tDC up -d\nclean:\n\tDC down -v\n«¦resetdb: clean up\nitest: clean up»"}
      - {package.json: '{"scripts": {"up": "DC up -d"«¦, "pretest": "DC down -v && DC up -d"»}}'}
      - {loadtest.sh: "DC down «¦-v»\nDC up -d", finds: KL974 -v}
      - {perf/run.sh: "«¦DC down -v\nDC up -d»"}
      - {pull-latest.sh: "DC down\n«¦docker volume rm shop_data»\nDC up -d", finds: KL974 shop_data}
      - {update.sh: "«¦./resetKafka.sh»\nDC up -d", resetKafka.sh: "DC down\ndocker volume rm shop_data", finds: KL974 shop_data}
      - {recreate-prod.sh: "DC down\n«¦docker volume rm shop_data»\nDC up -d", finds: KL974 shop_data}
      - {clear-prod.sh: "DC down\n«¦docker volume rm shop_data»\nDC up -d"}
      - {upgrade-and-clear-cache.sh: "«¦DC down -v\nDC up -d»", finds: KL974 -v}
      - {update-and-reseed.sh: "«¦DC down -v\nDC up -d»", finds: KL974 -v}
      - {build-and-run.sh: "DC down\n«¦docker volume rm shop_data»\nDC up -d", finds: KL974 shop_data}
      - {build.sh: "DC down\n«¦docker volume rm shop_data»\nDC up -d", finds: KL974 shop_data}
      - {WORKFLOW: "jobs:\n build:\n  runs-on: self-hosted\n  environment: production\n  steps:\n  - run: DC down«¦; docker volume rm shop_data»\n  - run: DC up -d", finds: KL974 shop_data}
      - {.gitlab-ci.yml: "build:\n  environment: {name: staging}\n  script: [DC down, «¦docker volume rm shop_data,» DC up -d]", finds: KL974 shop_data}
      - {.gitlab-ci.yml: "build:\n  environment: test\n  script: [DC down, «¦docker volume rm shop_data,» DC up -d]", finds: KL974 shop_data}
      - {WORKFLOW: "jobs:\n build:\n  runs-on: self-hosted\n  steps:\n  - run: DC down«¦; docker volume rm shop_data»\n  - run: DC up -d", finds: KL974 shop_data}

  deployments:
    volume:
      - {deploy-and-clean.sh: "DC down «¦-v»\nDC up -d", finds: KL974 -v}
      - {upgradeShop.sh: "«¦DC down -v\nDC up -d»", finds: KL974 -v}
      - {updater-test.sh: "«¦DC down -v\nDC up -d»"}
      - {clean-deployment.sh: "«¦DC down -v\nDC up -d»"}
      - {again.sh: "«¦DC down -v\nDC up -d»", plan: needs review}
      - {Makefile: "up:\n\tDC up -d\n«¦seed:\n\tDC down -v\n\tDC up -d»", plan: needs review}
      - {again.sh: "«¦DC down -v\nDC up -d»", .gitlab-ci.yml: "ship:\n  script: ssh box «true¦/opt/bin/again.sh»", finds: KL974 -v}
      - {again.sh: "«¦DC down -v\nDC up -d»", README.md: "«¦Run `./again.sh` to start over.»"}
      - {.gitlab-ci.yml: "«¦ship:\n  script: [DC down -v, DC up -d]»", finds: KL974 -v}
      - {.gitlab-ci.yml: "smoke:\n  environment: production\n  script: [DC down «¦-v», DC up -d]", finds: KL974 -v}
      - {.gitlab-ci.yml: "smoke:\n  environment: review/$BRANCH\n  script: [DC down «¦-v», DC up -d]"}
      - {.github/workflows/tests.yml: "jobs:\n release:\n  runs-on: self-hosted\n  steps:\n  - run: DC down «¦-v» && DC up -d", finds: KL974 -v}
      - {.github/workflows/release.yml: "jobs:\n build:\n  runs-on: ubuntu-latest\n  steps:\n  - run: DC down «¦-v» && DC up -d"}
      - {WORKFLOW: "jobs:\n release:\n  runs-on: ubuntu-latest\n  environment: pypi\n  steps:\n  - run: DC «up -d¦-p ci down -v && DC -p ci up -d»", plan: nothing to do}
      - {upgrade-test.sh: "trap 'DC down' EXIT\nDC down «¦-v»\nDC up -d"}
      - {go.sh: "«DC up -d¦»", bin/go.sh: "«¦DC down -v\nDC up -d»", finds: KL974 -v}
      - {again.sh: "«¦DC down -v\nDC up -d»", cron/shop: "«¦0 3 * * * /srv/shop/again.sh»", finds: KL974 -v}
      - {start-prod.sh: "«¦DC down -v\nDC up -d»", finds: KL974 -v}
      - {deploy.sh: "if grep -q RESET=true .env; then DC down «¦-v»; fi\nDC up -d", plan: needs review}
      - {deploy.sh: "if cmp -s a b; then date; else DC down «¦-v»; fi\nDC up -d", finds: KL974 -v}
      - {deploy.sh: "git diff --quiet || DC down «¦-v»\nDC up -d", finds: KL974 -v}
      - {deploy.sh: "if cmp -s a b; then date; elif [ $1 = new ]; then DC down «¦-v»; fi\nDC up -d", plan: needs review}
      - {deploy.sh: "if echo $1 | grep -q new; then DC down «¦-v»; fi\nDC up -d", plan: needs review}
      - {deploy.sh: "if [ -f .wipe ]; then DC down «¦-v»; fi\nDC up -d", plan: needs review}
      - {deploy.sh: "if cmp -s a b; then DC down «¦-v»; else DC up -d; fi"}

  questions:
    volume:
      - {deploy.sh: "read -p 'Erase all volumes? ' a\n[ $a = y ] || exit\nDC down «¦-v»\nDC up -d", plan: needs review}
      - {Makefile: "up:\n«¦\t@echo 'All data will be lost.'\n\t@read a && [ $$a = y ]\n\tDC down -v\n»\tDC up -d", plan: needs review}
      - {deploy.sh: "read -p 'This deletes the data. Press Enter'\nDC down «¦-v»\nDC up -d", plan: needs review}
      - {deploy.sh: "echo 'No data will be lost.'\nread -p 'Press Enter'\nDC down «¦-v»\nDC up -d", finds: KL974 -v}
      - {deploy.sh: "read -p 'Delete the Grafana volume? ' a\n[ $a = y ] || exit\nDC down «¦-v»\nDC up -d", finds: KL974 -v}
      - {deploy.sh: "read -p 'Delete all data? ' a\nDC down «¦-v»\nDC up -d", finds: KL974 -v}
      - {deploy.sh: "read -p 'Deploy now? ' a\n[ $a = y ] || exit\nDC down «¦-v»\nDC up -d", finds: KL974 -v}
      - {deploy.sh: "read -p 'Delete the volume of the cache? ' a\n[ $a = y ] && docker volume rm shop_cache\nDC down «¦-v»\nDC up -d", finds: KL974 -v}
      - {deploy.sh: "if [ -t 0 ]; then read -p 'Delete all data? ' a; fi\nDC down «¦-v»\nDC up -d", finds: KL974 -v}
      - {deploy.sh: "«¦yes | ./ask.sh»\nDC up -d", ask.sh: "read -p 'Delete all data? ' a\nDC down -v", finds: KL974 -v}

  claims:
    pods:
      - {up.sh: "«¦kubectl delete pvc -l app=kafka»\nkubectl apply -f k8s", finds: KL974 pvc}
      - {up.sh: "«¦kubectl delete sts,pvc --all»\nkubectl apply -f k8s", finds: 'KL974 sts,pvc'}
      - {up.sh: "kubectl scale sts kafka --replicas=0\n«¦kubectl delete pvc/data-kafka-0»\nkubectl scale sts kafka --replicas=1", finds: KL974 pvc/data-kafka-0}
      - {up.sh: "«¦kubectl delete pvc -l app=web\nkubectl delete pvc data-web-0\nkubectl delete ns web»\nkubectl apply -f k8s"}
      - {up.sh: "«¦[ $1 = new ] && kubectl delete pvc --all»\nkubectl apply -f k8s", plan: needs review}
      - {deploy.sh: "kubectl apply -f k8s\n«¦kubectl delete pvc data-kafka-0»", finds: KL974 pvc}
      - {deploy.sh: "«¦kubectl -n $NS delete pvc --all»\nkubectl -n $NS apply -f k8s", finds: KL974 pvc}
      - {deploy.sh: "«¦kubectl -n $PREVIEW delete pvc --all\nkubectl --context ci delete pvc --all»\nkubectl apply -f k8s"}
      - {WORKFLOW: "jobs:\n ship:\n  runs-on: ubuntu-latest\n  environment: production\n  steps:\n  - run: «¦kubectl delete pvc --all && »kubectl apply -f k8s", finds: KL974 pvc}
      - {WORKFLOW: "jobs:\n upgrade:\n  runs-on: ubuntu-latest\n  steps:\n  - uses: helm/kind-action@v1\n  - run: «¦kubectl delete pvc --all && »kubectl apply -f k8s"}
      - {off.sh: "kubectl delete -f k8s\n«¦kubectl delete pvc --all»"}

  playbooks:
    volume:
      - site.yml: |-
          - hosts: mq
            tasks:
              - docker_compose_v2: {project_src: /srv/shop, state: absent, remove_volumes: «false¦true»}
              - docker_compose_v2: {project_src: /srv/shop}
        finds: KL974 true
      - site.yml: |-
          - hosts: mq
            tasks:
              - when: wipe | bool
                block:
                  - docker_compose_v2: {project_src: /srv/shop, state: absent, remove_volumes: «false¦true»}
              - docker_compose_v2: {project_src: /srv/shop}
        plan: needs review
      - site.yml: |-
          - hosts: mq
            tasks:
              - docker_compose_v2: {project_src: /srv/site, state: absent, remove_volumes: «false¦true»}
              - docker_compose_v2: {project_src: /srv/site}
      - site.yml: |-
          - hosts: mq
            tasks:
              - copy: {src: compose.yml, dest: '{{ folder }}'}
              - docker_compose_v2: {project_src: '{{ folder }}', state: absent, remove_volumes: «false¦true»}
              - docker_compose_v2: {project_src: '{{ folder }}'}
        finds: KL974 true
      - site.yml: |-
          - hosts: mq
            tasks:
              - docker_compose_v2: {project_src: /srv/wiki, state: absent, remove_volumes: «false¦true»}
              - docker_compose_v2: {project_src: /srv/wiki}
      - off.yml: |-
          - hosts: mq
            tasks:
              - docker_compose_v2: {project_src: /srv/shop, state: absent, remove_volumes: «false¦true»}

  admin tools:
    host:
      - {topics.sh: "TOPICS mq.shop.internal:9092 --list\n«¦TOPICS mq.shop.internal:9092 --delete --topic a»", finds: KL974 --delete}
      - {topics.sh: "«¦TOPICS mq.shop.internal:9092 --delete --topic a»", plan: needs review}
      - {topics.sh: "for t in a «¦b»; do TOPICS mq.shop.internal:9092 --delete --topic $t; done", finds: KL974 --delete}
      - {reset-topics.sh: "TOPICS mq.shop.internal:9092 --delete --topic «a¦b»", plan: needs review}
      - {test.sh: "TOPICS mq.shop.internal:9092 --delete --topic «a¦b»", plan: needs review}
      - {topics.sh: "TOPICS mq.other.internal:9092 --delete --topic «a¦b»", plan: needs review}
      - {WORKFLOW: "«¦jobs:\n tidy:\n  runs-on: ubuntu-latest\n  steps:\n  - run: TOPICS mq.shop.internal:9092 --delete --topic a»", finds: KL974 --delete}
      - {WORKFLOW: "«¦jobs:\n tidy:\n  runs-on: ubuntu-latest\n  steps:\n  - run: TOPICS localhost:9092 --delete --topic a»", plan: needs review}
      - {topics.sh: "TOPICS mq.shop.internal:9092 --list\n«¦kafka-delete-records --bootstrap-server mq.shop.internal:9092 --offset-json-file o.json»", finds: KL974 kafka-delete-records}
      - {topics.sh: "CONFIGS mq.shop.internal:9092 --topic a --add-config retention.ms=«9000¦1000»", finds: KL962 retention.ms=1000}
      - {topics.sh: "CONFIGS mq.shop.internal:9092 --topic a --add-config retention.ms=«1000¦9000»", plan: needs review}
      - {topics.sh: "CONFIGS mq.shop.internal:9092 --topic a --add-config segment.ms=1000«¦,retention.bytes=1000»", finds: KL962 retention.bytes=1000}
      - {topics.sh: "CONFIGS mq.shop.internal:9092 --topic a «--add-config retention.ms=-1¦--delete-config retention.ms»", finds: KL962 retention.ms}
      - {topics.sh: "CONFIGS mq.shop.internal:9092 --topic a --add-config cleanup.policy=«compact¦[compact,delete]»", finds: 'KL962 cleanup.policy=[compact,delete]'}
      - {topics.sh: "CONFIGS mq.shop.internal:9092 --broker-defaults --add-config log.retention.ms=«9000¦1000»", finds: KL962 log.retention.ms=1000}
      - {topics.sh: "TOPICS mq.shop.internal:9092 --list\n«¦TOPICS mq.shop.internal:9092 --create --topic a\nCONFIGS mq.shop.internal:9092 --topic a --add-config retention.ms=1000»", plan: needs review}
      - {topics.sh: "TOPICS mq.shop.internal:9092 --create --topic a --config retention.ms=1000\n«¦CONFIGS mq.shop.internal:9092 --topic a --add-config retention.ms=9000»", plan: needs review}
      - {acl.sh: "kafka-acls.sh --bootstrap-server mq.shop.internal:9092 «--list¦--remove» --topic a", plan: needs review}
      - {acl.sh: "«¦# kraftlint: ignore[KL903] agreed\n»kafka-acls.sh --bootstrap-server mq.shop.internal:9092 «--list¦--remove» --topic a", plan: nothing to do}
      - {acl.sh: "kafka-acls.sh --bootstrap-server mq.shop.internal:9092 «--remove¦--list» --topic a", plan: needs review}
      - {acl.sh: "revoke() {\n  kafka-acls.sh --bootstrap-server mq.shop.internal:9092 --remove --topic $1\n}\nrevoke «a¦b»", plan: needs review}
      - {acl.sh: "kafka-acls.sh --bootstrap-server mq.shop.internal:9092 --remove --topic $1", deploy.sh: "true\n«¦./acl.sh a»", plan: needs review}
      - {acl.sh: "for t in a «¦b»\ndo\n  kafka-acls.sh --bootstrap-server mq.shop.internal:9092 --remove --topic $t\ndone", plan: needs review}
      - {acl.sh: "for t in a «¦b»; do\n  echo $t\ndone\nkafka-acls.sh --bootstrap-server mq.shop.internal:9092 --remove --topic a", plan: nothing to do}
      - {topics.sh: "add() {\n  TOPICS mq.shop.internal:9092 --create --topic $1\n}\ndrop() {\n  TOPICS mq.shop.internal:9092 --delete --topic $1\n}\nadd a\n«¦add b»", plan: nothing to do}
      - {topics.sh: "TOPICS mq.shop.internal:9092 --create --topic «a¦firmware.upgrade»", plan: nothing to do}
      - {stop.sh: "TOPICS mq.shop.internal:9092 «--list¦--delete --topic a»", plan: needs review}
      - {off.sh: "TOPICS mq.shop.internal:9092 «--list¦--delete --topic a»\nsystemctl stop kafka", plan: needs review}
      - {topics.sh: "«¦# kraftlint: ignore[KL962] agreed\n»CONFIGS mq.shop.internal:9092 --topic a --add-config retention.ms=«9000¦1000»", plan: 'Verdict: nothing to do'}
      - {a.sh: "«keep() { CONFIGS mq.shop.internal:9092 --topic $1 --add-config retention.ms=$2; }\nkeep a 1000¦»", deploy.sh: "«¦CONFIGS mq.shop.internal:9092 --topic a --add-config retention.ms=9000»"}
      - {ops.py: "run(['kafka-consumer-groups', '--group', 'a', '--reset-offsets', '«--dry-run¦--execute»'])", plan: needs review}
      - {topics.sh: "TOPICS mq.shop.internal:9092 --list\n«¦TOPICS mq.shop.internal:9092 --create --topic a»", plan: nothing to do}
      - {ops.py: "run(['systemctl', '«enable¦disable»', 'kafka-cluster'])", plan: nothing to do}
      - {main.tf: "resource \"kafka_topic\" \"a\" {\n  config = {\n«    \"cleanup.policy\" = \"compact\"\n¦»  }\n}", plan: needs review}
      - {main.tf: "resource \"aws_cloudwatch_log_group\" \"a\" {\n  retention_in_days = «7¦1»\n}", plan: nothing to do}
      - {fix.sh: "sed «-n¦-ri» 's/a/b/p' $DIR/meta.properties", plan: needs review}
      - {fix.sh: "sed -n 's/«a¦b»/b/p' $DIR/meta.properties", plan: nothing to do}
    volume:
      - {compose.override.yml: "services:\n  init: {image: 'apache/kafka:4.1.0', command: 'CONFIGS kafka:9094 --topic a --add-config retention.ms=${KEEP}'}", .env: KEEP=«9000¦1000», finds: KL962 retention.ms=}
      - {compose.override.yml: "services:\n  init: {image: 'apache/kafka:4.1.0', command: 'CONFIGS kafka:9094 --topic a --add-config segment.ms=${KEEP}'}", .env: KEEP=«9000¦1000», plan: needs review}

  start commands:
    volume:
      - compose.override.yml: |-
          services:
            prepare:
              image: busybox:1.37
              volumes: ['data:/d']
              command: [sh, -c, '«true¦[ -f /d/.v2 ] || { rm -rf /d/*; touch /d/.v2; }»']
        finds: KL974 rm -rf /d/*
      - compose.override.yml: |-
          services:
            prepare:
              image: busybox:1.37
              volumes: ['data:/d']
              command: [sh, -c, 'if [ ! -e /d/.v«1¦2» ]; then rm -rf /d/*; date > /d/.v«1¦2»; fi']
        finds: KL974 rm -rf /d/*
      - compose.override.yml: |-
          services:
            prepare:
              image: busybox:1.37
              volumes: ['data:/d']
              command: [sh, -c, '«¦[ -f /d/.v2 ] || rm -rf /d/*; »touch /d/.v2']
        plan: needs review
      - compose.override.yml: |-
          services:
            prepare:
              image: busybox:1.37
              volumes: ['data:/d']
              command: [sh, -c, '«true¦[ -f /d/.busy ] && rm -rf /d/*; touch /d/.busy»']
        plan: needs review
      - compose.override.yml: |-
          services:
            prepare:
              image: busybox:1.37
              volumes: ['data:/d']
              command: [sh, -c, '«true¦[ -f /d/meta.properties ] || rm -rf /d/*»']
        plan: needs review
      - compose.override.yml: |-
          services:
            prepare:
              image: busybox:1.37
              volumes: ['data:/d']
              command: [sh, -c, '«true¦sed -Ei s/1/2/ /d/meta.properties»']
        plan: needs review
    docker run:
      - run.sh: |-
          cd /srv/«shop¦store»
          docker run -d -v $PWD/mq:/data -e KAFKA_LOG_DIRS=/data -e KAFKA_NODE_ID=1 -e KAFKA_PROCESS_ROLES=broker,controller \
            -e KAFKA_CONTROLLER_QUORUM_VOTERS=1@localhost:9093 -e KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER \
            -e KAFKA_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093 -e KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1 apache/kafka:4.1.0
        plan: needs review

  other containers:
    overlay:
      - {run.sh: "«¦DC -f compose.yml -f compose.ci.yml down -v\nDC -f compose.yml -f compose.ci.yml up -d»"}
      - {run.sh: "DC -f compose.yml -f compose.ci.yml down\n«¦docker volume prune -af»\nDC -f compose.yml -f compose.ci.yml up -d"}
      - {deploy.sh: "DC up -d\n«¦DC -f compose.yml -f compose.ci.yml exec kafka TOPICS localhost:9092 --delete --topic a»", run.sh: DC -f compose.yml -f compose.ci.yml up -d}
      - {.gitlab-ci.yml: "«¦ship:\n  script: [DC -f compose.yml -f compose.ci.yml down -v, DC up -d]»", run.sh: DC -f compose.yml -f compose.ci.yml up -d}
      - {.gitlab-ci.yml: "«¦ship:\n  script: [DC down -v, DC up -d]»", finds: KL974 -v}
    volume:
      - {up.sh: "«¦DC down -v \"$SERVICE\"\nDC up -d»"}
      - {restart.sh: "«true¦DC down -v \"$@\"\nDC up -d \"$@\"»", finds: KL974 -v}
      - {restart.sh: "«¦[ $# -gt 0 ] || exit 1\nDC down -v \"$@\"\nDC up -d»"}
      - {Makefile: "«¦web:\n\tDC down -v $@\n\tDC up -d»"}
      - {up.sh: "DC down «¦-v» $OPTIONS\nDC up -d", finds: KL974 -v}
      - {deploy.sh: "«¦DC down -v $OPTIONS\nDC up -d»", finds: KL974 -v}

  not new:
    volume:
      - {up.sh: "DC down\ndocker volume rm «shop_data¦-f \\\n  \"shop_data\"»\nDC up -d"}
      - {up.sh: "«DC down -v¦halt() {\n  DC down --volumes\n}\nhalt»\nDC up -d"}
      - {up.sh: "«DC down -v¦./halt.sh»\nDC up -d", halt.sh: "«¦DC down -v»"}
      - {up.sh: "«DC down -v\nDC up -d¦»", bin/deploy.sh: "«¦DC down -v\nDC up -d»"}
      - {up.sh: "DC down -v\nDC up -d", .gitlab-ci.yml: "«¦deploy:\n  script: ./up.sh»"}
      - {up.sh: "«DC down -v\nDC up -d¦»", Jenkinsfile: "«¦node {\n  sh 'DC down -v'\n  sh 'DC up -d'\n}»"}
      - {up.sh: "DC down -v\n«¦docker volume prune -af»\nDC up -d"}
      - {up.sh: "case $1 in\n«new) DC down -v; DC up;;\nship) DC up;;¦ship) DC up;;\nnew) DC down -v; DC up;;»\nesac"}

  Jenkins:
    volume:
      - Jenkinsfile: |-
          pipeline {
            agent { label 'kafka' } // it's the host
            stages {
              stage('Stop') { steps { sh 'DC down«¦ -v»' } }
              stage('Ship') { steps { sh(label: 'start', script: "DC up -d") } }
            }
            post { failure { sh 'DC down' } }
          }
        finds: KL974 -v
      - {Jenkinsfile: "node {\n  sh '''\n    DC down \\\n      «¦--volumes»\n    DC up -d\n  '''\n}", finds: KL974 --volumes}
      - {ci/Jenkinsfile.live: "def c = 'DC'\nsh \"${c} down «¦-v»\"\nsh \"${c} up -d\"", finds: KL974 -v}
      - {Jenkinsfile: "sshagent(['key']) {\n  sh \"ssh ${env.HOST} 'cd /srv/shop && DC down «¦-v» && DC up -d'\"\n}", finds: KL974 -v}
      - {Jenkinsfile: "stage('A') {\n when { branch 'main' }\n steps { sh 'DC down «¦-v»' }\n}\nstage('B') {\n when { branch 'main' }\n steps { sh 'DC up -d' }\n}", finds: KL974 -v}
      - {Jenkinsfile: "«¦sh './reset.sh'»\nsh 'DC up -d'", reset.sh: DC down -v, finds: KL974 -v}
      - {Jenkinsfile: "«¦stage('A') {\n when { expression { params.NEW } }\n steps { sh 'DC down -v' }\n}»\nstage('B') { steps { sh 'DC up -d' } }"}
      - {Jenkinsfile: "«¦if (params.NEW) {\n  sh 'DC down -v'\n}»\nsh 'DC up -d'"}
      - {Jenkinsfile: "«¦if (params.NEW) sh 'DC down -v'»\nsh 'DC up -d'"}
      - {Jenkinsfile: "«¦// sh 'DC down -v'\n/* sh 'DC down -v' */\necho 'DC down -v'»\nsh 'DC up -d'"}
      - {Jenkinsfile: "«¦dir('site') { sh 'DC down -v' }»\nsh 'DC up -d'"}
      - {Jenkinsfile: "«¦stage('A') {\n environment { COMPOSE_PROJECT_NAME = \"ci-${BUILD_ID}\" }\n steps { sh 'DC down -v' }\n}»\nsh 'DC up -d'"}
      - {Jenkinsfile: "stage('Integration tests') { sh 'DC down «¦-v»; DC up -d' }"}
      - {Jenkinsfile: "«¦stage('Build') { sh 'DC down -v; DC up -d' }\nstage('Test') { sh './check; DC down' }»"}
      - {Jenkinsfile: "stage('Clean')\n{\n  sh 'DC down «¦-v»'\n}\nsh 'DC up -d'", finds: KL974 -v}
      - {Jenkinsfile: "stages { stage('Run') { sh 'DC down «¦-v»; DC up -d' } }\npost { always { sh 'DC down' } }"}

  pipelines and task runners:
    volume:
      - {WORKFLOW: "jobs:\n a:\n  runs-on: self-hosted\n  steps:\n  - run: |\n      DC down\n«¦      docker volume rm shop_data\n»  - run: DC up -d", finds: KL974 shop_data}
      - {WORKFLOW: "jobs:\n a:\n  runs-on: self-hosted\n  steps:\n  - run: DC down «¦-v»\n b:\n  needs: a\n  runs-on: self-hosted\n  steps:\n  - run: DC up -d", finds: KL974 -v}
      - {WORKFLOW: "jobs:\n a:\n  runs-on: ubuntu-24.04\n  steps:\n  - uses: appleboy/ssh-action@v1\n    with:\n     host: box\n     script: |\n      cd /srv/shop\n      DC down\n«¦      docker volume prune -af\n»      DC up -d", finds: KL974 volume prune}
      - {WORKFLOW: "jobs:\n a:\n  runs-on: ubuntu-24.04\n  steps:\n  - run: DC down«¦; docker volume prune -af»\n  - run: DC up -d"}
      - {WORKFLOW: "jobs:\n deploy:\n  runs-on: ubuntu-24.04\n  steps:\n  - run: DC down«¦; docker volume prune -af»\n  - run: DC up -d"}
      - {WORKFLOW: "«¦jobs:\n a:\n  runs-on: ${{ matrix.os }}\n  steps:\n  - run: DC down -v\n  - run: DC up -d»"}
      - {WORKFLOW: "«¦jobs:\n a:\n  runs-on: self-hosted\n  steps:\n  - run: DC down -v\n  - run: DC up -d\n  - if: always()\n    run: DC down»"}
      - {WORKFLOW: "jobs:\n a:\n  runs-on: self-hosted\n  steps:\n«¦  - if: inputs.new\n    run: DC down -v\n»  - run: DC up -d"}
      - {WORKFLOW: "jobs:\n a:\n  if: inputs.new\n  runs-on: self-hosted\n  steps:\n  - run: DC down «¦-v»\n b:\n  needs: a\n  runs-on: self-hosted\n  steps:\n  - run: DC up -d"}
      - {.gitlab-ci.yml: "stages: [stop, ship]\nb:\n  stage: ship\n  script: DC up -d\nclean:\n  stage: stop\n  script: DC down «¦-v»", finds: KL974 -v}
      - {.gitlab-ci.yml: ".base:\n  before_script: DC down «¦-v»\nship:\n  extends: .base\n  script: DC up -d", finds: KL974 -v}
      - {.gitlab-ci.yml: "ship:\n  script: DC up -d\n  before_script: DC down «¦-v»", finds: KL974 -v}
      - {.gitlab-ci.yml: "stages: [stop, ship]\nb:\n  stage: ship\n  script: DC up -d\nclean:\n  stage: stop\n  when: manual\n  script: DC down «¦-v»"}
      - {.gitlab-ci.yml: "stages: [ship, stop]\nclean:\n  stage: stop\n  script: DC down «¦-v»\nb:\n  stage: ship\n  script: DC up -d"}
      - {.gitlab-ci.yml: "a:\n  stage: build\n  script: [DC up -d, ./check, DC down «¦-v»]\nb:\n  stage: deploy\n  script: DC up -d"}
      - {azure-pipelines.yml: "pool: kafka\njobs:\n- job: ship\n  steps:\n  - script: DC down «¦-v»\n  - script: DC up -d", finds: KL974 -v}
      - {azure-pipelines.yml: "pool: {vmImage: ubuntu-latest}\njobs:\n- job: a\n  steps:\n  - script: DC down «¦-v»\n  - script: DC up -d"}
      - {package.json: '{"scripts": {"deploy": "«¦DC down -v && »DC up -d"}}', finds: KL974 -v}
      - {package.json: '{"scripts": {"db:reset": "DC down -v", "deploy": "«¦npm run db:reset && »DC up -d"}}', finds: KL974 -v}
      - {package.json: '{"scripts": {"up": "DC up -d"«¦, "db:reset": "DC down -v && npm run up"»}}'}
      - {justfile: "stop:\n  @DC down «¦-v»\n\n# Ships it.\nship tag='x': stop\n  TAG={{tag}} DC up -d", finds: KL974 -v}
      - {justfile: "stop:\n  DC down «¦-v»\nship:\n  DC up -d"}
      - {Taskfile.yml: "tasks:\n  clean:\n    cmds: [DC down -v]\n  ship:\n    cmds:\n«¦      - task: clean\n»      - DC up -d", finds: KL974 -v}
      - {Taskfile.yml: "tasks:\n  clean:\n    cmds: [DC down -v]\n  try:\n    cmds:\n      - DC up -d\n«¦      - task: clean»"}

  project name:
    volume:
      - {up.sh: "DC -p «shop¦store» up -d", finds: KL952 up}
      - {up.sh: "DC -p \"«shop¦store»-$STAGE\" up -d", finds: KL952 up}
      - {up.sh: "P=${P:-«shop¦store»}\nDC -p $P up -d", finds: KL952 up}
      - {up.sh: "dc() { DC --project-name=«shop¦store» \"$@\"; }\ndc up -d", finds: KL952 up}
      - {Jenkinsfile: "sh 'DC «¦-p store» up -d'", finds: KL952 up}
      - {Jenkinsfile: "sh 'DC «¦-p shop» up -d'"}
      - {up.sh: "DC -p shop-«$STAGE¦${STAGE}» up -d"}
      - {up.sh: "DC -p shop-«$STAGE¦$TARGET» up -d"}
      - {up.sh: "DC -p «shop¦$NAME» up -d"}
      - {package.json: '{"scripts": {"pretest": "DC «¦-p shop-test» up -d"}}'}
    folder:
      - {up.sh: "DC -p \"«shop¦store»-$STAGE\" up -d"}
