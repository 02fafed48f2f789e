import * as pulumi from "@pulumi/pulumi";
import * as k8s from "@pulumi/kubernetes";
import { Cluster } from "./cluster";

const cluster = new Cluster("main", { enableNetworkPolicy: true });
new k8s.yaml.ConfigFile("kafka", { file: "kafka.yaml" }, { provider: cluster.provider });
