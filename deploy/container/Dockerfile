# Build from the top of a checkout or of an unpacked release: docker build -f deploy/container/Dockerfile .
ARG BASE=debian:12-slim

FROM ${BASE} AS build
COPY . /source
WORKDIR /source
# A release already has its dist directory.
RUN if [ ! -d dist ]; then \
      mkdir -p /usr/share/man/man1 \
      && apt-get -q update \
      && apt-get -q -y install --no-install-recommends binutils git maven openjdk-17-jdk-headless \
      && tar -xzf "$(deploy/release | tail -n 1)" --strip-components=1; \
    fi

FROM ${BASE}
RUN mkdir -p /usr/share/man/man1 \
 && apt-get -q update \
 && apt-get -q -y install --no-install-recommends openjdk-17-jre-headless libsystemd0 tini \
      libreoffice-writer libreoffice-calc libreoffice-impress fonts-liberation fonts-noto-core fonts-wqy-microhei \
 && apt-get clean && rm -rf /var/lib/apt/lists/* \
 && echo 'candour:x:10001:10001::/var/lib/candour:/usr/sbin/nologin' >>/etc/passwd \
 && echo 'candour:x:10001:' >>/etc/group \
 && install -d -o 10001 -g 10001 /var/lib/candour
COPY --from=build /source/dist /opt/candour/dist
COPY --from=build /source/licences /opt/candour/licences
COPY --from=build /source/LICENSE /source/THIRD-PARTY-NOTICES.txt /source/bom.json /opt/candour/
COPY --from=build /source/deploy/container/archive-classes /opt/candour/
RUN LANG=C.UTF-8 sh /opt/candour/archive-classes /opt/candour/dist /opt/candour/classes.jsa
# The data directory is below the volume's root, because the service changes its mode.
ENV LANG=C.UTF-8 CANDOUR_HOME=/var/lib/candour/home CANDOUR_ADDRESS=0.0.0.0 CANDOUR_LOG_OUTPUT=stdout
USER 10001:10001
VOLUME /var/lib/candour
EXPOSE 8080
# LibreOffice leaves orphaned processes, which Java would not reap as process 1.
ENTRYPOINT ["tini", "--", "java", "-XX:MaxRAMPercentage=60", "-XX:+UseParallelGC", "-XX:+UseTransparentHugePages", "-XX:MetaspaceSize=512m", "-XX:MaxInlineLevel=9", "-XX:InlineSmallCode=1000", "-XX:FreqInlineSize=100", "-XX:+ExitOnOutOfMemoryError", "-XX:SharedArchiveFile=/opt/candour/classes.jsa", "-jar", "/opt/candour/dist/candour.jar"]
