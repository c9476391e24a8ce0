# Builds rejoin from this clone, with Docker or Podman. The commands are in docs/reference.md. Choose a --target:
#   image      the program; this is the default
#   demo       runs the demo, and writes its results to the folder that is mounted at /out
#   portable   writes the portable archive to that folder
ARG BASE=docker.io/library/debian:12-slim

FROM $BASE AS build
WORKDIR /rejoin
# The packages come first, so that a change to the sources does not install them again.
COPY .ci/deps .ci/libraries .ci/
RUN .ci/deps build install deb
COPY . .
RUN make
RUN .ci/deb build

FROM $BASE AS image
COPY --from=build /rejoin/build/rejoin_*.deb /tmp/
RUN apt-get update && apt-get install -y --no-install-recommends /tmp/rejoin_*.deb openssh-client ca-certificates && \
    rm -rf /var/lib/apt/lists/* /tmp/rejoin_*.deb
WORKDIR /drills
ENTRYPOINT ["rejoin"]

FROM build AS portable
RUN make portable
ENTRYPOINT [".ci/container", "portable"]

FROM build AS demo
# The folder is writable so that the demo also runs with --user.
RUN make deps-demo && make dist && rm -r ~/.m2 && chmod 1777 build
ENV PATH=/rejoin/build:$PATH
ENTRYPOINT [".ci/container", "demo"]

# The last stage is the default. The image is defined earlier because Docker without BuildKit builds every stage up to
# its target.
FROM image
