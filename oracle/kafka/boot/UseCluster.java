import java.io.FileInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Uses a cluster as its clients do, and prints what became of it.
 *
 * <p>The first argument is the limit of each step in milliseconds. Each further one is a property file of a client; its name says
 * what the client does: {@code producer.properties} writes a record to the topic {@code orders}, {@code consumer.properties} reads
 * one as a member of a group, {@code admin.properties} lists the topics, and {@code everything.properties} creates the topic and
 * does all of it, and a transaction. {@code history.properties} writes a record, and reads it and those of its earlier runs, whose
 * number is the setting {@code written}. Several clients run at the same time. Standard output has one line for each: its file, a
 * tab, and {@code works} or the error.
 */
public final class UseCluster {
    private static final int PARTITIONS = 3;

    private final Properties settings;
    private final int limit;
    private final String topic;
    /** Which replicas were not in sync in time, or null. */
    private String lagging;

    private UseCluster(Properties settings, int limit) {
        this.settings = settings;
        this.limit = limit;
        // No setting of Kafka.
        topic = settings.getProperty("topic", "orders");
    }

    public static void main(String[] arguments) throws Exception {
        int limit = Integer.parseInt(arguments[0]);
        ExecutorService threads = Executors.newFixedThreadPool(6);
        List<Future<String>> answers = new ArrayList<>();
        for (String file : List.of(arguments).subList(1, arguments.length)) {
            answers.add(threads.submit(() -> use(Path.of(file), limit)));
        }
        for (int i = 0; i < answers.size(); i++) {
            String answer;
            try {
                answer = answers.get(i).get(20L * limit, TimeUnit.MILLISECONDS);
            } catch (TimeoutException slow) {
                answer = "no answer";
            }
            System.out.println(arguments[i + 1] + "\t" + answer.replaceAll("\\s+", " "));
        }
        System.out.flush();
        Runtime.getRuntime().halt(0);
    }

    private static String use(Path file, int limit) {
        Properties settings = new Properties();
        try (InputStream text = new FileInputStream(file.toFile())) {
            settings.load(text);
            UseCluster client = new UseCluster(settings, limit);
            String name = file.getFileName().toString();
            if (name.startsWith("producer")) {
                client.produce();
            } else if (name.startsWith("consumer")) {
                client.consume();
            } else if (name.startsWith("admin")) {
                client.list();
            } else if (name.startsWith("history")) {
                client.history();
            } else {
                client.everything();
            }
            return "works";
        } catch (Throwable error) {
            return describe(error);
        }
    }

    /** The error that a user sees first, and its deepest cause. */
    private static String describe(Throwable error) {
        Throwable shown = error;
        while ((shown instanceof ExecutionException || shown.getClass() == KafkaException.class || shown instanceof Step) && shown.getCause() != null) {
            shown = shown.getCause();
        }
        Throwable cause = shown;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String step = error instanceof Step ? error.getMessage() + ": " : "";
        String text = step + shown.getClass().getSimpleName() + ": " + shown.getMessage();
        return cause == shown ? text : text + " < " + cause.getClass().getSimpleName() + ": " + cause.getMessage();
    }

    /** Says in which step an error happened. */
    private static final class Step extends Exception {
        Step(String name, Throwable cause) {
            super(name, cause);
        }
    }

    private interface Action {
        void run() throws Exception;
    }

    private static void step(String name, Action action) throws Step {
        try {
            action.run();
        } catch (Step known) {
            throw known;
        } catch (Exception error) {
            throw new Step(name, error);
        }
    }

    private void everything() throws Step {
        step("create a topic", this::create);
        step("write", this::produce);
        step("read as a group", this::consume);
        settings.put("transactional.id", "check");
        step("write in a transaction", this::produce);
    }

    /** The name of a step says what is wrong if it fails. Replicas that are out of sync come last, because clients still work. */
    private void history() throws Step {
        int written = Integer.parseInt(settings.getProperty("written"));
        if (written == 0) {
            step("writes failed", this::create);
        } else {
            step("partitions offline", this::awaitReplicas);
        }
        // Writing comes first: without enough replicas, a leader also hides messages that it still has.
        step("writes failed", this::produce);
        step("messages lost", () -> count(written + 1));
        if (lagging != null) {
            throw new Step("replicas out of sync", new IllegalStateException(lagging));
        }
    }

