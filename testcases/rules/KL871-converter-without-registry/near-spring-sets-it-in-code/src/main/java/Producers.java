class Producers {
  void add(java.util.Map<String, Object> all, String url) {
    all.put("schema.registry.url", url);
  }
}
