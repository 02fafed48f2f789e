services:
  bus:
    image: apache/kafka:4.1.0
  kafdrop:
    image: obsidiandynamics/kafdrop:4.0.2
    environment:
      CMD_ARGS: ${KAFDROP_ARGS:?}
