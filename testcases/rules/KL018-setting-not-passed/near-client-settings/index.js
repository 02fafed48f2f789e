const k = process.env.KAFKA_COMPRESSION_TYPE, t = process.env.KAFKA_REQUEST_TIMEOUT_MS
