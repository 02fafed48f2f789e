class Shop { Object settings = Map.of("bootstrap.servers", "bus:9092"); }
