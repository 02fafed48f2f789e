version: "3"
tasks:
  tools:
    cmds:
      - conda install --override-channels jq
