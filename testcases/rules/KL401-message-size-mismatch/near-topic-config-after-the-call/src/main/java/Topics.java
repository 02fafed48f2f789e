import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.*;

class Topics {
    static void create(Admin admin) {
        var scans = new NewTopic("scans", 3, (short) 1);
        var events = new NewTopic("events", 3, (short) 1);
        scans.configs(Map.of("max.message.bytes", "8000000"));
        admin.createTopics(List.of(scans, events));
    }
}
