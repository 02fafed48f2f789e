class Config { void a(JsonDeserializer<Order> d) { d.addTrustedPackages("*"); } }
