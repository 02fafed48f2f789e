FROM apache/kafka:4.1.0
USER root
RUN apt-get install -y which && (rm -r /var/cache/apt || true)
USER appuser
