services:
  web:
    image: nginx
    env_file: web.env
