# Values of Camel K's chart. Words in capitals between @ are replaced.
operator:
  image: "@OPERATOR@"
  global: "true"
  securityContext: {runAsUser: 0}
  extraEnv:
  - {name: MAVEN_CMD, value: /opt/maven/bin/mvn}
  - {name: MAVEN_OPTS, value: "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"}
  - {name: KAMEL_INSTALL_DEFAULT_KAMELETS, value: "false"}
platform:
  build:
    baseImage: "@REGISTRY@/local/java:1"
    registry: {address: "@REGISTRY@", organization: kits, insecure: true}
    # a build takes 30 s of CPU time, which on a busy machine is more than the default of five minutes
    timeout: 15m
    maven:
      cliOptions: [-V, --no-transfer-progress, -Dstyle.color=never, -Dquarkus.analytics.disabled=true]
      settings: {configMapKeyRef: {name: maven, key: settings.xml}}
  traits:
    camel: {runtimeProvider: plain-quarkus, runtimeVersion: "@QUARKUS@"}
