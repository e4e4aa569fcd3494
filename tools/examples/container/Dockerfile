# An image with Ordain and Python. Build it in the source tree, after `./dev package`:
#   docker build -t ordain -f tools/examples/container/Dockerfile build/package
FROM debian:12-slim

# Add the runtimes and servers that your tests need.
RUN apt-get update \
    && apt-get install -y --no-install-recommends python3 libdw1 \
    && rm -rf /var/lib/apt/lists/*

ADD ordain-*-linux-*.tar.gz /opt/
# This step fails if no tarball is for the image's processor.
RUN ln -s /opt/ordain-*-linux-"$(uname -m)"/bin/ordain /usr/local/bin/ordain && ordain --version

WORKDIR /project
CMD ["ordain", "--help"]
