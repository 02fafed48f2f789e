import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * The client that uses the drawn clusters. It also formats storage, and serves many clusters, because a new JVM is expensive.
 *
 * <p>Each line of standard input is a request, with tabs between its words: the arguments of {@code kafka-storage}, or an action, the
 * client's property file and the action's arguments. Each request makes one attempt, with new connections. Its answer is a line with the
 * error, which may be empty, and after a tab each message that was acknowledged or read.
 */
public final class Witness {
    private static final int PARTITIONS = 3;
    /** Large enough for a lowered limit to matter. */
    private static final int MESSAGE_BYTES = 100_000;
    private static final int ATTEMPT_MS = 6000;

    private final Properties settings = new Properties();
    private final Set<String> messages = new HashSet<>();

    public static void main(String[] unused) throws Exception {
        PrintStream answers = System.out;
        // Kafka logs to standard output.
        System.setOut(System.err);
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            answers.println(new Witness().answer(line.split("\t")));
        }
        Runtime.getRuntime().halt(0);
    }

    private String answer(String[] words) {
        String error = "";
        try {
            act(words);
        } catch (Exception thrown) {
            Throwable cause = thrown instanceof ExecutionException ? thrown.getCause() : thrown;
            error = cause.getClass().getSimpleName() + ": " + cause.getMessage();
        }
        return error.replaceAll("\\s+", " ") + "\t" + String.join(" ", messages);
    }

    private void act(String[] words) throws Exception {
        if (words[0].equals("format")) {
            if (StorageTool.execute(words, System.err) != 0) {
                throw new IllegalArgumentException("kafka-storage refuses its arguments");
            }
            return;
        }

        settings.putAll(Utils.loadProps(words[1]));
        for (String limit : List.of("default.api.timeout.ms", "delivery.timeout.ms", "max.block.ms")) {
            settings.put(limit, ATTEMPT_MS);
        }
        settings.put("request.timeout.ms", ATTEMPT_MS - 1000);
        settings.put("enable.metrics.push", false);
        switch (words[0]) {
            case "create" -> create();
            case "write" -> write(words[2]);
            case "in-sync" -> requireInSync(List.of(words).subList(2, words.length));
            case "read" -> read(false);
            case "read-in-group" -> read(true);
            default -> throw new IllegalArgumentException(words[0]);
        }
    }

    private String topic() {
        return settings.getProperty("topic", "orders");
    }

    /** Without {@code replicas} in the client's file, the topic gets the cluster's default. */
    private void create() throws Exception {
        var replicas = Optional.ofNullable(settings.getProperty("replicas")).map(Short::valueOf);
        try (Admin admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic(topic(), Optional.of(PARTITIONS), replicas))).all().get();
        } catch (ExecutionException error) {
            if (!(error.getCause() instanceof TopicExistsException)) {
                throw error;
            }
        }
    }

    /** Writes a message to each partition. Those that are acknowledged count even if another one fails. */
    private void write(String round) throws Exception {
        // A new idempotent producer needs the quorum for its id, which one that is already running does not.
        settings.put("enable.idempotence", false);
        settings.put("acks", "all");
        List<Future<?>> sent = new ArrayList<>();
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
            producer.partitionsFor(topic());
            for (int partition = 0; partition < PARTITIONS; partition++) {
                String key = round + "/" + partition;
                sent.add(producer.send(new ProducerRecord<>(topic(), partition, key, new byte[MESSAGE_BYTES]), (place, error) -> {
                    if (error == null) {
                        messages.add(key);
                    }
                }));
            }
        }
        for (Future<?> one : sent) {
            one.get();
        }
    }

    private void requireInSync(List<String> brokers) throws Exception {
        try (Admin admin = Admin.create(settings)) {
            for (var partition : admin.describeTopics(List.of(topic())).allTopicNames().get().get(topic()).partitions()) {
                for (var replica : partition.replicas()) {
                    if (brokers.contains(replica.idString()) && !partition.isr().contains(replica)) {
                        throw new IllegalStateException("broker " + replica.id() + " is not in sync");
                    }
                }
            }
        }
    }

    private void read(boolean inGroup) {
        if (inGroup) {
            // A new group does not wait for the member of an earlier attempt.
            settings.put("group.id", UUID.randomUUID().toString());
            settings.put("auto.offset.reset", "earliest");
            settings.put("enable.auto.commit", false);
        }
        settings.put("allow.auto.create.topics", false);
        settings.put("fetch.max.wait.ms", 50);
        var partitions = IntStream.range(0, PARTITIONS).mapToObj(number -> new TopicPartition(topic(), number)).toList();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer())) {
            if (inGroup) {
                join(consumer);
            } else {
                consumer.assign(partitions);
            }
            consumer.seekToBeginning(partitions);
            var ends = consumer.endOffsets(partitions);
            long deadline = System.currentTimeMillis() + ATTEMPT_MS;
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                if (System.currentTimeMillis() > deadline) {
                    throw new IllegalStateException("the end of the topic was not reached");
                }
                consumer.poll(Duration.ofMillis(200)).forEach(message -> messages.add(message.key()));
            }
            if (inGroup) {
                consumer.commitSync();
            }
        }
    }

    private void join(KafkaConsumer<?, ?> consumer) {
        consumer.subscribe(List.of(topic()));
        long deadline = System.currentTimeMillis() + ATTEMPT_MS;
        while (consumer.assignment().isEmpty()) {
            if (System.currentTimeMillis() > deadline) {
                throw new IllegalStateException("the group got no partitions");
            }
            consumer.poll(Duration.ofMillis(200));
        }
    }
}
