import org.apache.kafka.clients.admin.Admin;

class Orders {
    @Value("${spring.kafka.bootstrap-servers:localhost:9092}")
    String brokers;
}
