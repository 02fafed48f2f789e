class Archive {
  void build(Topologies topologies) { topologies.builder().stream("raw").to("events"); }
}
