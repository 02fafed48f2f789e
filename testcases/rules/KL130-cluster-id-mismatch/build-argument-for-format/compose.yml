services:
  oak1:
    build:
      context: .
      args:
        NAME: oak1
        STORE_ID: vvTwxwxrQIyWrI4zVGbz4Q
  oak2:
    build:
      context: .
      args:
        NAME: oak2
        STORE_ID: vvTwxwxrQIyWrI4zVGbz4Q
  oak3:
    build:
      context: .
      args:
        NAME: oak3
        STORE_ID: Zl0n3HkTQ9uYc1bXw5RmDg
