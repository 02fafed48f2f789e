//! The field names in those parts of Kubernetes and Strimzi objects that matter for Kafka, used to recognise a misspelt field.
//!
//! Sources: the models of Kubernetes' client for Python 37, and Strimzi's CRDs.

/// The path of a mapping, in which `*` stands for any item of a list, and the names of its fields, separated by spaces.
pub type MappingFields = (&'static str, &'static str);

/// The fields that objects of any kind may have.
pub const OBJECT: &[MappingFields] = &[
    ("", "apiVersion binaryData data kind metadata spec stringData"),
    (
        "metadata",
        "annotations creationTimestamp deletionGracePeriodSeconds deletionTimestamp finalizers \
         generateName generation labels managedFields name namespace ownerReferences resourceVersion \
         selfLink uid",
    ),
];

/// The fields of a pod.
pub const POD: &[MappingFields] = &[
    (
        "spec",
        "activeDeadlineSeconds affinity automountServiceAccountToken containers dnsConfig dnsPolicy \
         enableServiceLinks ephemeralContainers evictionResponders hostAliases hostIPC hostNetwork hostPID \
         hostUsers hostname hostnameOverride imagePullSecrets initContainers nodeName nodeSelector os \
         overhead preemptionPolicy priority priorityClassName readinessGates resourceClaims resources \
         restartPolicy runtimeClassName schedulerName schedulingGates schedulingGroup securityContext \
         serviceAccount serviceAccountName setHostnameAsFQDN shareProcessNamespace subdomain \
         terminationGracePeriodSeconds tolerations topologySpreadConstraints volumes",
    ),
    (
        "spec.securityContext",
        "appArmorProfile fsGroup fsGroupChangePolicy runAsGroup runAsNonRoot runAsUser seLinuxChangePolicy \
         seLinuxOptions seccompProfile supplementalGroups supplementalGroupsPolicy sysctls windowsOptions",
    ),
    (
        "spec.volumes.*",
        "awsElasticBlockStore azureDisk azureFile cephfs cinder configMap csi downwardAPI emptyDir \
         ephemeral fc flexVolume flocker gcePersistentDisk gitRepo glusterfs hostPath image iscsi name nfs \
         persistentVolumeClaim photonPersistentDisk portworxVolume projected quobyte rbd scaleIO secret \
         storageos vsphereVolume",
    ),
];

/// The fields of a container.
pub const CONTAINER: &[MappingFields] = &[
    (
        "",
        "args command env envFrom image imagePullPolicy lifecycle livenessProbe name ports readinessProbe \
         resizePolicy resources restartPolicy restartPolicyRules securityContext startupProbe stdin \
         stdinOnce terminationMessagePath terminationMessagePolicy tty volumeDevices volumeMounts \
         workingDir",
    ),
    ("env.*", "name value valueFrom"),
    ("env.*.valueFrom", "configMapKeyRef fieldRef fileKeyRef resourceFieldRef secretKeyRef"),
    ("envFrom.*", "configMapRef prefix secretRef"),
    ("ports.*", "containerPort hostIP hostPort name protocol"),
    ("resources", "claims limits requests"),
    (
        "volumeMounts.*",
        "bindMountOptions mountPath mountPropagation name readOnly recursiveReadOnly subPath subPathExpr",
    ),
];

const STATEFUL_SET: &[MappingFields] = &[
    (
        "spec",
        "minReadySeconds ordinals persistentVolumeClaimRetentionPolicy podManagementPolicy replicas \
         revisionHistoryLimit selector serviceName template updateStrategy volumeClaimTemplates",
    ),
    (
        "spec.volumeClaimTemplates.*.spec",
        "accessModes dataSource dataSourceRef resources selector storageClassName \
         volumeAttributesClassName volumeMode volumeName",
    ),
];

const DEPLOYMENT: &[MappingFields] = &[(
    "spec",
    "minReadySeconds paused progressDeadlineSeconds replicas revisionHistoryLimit selector strategy \
         template",
)];

const SERVICE: &[MappingFields] = &[
    (
        "spec",
        "allocateLoadBalancerNodePorts clusterIP clusterIPs externalIPs externalName externalTrafficPolicy \
         healthCheckNodePort internalTrafficPolicy ipFamilies ipFamilyPolicy loadBalancerClass \
         loadBalancerIP loadBalancerSourceRanges ports publishNotReadyAddresses selector sessionAffinity \
         sessionAffinityConfig trafficDistribution type",
    ),
    ("spec.ports.*", "appProtocol name nodePort port protocol targetPort"),
];

const KAFKA: &[MappingFields] = &[
    ("spec", "clientsCa clusterCa cruiseControl entityOperator kafka kafkaExporter maintenanceTimeWindows"),
    (
        "spec.kafka",
        "authorization brokerRackInitImage config image jmxOptions jvmOptions listeners livenessProbe \
         logging metadataVersion metricsConfig quotas rack readinessProbe template tieredStorage version",
    ),
    ("spec.kafka.listeners.*", "authentication configuration name networkPolicyPeers port tls type"),
    ("spec.entityOperator", "template topicOperator userOperator"),
];

const POOL: &[MappingFields] = &[
    ("spec", "jvmOptions replicas resources roles storage template"),
    (
        "spec.storage",
        "class deleteClaim id kraftMetadata selector size sizeLimit type volumeAttributesClass volumes",
    ),
    (
        "spec.storage.volumes.*",
        "class deleteClaim id kraftMetadata selector size sizeLimit type volumeAttributesClass",
    ),
];

const TOPIC: &[MappingFields] = &[("spec", "config partitions replicas topicName")];

const USER: &[MappingFields] = &[("spec", "authentication authorization quotas template")];

// For Confluent's resources, only the fields that kraftlint reads are listed.
const CONFLUENT_SERVER: &[MappingFields] = &[
    ("spec", "configOverrides dataVolumeCapacity dependencies listeners replicas"),
    ("spec.configOverrides", "server"),
];

const CONFLUENT_TOPIC: &[MappingFields] = &[("spec", "configs kafkaClusterRef partitionCount replicas")];

/// Returns the fields of a kind of object, apart from its metadata and its pods. `api` is the object's `apiVersion`.
pub fn fields_of_kind(api: &str, kind: &str) -> &'static [MappingFields] {
    match (api.split_once('/').map_or("", |(group, _)| group), kind) {
        ("", "Service") => SERVICE,
        ("apps", "StatefulSet") => STATEFUL_SET,
        ("apps", "Deployment") => DEPLOYMENT,
        ("kafka.strimzi.io", "Kafka") => KAFKA,
        ("kafka.strimzi.io", "KafkaNodePool") => POOL,
        ("kafka.strimzi.io", "KafkaTopic") => TOPIC,
        ("kafka.strimzi.io", "KafkaUser") => USER,
        ("platform.confluent.io", "Kafka" | "KRaftController") => CONFLUENT_SERVER,
        ("platform.confluent.io", "KafkaTopic") => CONFLUENT_TOPIC,
        _ => &[],
    }
}
