# One static program and nothing else:
#
#   docker build --file Containerfile --tag kraftlint .
#   docker run --rm --volume "$PWD:/src:ro" kraftlint
#
# It has no shell and runs as nobody, so the files must be readable by everyone; otherwise add --user "$(id -u):$(id -g)".
# This image uses musl, so the program is static.
FROM docker.io/library/rust:1.100-alpine AS build
# Build scripts and the allocator need the C library.
RUN apk add --no-cache musl-dev
WORKDIR /build
COPY . .
RUN cargo build --profile dist --locked

FROM scratch
COPY --from=build /build/target/dist/kraftlint /kraftlint
USER 65534:65534
WORKDIR /src
ENTRYPOINT ["/kraftlint"]
