# Proposes updates once a week. Libraries that must move together come in one pull request.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    groups:
      kafka: {patterns: ['org.apache.kafka:*']}
      camel: {patterns: ['org.apache.camel*']}
      kubernetes: {patterns: ['io.kubernetes:*']}
      etcd-transport: {patterns: ['io.etcd:*', 'io.grpc:*', 'io.netty:*', 'io.vertx:*', 'com.google.protobuf:*']}
      others: {patterns: ['*'], update-types: [minor, patch]}
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
