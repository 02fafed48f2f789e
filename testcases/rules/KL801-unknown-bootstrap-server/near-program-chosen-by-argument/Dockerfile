FROM golang:1.25 AS build
ARG PROGRAM
COPY . /src
RUN go build -C /src -o /main ./cmd/${PROGRAM}

FROM scratch
COPY --from=build /main /main
ENTRYPOINT ["/main"]
