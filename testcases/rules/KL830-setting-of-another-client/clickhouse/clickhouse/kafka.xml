<clickhouse>
  <kafka>
    <sasl_username>olap</sasl_username>
    <sasl_password>Plover-9</sasl_password>
    <sasl_jaas_config>org.apache.kafka.common.security.plain.PlainLoginModule required;</sasl_jaas_config>
  </kafka>
</clickhouse>
