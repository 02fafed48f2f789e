import org.springframework.kafka.annotation.KafkaListener;
class L { @KafkaListener(topics="a") void l(String s){} }
