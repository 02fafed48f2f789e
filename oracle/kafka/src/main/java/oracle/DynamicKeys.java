package oracle;

import java.util.Map;

/** Prints the keys that the Kafka on the class path can change while it runs, one per line. */
public final class DynamicKeys {
    public static void main(String[] args) throws Exception {
        updateModes().keySet().forEach(System.out::println);
        System.exit(0);
    }

    /** They moved from a Scala object to a Java class in 4.3. */
    private static Map<?, ?> updateModes() throws Exception {
        String method = "dynamicConfigUpdateModes";
        try {
            return (Map<?, ?>) Class.forName("org.apache.kafka.server.config.DynamicBrokerConfig").getMethod(method).invoke(null);
        } catch (ClassNotFoundException | NoSuchMethodException e) {
            Class<?> type = Class.forName("kafka.server.DynamicBrokerConfig$");
            return (Map<?, ?>) type.getMethod(method).invoke(type.getField("MODULE$").get(null));
        }
    }

    private DynamicKeys() {
    }
}
