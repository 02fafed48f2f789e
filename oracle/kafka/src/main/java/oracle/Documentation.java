package oracle;

import java.util.Map;
import java.util.Objects;

/** Prints the documentation of every key of the Kafka that is on the class path: scope, name and text, tab-separated. */
public final class Documentation {
    public static void main(String[] args) throws Exception {
        for (Map.Entry<String, Object> scope : DumpConfigs.scopes().entrySet()) {
            Object def = scope.getValue();
            for (Object key : ((Map<?, ?>) def.getClass().getMethod("configKeys").invoke(def)).values()) {
                String text = Objects.toString(DumpConfigs.get(key, "documentation"), "").replaceAll("\\s+", " ");
                System.out.println(scope.getKey() + "\t" + DumpConfigs.get(key, "name") + "\t" + text);
            }
        }
        // Some releases leave a metrics thread behind.
        System.exit(0);
    }

    private Documentation() {
    }
}
