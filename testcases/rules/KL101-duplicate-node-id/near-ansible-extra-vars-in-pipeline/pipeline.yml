steps:
  - inputs:
      inlineScript: STAGE=prod uv run ansible-playbook site.yml -l kafka$N -e id=$N
