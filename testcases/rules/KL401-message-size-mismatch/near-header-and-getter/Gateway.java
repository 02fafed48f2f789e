class KafkaProducerGateway {
    void describe(Reply reply) {
        reply.setHeader("Max-Request-Size", "9000000");
        reply.note(limits.getMaxRequestSize());
    }
}