    /** Waits until all replicas are in sync, as an operator does before the next restart. Fails unless each partition has a leader. */
    private void awaitReplicas() throws Exception {
        try (Admin admin = Admin.create(with(Map.of("default.api.timeout.ms", limit, "request.timeout.ms", limit / 2)))) {
            if (!admin.listTopics().names().get().contains(topic)) {
                throw new Step("topics lost", new IllegalStateException("the topic is not there"));
            }
            long end = System.currentTimeMillis() + limit;
            long offline;
            long behind;
            do {
                Thread.sleep(200);
                var partitions = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
                offline = partitions.stream().filter(each -> each.leader() == null || each.leader().isEmpty()).count();
                behind = partitions.stream().filter(each -> each.isr().size() < each.replicas().size()).count();
            } while (offline + behind > 0 && System.currentTimeMillis() < end);
            if (offline > 0) {
                throw new IllegalStateException(offline + " of " + PARTITIONS + " partitions have no leader");
            }
            lagging = behind > 0 ? behind + " of " + PARTITIONS + " partitions are under-replicated" : null;
        }
    }

    /** Reads each partition from its beginning, and fails unless it has this number of records. */
    private void count(int written) throws Exception {
        Properties all = with(Map.of("default.api.timeout.ms", limit, "allow.auto.create.topics", false));
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        try {
            consumer.assign(IntStream.range(0, PARTITIONS).mapToObj(number -> new TopicPartition(topic, number)).toList());
            consumer.seekToBeginning(consumer.assignment());
            int[] seen = new int[PARTITIONS];
            int found = 0;
            for (long end = System.currentTimeMillis() + limit; found < written * PARTITIONS;) {
                if (System.currentTimeMillis() > end) {
                    throw new IllegalStateException(found + " of " + written * PARTITIONS + " messages read");
                }
                for (var read : consumer.poll(Duration.ofMillis(200))) {
                    found += ++seen[read.partition()] <= written ? 1 : 0;
                }
            }
        } finally {
            consumer.close(Duration.ofMillis(200));
        }
    }

    private void create() throws Exception {
        try (Admin admin = Admin.create(with(Map.of("default.api.timeout.ms", limit, "request.timeout.ms", limit / 2)))) {
            admin.createTopics(List.of(new NewTopic(topic, Optional.of(PARTITIONS), Optional.empty()))).all().get();
        } catch (ExecutionException error) {
            if (!(error.getCause() instanceof TopicExistsException)) {
                throw error;
            }
        }
    }

    private void list() throws Exception {
        try (Admin admin = Admin.create(with(Map.of("default.api.timeout.ms", limit, "request.timeout.ms", limit / 2)))) {
            if (!admin.listTopics().names().get().contains(topic)) {
                throw new IllegalStateException("the topic is not there");
            }
        }
    }

    /** Writes a record to each partition, so that each broker that leads one must answer. */
    private void produce() throws Exception {
        Properties all = with(Map.of("max.block.ms", limit));
        if (!all.containsKey("delivery.timeout.ms")) {
            all.put("request.timeout.ms", limit / 2);
            all.put("delivery.timeout.ms", limit);
            all.put("linger.ms", 0);
        }
        boolean transaction = all.containsKey("transactional.id");
        // Not a setting of Kafka. The bytes are zeros, which compress well.
        byte[] value = new byte[Integer.parseInt(settings.getProperty("record.bytes", "100"))];
        KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
        try {
            if (transaction) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            for (int partition = 0; partition < PARTITIONS; partition++) {
                producer.send(new ProducerRecord<>(topic, partition, null, value)).get(2L * limit, TimeUnit.MILLISECONDS);
            }
            if (transaction) {
                producer.commitTransaction();
            }
        } finally {
            producer.close(Duration.ofMillis(200));
        }
    }

    /** Reads at least one record of each partition. */
    private void consume() throws Exception {
        Properties all = with(Map.of("default.api.timeout.ms", limit));
        all.putIfAbsent("group.id", "check-" + System.nanoTime());
        all.putIfAbsent("auto.offset.reset", "earliest");
        KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        try {
            consumer.subscribe(List.of(topic));
            boolean[] seen = new boolean[PARTITIONS];
            int missing = PARTITIONS;
            for (long end = System.currentTimeMillis() + limit; missing > 0;) {
                if (System.currentTimeMillis() > end) {
                    throw new IllegalStateException(consumer.assignment().isEmpty()
                        ? "the group does not start" : "no records from " + missing + " of " + PARTITIONS + " partitions");
                }
                for (var read : consumer.poll(Duration.ofMillis(200))) {
                    missing -= seen[read.partition()] ? 0 : 1;
                    seen[read.partition()] = true;
                }
            }
        } finally {
            consumer.close(Duration.ofMillis(200));
        }
    }

    /** The client's own settings, which take precedence, and others. */
    private Properties with(Map<String, Object> more) {
        Properties all = new Properties();
        all.putAll(more);
        all.putAll(settings);
        return all;
    }
}
