FROM golang:1.22
WORKDIR /app
COPY . .
COPY config.docker.yaml config.yaml
RUN go build -o app
CMD ["./app"]
