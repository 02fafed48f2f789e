resources: [../base]
namespace: test
