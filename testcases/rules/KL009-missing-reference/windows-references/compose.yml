services:
  elm1:
    extends:
      file: shared\base.yml
      service: base
    env_file: .\shared\elm.env
    volumes:
      - .\notes:/notes
