class Shared { static java.util.Properties kafka() {
 var p = new java.util.Properties();
 p.put("bootstrap.servers", System.getenv("KAFKA_BOOTSTRAP_SERVERS"));
 p.put("security.protocol", "SASL_PLAINTEXT");
 p.put("sasl.mechanism", "PLAIN");
 p.put("sasl.jaas.config", Vault.jaas());
 return p; } }
