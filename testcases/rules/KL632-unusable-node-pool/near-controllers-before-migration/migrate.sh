kubectl annotate kafka bus strimzi.io/kraft=migration --overwrite
