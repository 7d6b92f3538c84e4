# Builds the images from a built checkout, on a base image of your choice (docs/development/releasing.md):
#   docker build --target agent -t REGISTRY/qonnect-agent:VERSION .
# Each chart has its own image, so that edge clusters do not pull the libraries of leads and Streams.

# Any image with a shell and Java 25 or later will do.
ARG JAVA_IMAGE=docker.io/library/eclipse-temurin:25.0.3_9-jre-noble
# Any image with restic 0.18.1, busybox and a /tmp will do.
ARG RESTIC_IMAGE=docker.io/restic/restic:0.18.1

# The mover copies volumes. The agent gives each of its Jobs a script and a user.
FROM ${RESTIC_IMAGE} AS mover
ENTRYPOINT []
CMD ["restic", "version"]

FROM ${JAVA_IMAGE} AS java
WORKDIR /opt/qonnect
ENV PATH=/opt/qonnect/bin:$PATH
COPY bin bin

# A class archive fits only the JDK that created it, so the image creates its own.
FROM java AS agent
COPY agent-sidecar/target/lib agent-sidecar/target/lib
COPY agent-sidecar/src/main/jvm agent-sidecar/src/main/jvm
COPY agent-sidecar/target/*.jar agent-sidecar/target/classes.lst agent-sidecar/target/
RUN cd agent-sidecar/target && java -Xshare:dump --enable-native-access=ALL-UNNAMED -XX:+UseG1GC -XX:TieredStopAtLevel=1 -Xmx256m \
    -XX:SharedClassListFile=classes.lst -XX:SharedArchiveFile=classes.jsa -cp "$(ls "$PWD"/*.jar)"
USER 10001
ENTRYPOINT []
CMD ["qonnect-agent"]

FROM java AS control
COPY routes/target/lib routes/target/lib
COPY streams/target/lib streams/target/lib
COPY signals/target/lib signals/target/lib
COPY gateway/target/lib gateway/target/lib
COPY cli/target/lib cli/target/lib
COPY cli/src/main/jvm cli/src/main/jvm
COPY cli/target/*.jar cli/target/
COPY qonnect ./
ENV PATH=/opt/qonnect:$PATH QONNECT_SKIP_BUILD=1
COPY routes/src/main/jvm routes/src/main/jvm
COPY streams/src/main/jvm streams/src/main/jvm
COPY signals/src/main/jvm signals/src/main/jvm
COPY gateway/src/main/jvm gateway/src/main/jvm
COPY gateway/target/*.jar gateway/target/classes.lst gateway/target/
COPY signals/target/*.jar signals/target/classes.lst signals/target/
COPY routes/target/*.jar routes/target/classes.lst routes/target/
COPY streams/target/*.jar streams/target/classes.lst streams/target/
RUN for module in routes streams signals gateway; do cd "/opt/qonnect/$module/target" && java -Xshare:dump --enable-native-access=ALL-UNNAMED -XX:+UseG1GC -XX:TieredStopAtLevel=1 -Xmx256m \
    -XX:SharedClassListFile=classes.lst -XX:SharedArchiveFile=classes.jsa -cp "$(ls "$PWD"/*.jar)" || exit; done
USER 10001
ENTRYPOINT []
CMD ["qonnect-lead"]
