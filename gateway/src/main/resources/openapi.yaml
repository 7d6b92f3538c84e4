openapi: 3.1.0
info:
  title: QONNECT
  version: v1
  description: |
    Reads and changes a federation. Replies show only the namespaces that the user may view, and never the values of
    Secrets. Later versions may add fields and values of enums. Unknown parameters are refused.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
- url: /api/v1
security:
- bearer: []
- {}
tags: [{name: session}, {name: federation}, {name: applications}, {name: clusters}]
paths:
  /session:
    get:
      operationId: getSession
      tags: [session]
      description: "Says who you are, and what you may do. Needs no login."
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/Session"}}}
        default: {$ref: "#/components/responses/Problem"}
  /openapi.yaml:
    get:
      operationId: getOpenApi
      tags: [session]
      description: "Returns this file. Needs no login."
      responses:
        "200":
          description: OK
          content: {application/yaml: {schema: {type: string}}}
        default: {$ref: "#/components/responses/Problem"}
  /stream:
    get:
      operationId: stream
      tags: [federation]
      description: "Streams server-sent events. `beat` (schema Beat) comes at once and every 5 s. `change` (schema Change) names what to fetch again. After `expired`, connect again."
      responses:
        "200":
          description: OK
          content: {text/event-stream: {schema: {type: string}}}
        default: {$ref: "#/components/responses/Problem"}
  /commands:
    post:
      operationId: runCommand
      tags: [session]
      description: "Runs a command of `qonnect` with your rights, and streams one CommandOutput per line. The command ends with the connection, and after an hour."
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/CommandRequest"}}}
      responses:
        "200":
          description: The command has begun. The last line has its exit code; without that line, the outcome is not known.
          content: {application/x-ndjson: {schema: {$ref: "#/components/schemas/CommandOutput"}}}
        default: {$ref: "#/components/responses/Problem"}
  /chart-target:
    get:
      operationId: getChartTarget
      tags: [clusters]
      description: "Returns the version and the kinds of Kubernetes for which `qonnect publish` renders a chart."
      parameters:
      - {name: namespace, in: query, description: "that of the application, in which the user's rights are looked up", schema: {type: string}}
      - {name: tiers, in: query, description: "only clusters of these tiers, separated by commas", schema: {type: string}}
      - {name: clusters, in: query, description: "only these clusters, separated by commas", schema: {type: string}}
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ChartTarget"}}}
        default: {$ref: "#/components/responses/Problem"}
  /overview:
    get:
      operationId: getOverview
      tags: [federation]
      description: "Returns what the first page of the console shows. `since` applies to the moves; its default is 24h."
      parameters:
      - $ref: "#/components/parameters/since"
      - $ref: "#/components/parameters/namespace"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/Overview"}}}
        default: {$ref: "#/components/responses/Problem"}
  /findings:
    get:
      operationId: listFindings
      tags: [federation]
      description: "Lists all warnings and problems of `doctor`, grouped by cause, the worst harm first. etcd is not checked."
      parameters:
      - $ref: "#/components/parameters/namespace"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/FindingGroupPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /incidents:
    get:
      operationId: listIncidents
      tags: [federation]
      description: "Lists the losses of clusters that go on, or ended within the last hour, the most urgent first."
      parameters:
      - $ref: "#/components/parameters/namespace"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/IncidentPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /runbook:
    get:
      operationId: listRunbookEntries
      tags: [federation]
      description: "Lists the entries of the runbook as pieces of text. A finding names its entry by the heading."
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/RunbookPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /events:
    get:
      operationId: listEvents
      tags: [federation]
      description: "Lists events, newest first. The gateway keeps the last 10,000."
      parameters:
      - {name: q, in: query, description: "words that must all occur in the names or the text, in any case", schema: {type: string}}
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/application"
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/severity"
      - $ref: "#/components/parameters/since"
      - $ref: "#/components/parameters/limit"
      - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/EventPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /moves:
    get:
      operationId: listMoves
      tags: [federation]
      description: "Lists moves, newest first."
      parameters:
      - {name: q, in: query, description: "words that must all occur in the names or the text, in any case", schema: {type: string}}
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/application"
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/since"
      - $ref: "#/components/parameters/limit"
      - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/MovePage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /search:
    get:
      operationId: search
      tags: [federation]
      description: "Finds up to 20 applications, clusters and components by a part of their name."
      parameters:
      - $ref: "#/components/parameters/q"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/SearchHitPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /advice:
    get:
      operationId: listAdvice
      tags: [federation]
      description: "Lists advice, the largest first. It is computed in the background; the reply says how old it is and what is not examined yet."
      parameters:
      - $ref: "#/components/parameters/namespace"
      - {name: application, in: query, description: "only the advice for this application, as `namespace/name`", schema: {type: string}}
      - $ref: "#/components/parameters/limit"
      - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/AdvicePage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /savings:
    get:
      operationId: getSavings
      tags: [federation]
      description: "Estimates money, energy and carbon against the first cluster and the best fixed cluster. Without `since`, sums are of 7 days, and rates per month of up to 30; `limit` and `after` apply to the applications."
      parameters:
      - $ref: "#/components/parameters/since"
      - {name: ratesOfMonth, in: query, description: "take the rates per month from up to 30 days, also with `since`", schema: {type: boolean}}
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/limit"
      - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/SavingsReport"}}}
        default: {$ref: "#/components/responses/Problem"}
  /savings.csv:
    get:
      operationId: exportSavings
      tags: [federation]
      description: "Returns the estimates against the first cluster with their period, with a row for each quantity of each application."
      parameters:
      - {name: by, in: query, description: "other rows: `namespace`, or `month` for each calendar month and namespace", schema: {type: string, enum: [application, namespace, month]}}
      - $ref: "#/components/parameters/since"
      - {name: ratesOfMonth, in: query, description: "take the rates per month from up to 30 days, also with `since`", schema: {type: boolean}}
      - $ref: "#/components/parameters/namespace"
      responses:
        "200":
          description: OK
          content: {text/csv: {schema: {type: string}}}
        default: {$ref: "#/components/responses/Problem"}
  /what-if:
    post:
      operationId: whatIf
      tags: [federation]
      description: "Says what would move if something changed. Changes nothing."
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/WhatIfQuestion"}}}
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/WhatIfAnswer"}}}
        default: {$ref: "#/components/responses/Problem"}
  /resume:
    post:
      operationId: resumeFederation
      tags: [federation]
      description: "Ends a mass-failure stop. Needs the right to operate."
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /applications:
    get:
      operationId: listApplications
      tags: [applications]
      description: "Lists applications, by default by namespace and name."
      parameters:
      - $ref: "#/components/parameters/labelSelector"
      - name: sort
        in: query
        description: "the order; a leading `-` reverses it"
        schema: {type: string, default: name, pattern: "^-?(name|health|components|decidedAt)$"}
      - name: health
        in: query
        description: "only these kinds of health"
        explode: false
        schema: {type: array, items: {type: string, enum: [Up, Degraded, Down]}}
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/state"
      - $ref: "#/components/parameters/q"
      - $ref: "#/components/parameters/limit"
      - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ApplicationSummaryPage"}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: publishApplication
      tags: [applications]
      description: "Publishes a new or changed application."
      parameters:
      - $ref: "#/components/parameters/dryRun"
      - $ref: "#/components/parameters/ifMatch"
      - $ref: "#/components/parameters/ifNoneMatch"
      requestBody: {$ref: "#/components/requestBodies/Application"}
      responses:
        "200":
          description: The preview, with `dryRun=true`
          content: {application/json: {schema: {$ref: "#/components/schemas/Preview"}}}
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /components:
    get:
      operationId: listComponents
      tags: [applications]
      description: "Lists components by namespace, application and name."
      parameters:
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/cluster"
      - $ref: "#/components/parameters/state"
      - $ref: "#/components/parameters/q"
      - $ref: "#/components/parameters/limit"
      - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ComponentStatusPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}:
    get:
      operationId: getApplication
      tags: [applications]
      description: "Returns an application with its components, calls and timeline. The `ETag` is its generation."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ApplicationDetail"}}}
        default: {$ref: "#/components/responses/Problem"}
    put:
      operationId: replaceApplication
      tags: [applications]
      description: "Publishes the application that the path names."
      parameters:
      - $ref: "#/components/parameters/keepSecrets"
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/dryRun"
      - $ref: "#/components/parameters/ifMatch"
      - $ref: "#/components/parameters/ifNoneMatch"
      requestBody: {$ref: "#/components/requestBodies/Application"}
      responses:
        "200":
          description: The preview, with `dryRun=true`
          content: {application/json: {schema: {$ref: "#/components/schemas/Preview"}}}
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteApplication
      tags: [applications]
      description: "Deletes an application with its objects and data."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/dryRun"
      - $ref: "#/components/parameters/ifMatch"
      - $ref: "#/components/parameters/orphan"
      responses:
        "200":
          description: The preview, with `dryRun=true`
          content: {application/json: {schema: {$ref: "#/components/schemas/Preview"}}}
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/spec:
    get:
      operationId: getSpec
      tags: [applications]
      description: "Returns a version as a document, with `***` for each value of a Secret."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/generation"
      responses:
        "200":
          description: OK
          content: {application/yaml: {schema: {type: string}}}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/versions:
    get:
      operationId: listVersions
      tags: [applications]
      description: "Lists the last ten versions, newest first."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/VersionPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/diff:
    get:
      operationId: getDiff
      tags: [applications]
      description: "Compares two versions; by default the one before the version in force with that one."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/from"
      - $ref: "#/components/parameters/to"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/VersionDiff"}}}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/explanation:
    get:
      operationId: getExplanation
      tags: [applications]
      description: "Says why each component is where it is, as `explain` does."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/AppExplanation"}}}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/components/{component}:
    get:
      operationId: getComponent
      tags: [applications]
      description: "Returns a component with its objects, pods and addresses in each cluster. Messages, including termination messages, were written by containers and kubelets: treat them as untrusted text."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/component"
      - $ref: "#/components/parameters/cluster"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ComponentDetail"}}}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/components/{component}/ranking:
    get:
      operationId: getRanking
      tags: [applications]
      description: "Scores every cluster for a component, and says why each other one is not chosen."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/component"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/Ranking"}}}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/components/{component}/path:
    get:
      operationId: getPath
      tags: [applications]
      description: "Returns the cost, energy, carbon or a metric of the clusters that may run a component, its path through them, and its next move. The period is 24 hours unless told, 10 minutes to 7 days, and half as long again into the future, up to 12 hours."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/component"
      - $ref: "#/components/parameters/measure"
      - $ref: "#/components/parameters/slot"
      - $ref: "#/components/parameters/since"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ComponentPath"}}}
        default: {$ref: "#/components/responses/Problem"}
  /featured-component:
    get:
      operationId: getFeaturedComponent
      tags: [applications]
      description: "Names the component that has moved for a gain most often in the last 7 days."
      parameters:
      - $ref: "#/components/parameters/namespace"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/FeaturedComponent"}}}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/weights:
    put:
      operationId: setWeights
      tags: [applications]
      description: "Publishes the version in force with other weights. Objectives that are not named weigh 0."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/dryRun"
      - $ref: "#/components/parameters/ifMatch"
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, additionalProperties: {type: number, minimum: 0}, examples: [{energy: 3, cost: 1}]}}}
      responses:
        "200":
          description: The preview, with `dryRun=true`
          content: {application/json: {schema: {$ref: "#/components/schemas/Preview"}}}
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/rollback:
    post:
      operationId: rollBack
      tags: [applications]
      description: "Publishes an earlier version again."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/dryRun"
      - $ref: "#/components/parameters/ifMatch"
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/RollbackRequest"}}}
      responses:
        "200":
          description: The preview, with `dryRun=true`
          content: {application/json: {schema: {$ref: "#/components/schemas/Preview"}}}
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/resume:
    post:
      operationId: resumeApplication
      tags: [applications]
      description: "Tries an application again in the clusters where it failed."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/pause:
    post:
      operationId: pauseApplication
      tags: [applications]
      description: "Pauses an application: changes by hand are not reverted, and only a failover moves it. `pause` in its status says when the order is in effect."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/unpause:
    post:
      operationId: unpauseApplication
      tags: [applications]
      description: "Ends the pause of an application."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/rollout/skip/{cluster}:
    post:
      operationId: skipSite
      tags: [applications]
      description: "Takes a site out of the waves of the present roll-out."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      - $ref: "#/components/parameters/ofCluster"
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /applications/{namespace}/{name}/rollout/promote:
    post:
      operationId: promoteRollout
      tags: [applications]
      description: "Ends the soak of the present wave."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      - $ref: "#/components/parameters/name"
      - {name: full, in: query, description: "give the version to all copies at once", schema: {type: boolean}}
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /sealing:
    get:
      operationId: getSealing
      tags: [federation]
      description: "Returns the public key for which the values of Secrets are sealed. The answer is 404 if the federation has never sealed."
      parameters:
      - $ref: "#/components/parameters/namespace"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/SealingStatus"}}}
        default: {$ref: "#/components/responses/Problem"}
  /held-deletions:
    get:
      operationId: listHeldDeletions
      tags: [applications]
      description: "Lists the applications whose deletion a hub holds, because too many resources were deleted at once."
      parameters:
      - $ref: "#/components/parameters/namespace"
      responses:
        "200":
          description: The held deletions.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/HeldDeletionList"}
        default: {$ref: "#/components/responses/Problem"}
  /namespaces:
    get:
      operationId: listNamespaces
      tags: [applications]
      description: "Lists the namespaces in which you may view an application."
      parameters:
      - $ref: "#/components/parameters/limit"
      - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/NamespaceSummaryPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /namespaces/{namespace}/resume-deletions:
    post:
      operationId: resumeDeletions
      tags: [applications]
      description: "Lets the held deletions of one namespace go on. Needs the right to change its applications."
      parameters:
      - $ref: "#/components/parameters/inNamespace"
      responses:
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /clusters:
    get:
      operationId: listClusters
      tags: [clusters]
      description: "Lists clusters, by default by name."
      parameters:
      - $ref: "#/components/parameters/labelSelector"
      - name: sort
        in: query
        description: "the order; a leading `-` reverses it"
        schema: {type: string, default: name, pattern: "^-?(name|state|tier|components|cpu|cost[.]node|energy[.]price|power[.]node|carbon[.]intensity)$"}
      - $ref: "#/components/parameters/tier"
      - $ref: "#/components/parameters/clusterState"
      - $ref: "#/components/parameters/q"
      - $ref: "#/components/parameters/limit"
      - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ClusterCardPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /join:
    post:
      operationId: join
      tags: [clusters]
      description: "Trades the token of an invitation for an agent's settings. Needs no login. The first request ties the token to its key, and may be repeated. 403: the token is unknown, or its cluster is no member. 409: it was used with another key. 410: it has expired."
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/JoinRequest"}}}
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/JoinReply"}}}
        "202":
          description: No lead has answered yet. Ask again.
          content: {application/json: {schema: {$ref: "#/components/schemas/JoinReply"}}}
        default: {$ref: "#/components/responses/Problem"}
  /tenants:
    get:
      operationId: listTenants
      tags: [applications]
      description: "Lists the limits and the use of the namespaces that you may view, by name. The default tenant itself is listed if you may view all."
      parameters:
      - $ref: "#/components/parameters/namespace"
      - $ref: "#/components/parameters/q"
      - $ref: "#/components/parameters/limit"
      - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/TenantDetailPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /sources:
    get:
      operationId: listSources
      tags: [clusters]
      description: "Lists the sources of readings by name, each with its last result and the clusters that it reaches."
      parameters:
      - $ref: "#/components/parameters/q"
      - $ref: "#/components/parameters/limit"
      - $ref: "#/components/parameters/after"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/SourceStatusPage"}}}
        default: {$ref: "#/components/responses/Problem"}
  /clusters/{cluster}:
    get:
      operationId: getCluster
      tags: [clusters]
      description: "Returns a cluster with all its values."
      parameters:
      - $ref: "#/components/parameters/ofCluster"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ClusterDetail"}}}
        default: {$ref: "#/components/responses/Problem"}
  /clusters/{cluster}/curves:
    get:
      operationId: getCurves
      tags: [clusters]
      description: "Returns the values of the last 7 days, and the coming ones."
      parameters:
      - $ref: "#/components/parameters/ofCluster"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/Curves"}}}
        default: {$ref: "#/components/responses/Problem"}
  /curves:
    get:
      operationId: compareCurves
      tags: [clusters]
      description: "Returns one metric of all clusters, for the same period as the path of a component and in up to 50 values each."
      parameters:
      - $ref: "#/components/parameters/comparedMetric"
      - $ref: "#/components/parameters/since"
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ComparedCurves"}}}
        default: {$ref: "#/components/responses/Problem"}
  /cluster-names:
    get:
      operationId: listClusterNames
      tags: [clusters]
      description: "Returns the names of all member clusters, in order."
      responses:
        "200":
          description: OK
          content: {application/json: {schema: {$ref: "#/components/schemas/ClusterNames"}}}
        default: {$ref: "#/components/responses/Problem"}
  /clusters/{cluster}/cordon:
    post:
      operationId: cordon
      tags: [clusters]
      description: "Places nothing new on a cluster."
      parameters:
      - $ref: "#/components/parameters/ofCluster"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: The preview, with `dryRun=true`
          content: {application/json: {schema: {$ref: "#/components/schemas/WhatIfAnswer"}}}
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /clusters/{cluster}/uncordon:
    post:
      operationId: uncordon
      tags: [clusters]
      description: "Ends a cordon or a drain."
      parameters:
      - $ref: "#/components/parameters/ofCluster"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: The preview, with `dryRun=true`
          content: {application/json: {schema: {$ref: "#/components/schemas/WhatIfAnswer"}}}
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /clusters/{cluster}/revoke:
    post:
      operationId: revoke
      tags: [clusters]
      description: "Stops trusting a cluster: it gets no more commands, its reports are ignored, and its components go elsewhere. Only the command line can undo this."
      parameters:
      - $ref: "#/components/parameters/ofCluster"
      - $ref: "#/components/parameters/dryRun"
      responses:
        "200":
          description: The preview, with `dryRun=true`
          content: {application/json: {schema: {$ref: "#/components/schemas/WhatIfAnswer"}}}
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /clusters/{cluster}/secrets:
    get:
      operationId: listSentSecrets
      tags: [clusters]
      description: "The names of the Secrets that a cluster was ever sent, in the namespaces that you may view."
      parameters:
      - $ref: "#/components/parameters/ofCluster"
      responses:
        "200":
          description: The Secrets, and the time for which the list is complete
          content: {application/json: {schema: {$ref: "#/components/schemas/SentSecretList"}}}
        default: {$ref: "#/components/responses/Problem"}
  /clusters/{cluster}/drain:
    post:
      operationId: drain
      tags: [clusters]
      description: "Moves everything away from a cluster."
      parameters:
      - $ref: "#/components/parameters/ofCluster"
      - $ref: "#/components/parameters/dryRun"
      - $ref: "#/components/parameters/force"
      responses:
        "200":
          description: The preview, with `dryRun=true`
          content: {application/json: {schema: {$ref: "#/components/schemas/WhatIfAnswer"}}}
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
  /clusters/{cluster}/values:
    put:
      operationId: declareValues
      tags: [clusters]
      description: "Changes what is declared of a cluster, with the fields of `qonnect set cluster`. An empty value takes a declaration back."
      parameters:
      - $ref: "#/components/parameters/ofCluster"
      - $ref: "#/components/parameters/dryRun"
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, additionalProperties: {type: string}, examples: [{price: 0.5 EUR/h}]}}}
      responses:
        "200":
          description: The preview, with `dryRun=true`
          content: {application/json: {schema: {$ref: "#/components/schemas/WhatIfAnswer"}}}
        "202": {$ref: "#/components/responses/Accepted"}
        default: {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    bearer: {type: http, scheme: bearer, description: "The token of `up`, of an OpenID provider or of Kubernetes, as the gateway is set up."}
  parameters:
    inNamespace:
      name: namespace
      in: path
      required: true
      description: "the namespace of the application"
      schema: {type: string, pattern: "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"}
    name:
      name: name
      in: path
      required: true
      description: "the name of the application"
      schema: {type: string, pattern: "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"}
    component:
      name: component
      in: path
      required: true
      description: "the name of the component"
      schema: {type: string, pattern: "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"}
    ofCluster:
      name: cluster
      in: path
      required: true
      description: "the name of the cluster"
      schema: {type: string, pattern: "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"}
    namespace:
      name: namespace
      in: query
      description: "only this namespace"
      schema: {type: string}
    application:
      name: application
      in: query
      description: "only this application, as namespace/name"
      schema: {type: string}
    cluster:
      name: cluster
      in: query
      description: "only what concerns this cluster"
      schema: {type: string}
    q:
      name: q
      in: query
      description: "only names that contain this text"
      schema: {type: string}
    state:
      name: state
      in: query
      description: "only these states"
      explode: false
      schema: {type: array, items: {$ref: "#/components/schemas/AppState"}}
    clusterState:
      name: state
      in: query
      description: "only these states"
      explode: false
      schema: {type: array, items: {$ref: "#/components/schemas/ClusterState"}}
    tier:
      name: tier
      in: query
      description: "only these tiers"
      explode: false
      schema: {type: array, items: {$ref: "#/components/schemas/Tier"}}
    severity:
      name: severity
      in: query
      description: "only these severities"
      explode: false
      schema: {type: array, items: {$ref: "#/components/schemas/Severity"}}
    slot:
      name: slot
      in: query
      description: "the numbered slot of a spread component; absent = the first"
      schema: {type: integer, minimum: 1, maximum: 8}
    measure:
      name: measure
      in: query
      description: "`cost`, `energy` or `carbon` of the component, or the id of a metric; absent = what the application weighs most"
      schema: {type: string, examples: [cost, carbon, energy.price]}
    comparedMetric:
      name: measure
      in: query
      description: "the id of a metric"
      schema: {type: string, default: carbon.intensity, examples: [energy.price]}
    since:
      name: since
      in: query
      description: "a span or a time; records are kept for up to 35 days"
      schema: {type: string, examples: [24h, "2026-05-04T10:00:00Z"]}
    limit:
      name: limit
      in: query
      description: "the size of a page"
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
    after:
      name: after
      in: query
      description: "`next` of the page before"
      schema: {type: string}
    generation:
      name: generation
      in: query
      description: "by default the one in force"
      schema: {type: integer, minimum: 0}
    from:
      name: from
      in: query
      description: "a generation"
      schema: {type: integer, minimum: 0}
    to:
      name: to
      in: query
      description: "a generation"
      schema: {type: integer, minimum: 0}
    dryRun:
      name: dryRun
      in: query
      description: "change nothing and answer with the preview, which needs only the right to view unless the body has Secrets"
      schema: {type: boolean, default: false}
    labelSelector:
      name: labelSelector
      in: query
      description: "only what has these labels, in the grammar of Kubernetes"
      schema: {type: string, examples: ["team=retail,stage in (live,test)"]}
    keepSecrets:
      name: keepSecrets
      in: query
      description: "a value `***` of a Secret keeps the value in force of the same component, Secret and key"
      schema: {type: boolean, default: false}
    orphan:
      name: orphan
      in: query
      description: "leave the objects running"
      schema: {type: boolean, default: false}
    force:
      name: force
      in: query
      description: "end running Jobs instead of waiting for them"
      schema: {type: boolean, default: false}
    ifMatch:
      name: If-Match
      in: header
      description: "the generation that the change replaces, or `*` if the application must exist"
      schema: {type: string, examples: ['"12"']}
    ifNoneMatch:
      name: If-None-Match
      in: header
      description: "the application must not exist"
      schema: {const: "*"}
  requestBodies:
    Application:
      description: An Application of up to 1 MiB, as `kb-topics/schemas/application.schema.json` describes it.
      required: true
      content:
        application/yaml: {schema: {type: object}}
        application/json: {schema: {type: object}}
  responses:
    Accepted:
      description: Kafka has the change.
      content: {application/json: {schema: {$ref: "#/components/schemas/Receipt"}}}
    Problem:
      description: |
        400: a wrong parameter. 401: no valid login. 403: no right. 404: no such thing. 409: not possible in the present
        state. 412: another version is in force. 413: over 1 MiB. 422: invalid input, with every finding. 429: over a
        limit. 503: nothing was done; try again. 504: the change may have been made; sending it again is safe.
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/ProblemDetails"}}}
  schemas:
    AddedCluster:
      description: "A new, empty cluster with the nodes, values, labels and distances of an existing one."
      type: object
      required: [name, like]
      properties:
        name: {type: string}
        like: {type: string}
    Algorithm:
      description: The method that turns weighted objectives into a ranking.
      enum: [Borda, WeightedSum, TOPSIS, Proportional, UNKNOWN]
    Advice:
      description: "One piece of advice, for the applications that the request selects."
      type: object
      required: [kind, title, detail, size, components, applications, change, commands, preview, examinedAt]
      properties:
        kind: {type: string, description: "`ClusterLoss`, `Uncordon`, `Tier`, `Affinity`, `Constraint` or `IdleWeight`"}
        title: {type: string}
        detail: {type: string}
        size: {type: number, description: "the share, from 0 to 1, of the money, energy, carbon or components that is at stake"}
        components: {type: integer, description: "how many would move or be down, or have the weight"}
        applications: {type: array, items: {type: string}, description: the first 20}
        cluster: {type: string, description: the cluster that is lost or uncordoned}
        saving: {$ref: "#/components/schemas/AdviceSaving"}
        change: {type: string, description: what to do}
        commands: {type: array, items: {type: string}, description: the first 20 commands that do it}
        question: {$ref: "#/components/schemas/WhatIfQuestion", description: "gives the preview anew; absent = there is nothing to ask"}
        preview: {$ref: "#/components/schemas/WhatIfAnswer", description: with at most 20 components in each list}
        examinedAt: {type: string, format: date-time}
    AdvicePage:
      type: object
      required: [items, total, examined, notExamined, remarks]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Advice"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
        examined: {type: integer, description: the number of questions that have been answered}
        oldest: {type: string, format: date-time, description: when the oldest answer was computed}
        notExamined: {type: array, items: {$ref: "#/components/schemas/AdviceNotExamined"}}
        remarks: {type: array, items: {type: string}, description: "what was not examined, and why"}
    AdviceNotExamined:
      description: The questions of one kind that have no answer yet.
      type: object
      required: [kind, count, subjects]
      properties:
        kind: {type: string}
        count: {type: integer}
        subjects: {type: array, items: {type: string}, description: "the first 20 clusters, applications or objectives"}
    AdviceSaving:
      description: What a change would save in a month, at the values of the last days.
      type: object
      required: [unit, share, perMonth, days]
      properties:
        days: {type: integer, description: "the days of history that the amounts rest on; 0 = only the present values"}
        tradeOff: {type: string, description: "the unit of the money or carbon of which the change adds more than a trifle; absent = there is none"}
        unit: {type: string, description: "of the quantity for which the change is advised: a currency, `Wh` or `g`"}
        share: {type: number, description: the part of that quantity that the changed applications would save}
        perMonth: {$ref: "#/components/schemas/Consumption", description: a loss is negative}
    AppExplanation:
      description: "Explains where the components of an application run: the sentences of the decision, and the newest scores with their parts."
      type: object
      required: [application, generation, components]
      properties:
        application: {type: string, description: "`ns/name`"}
        generation: {type: integer, description: "the generation that was scored; -1 = there are no scores yet"}
        components: {type: array, items: {$ref: "#/components/schemas/ComponentExplanation"}, description: the explanation of each component}
        converted: {$ref: "#/components/schemas/Conversion", description: "how the application spec was converted from another format; absent = it was not converted"}
        ignored: {type: array, items: {type: string}, description: "the weights, limits and cluster names that have no effect now, a sentence each; absent = none"}
    AppState:
      description: The state of an application or a component.
      enum: [Serving, Accepted, Scheduled, Placing, Moving, Stalled, FailingOver, Pending, Partial, NotAvailable, Disconnected, Retiring, Deleting, Deleted]
    Activity:
      description: "What is being done with a component, whatever its health. `Held`: it serves in a cluster that it should leave. `Waiting`: no cluster can take it."
      enum: [Moving, Starting, RollingOut, Held, Waiting, Scheduled, CleaningUp, None]
    AppStatus:
      description: The status of an application.
      type: object
      required: [application, generation, state, components, serving, clusters, weights, health, activity]
      properties:
        refused: {$ref: "#/components/schemas/RefusedVersion"}
        application: {type: string, description: "`ns/name`"}
        generation: {type: integer, description: generation of the newest accepted application spec}
        state: {$ref: "#/components/schemas/AppState", description: the summary}
        health: {$ref: "#/components/schemas/Health"}
        activity: {$ref: "#/components/schemas/Activity"}
        components: {type: integer, description: number of components in the application spec}
        serving: {type: integer, description: number of components that serve or have finished their work; those that are NotAvailable do not count}
        clusters: {type: object, additionalProperties: {type: string}, description: the cluster that is to serve each component}
        weights: {type: object, additionalProperties: {type: number}, description: weights of the objectives}
        algorithm: {type: string, description: the ranking method; absent when deleted}
        decidedAt: {type: string, format: date-time, description: "time of the last decision, by the lead's clock; absent = never"}
        stamp: {type: string, description: "`epoch.seq` of the last decision; absent = none"}
        troubles: {type: array, items: {type: string}, description: "present problems of its components and calls; empty = none are known"}
        undoneWork: {type: array, items: {$ref: "#/components/schemas/UndoneWork"}, description: "work that its components fail to do, whatever their states are; absent = none is known"}
        labels: {type: object, additionalProperties: {type: string}, description: "its `metadata.labels`; absent = none"}
        risks: {type: array, items: {$ref: "#/components/schemas/PlacementRisk"}, description: "data or protection that its components lack, or would lose in a failover; absent = none are known"}
        pause: {$ref: "#/components/schemas/Pause", description: "absent = it is not paused"}
        spread: {type: object, additionalProperties: {$ref: "#/components/schemas/SpreadStatus"}, description: "the summary of each spread component, by its name; absent = it has none"}
        rollout: {$ref: "#/components/schemas/RolloutStatus", description: "absent = it has no spread component"}
    ApplicationDetail:
      description: An application with all that its page shows.
      type: object
      required: [status, components, calls, timeline]
      properties:
        status: {$ref: "#/components/schemas/AppStatus"}
        author: {type: string, description: "who published the version in force; absent = not said"}
        publishedAt: {type: string, format: date-time, description: "absent = not known"}
        owner: {type: string, description: "the hub whose Application resource owns it, so that the API refuses changes; absent = none"}
        resumable: {type: boolean, description: "whether a roll-out has stopped or a component has failed in a cluster, so that `resume` has something to try again"}
        components: {type: array, items: {$ref: "#/components/schemas/ComponentStatus"}}
        calls: {type: array, items: {$ref: "#/components/schemas/ComponentCall"}}
        timeline: {type: array, items: {$ref: "#/components/schemas/Lane"}}
    ApplicationSummary:
      description: An application in a list.
      type: object
      required: [application, generation, state, components, serving, clusters, weights, health, activity]
      properties:
        application: {type: string, description: "`ns/name`"}
        generation: {type: integer, description: generation of the newest accepted application spec}
        state: {$ref: "#/components/schemas/AppState", description: the summary}
        health: {$ref: "#/components/schemas/Health"}
        activity: {$ref: "#/components/schemas/Activity"}
        components: {type: integer, description: number of components in the application spec}
        serving: {type: integer, description: number of components that serve or have finished their work; those that are NotAvailable do not count}
        clusters: {type: object, additionalProperties: {type: string}, description: the cluster that is to serve each component}
        weights: {type: object, additionalProperties: {type: number}, description: weights of the objectives}
        algorithm: {type: string, description: the ranking method; absent when deleted}
        decidedAt: {type: string, format: date-time, description: "time of the last decision, by the lead's clock; absent = never"}
        stamp: {type: string, description: "`epoch.seq` of the last decision; absent = none"}
        troubles: {type: array, items: {type: string}, description: "present problems of its components and calls; empty = none are known"}
        undoneWork: {type: array, items: {$ref: "#/components/schemas/UndoneWork"}, description: "work that its components fail to do, whatever their states are; absent = none is known"}
        risks: {type: array, items: {$ref: "#/components/schemas/PlacementRisk"}, description: "data or protection that its components lack, or would lose in a failover; absent = none are known"}
        pause: {$ref: "#/components/schemas/Pause", description: "absent = it is not paused"}
        spread: {type: object, additionalProperties: {$ref: "#/components/schemas/SpreadStatus"}, description: "the summary of each spread component, by its name; absent = it has none"}
        rollout: {$ref: "#/components/schemas/RolloutStatus", description: "absent = it has no spread component"}
        labels: {type: object, additionalProperties: {type: string}, description: "its `metadata.labels`; absent = none"}
        author: {type: string, description: "who published the version in force; absent = not said"}
    NamespaceSummary:
      description: A namespace with the number of its applications.
      type: object
      required: [namespace, applications]
      properties:
        namespace: {type: string}
        applications: {type: integer}
    NamespaceSummaryPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/NamespaceSummary"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
    ApplicationSummaryPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/ApplicationSummary"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
    Beat:
      description: The sign of life of a stream.
      type: object
      required: [at, current]
      properties:
        at: {type: string, format: date-time}
        current: {type: boolean, description: "false = the gateway does not hear from Kafka, and what it shows may be outdated"}
        currentAt: {type: string, format: date-time, description: "the last time at which the gateway was known to have all records; absent = never"}
    BestFixed:
      description: "The comparison with the best fixed cluster in hindsight. Money, energy and carbon each have their own."
      type: object
      required: [saved, clusters, atLeast]
      properties:
        saved: {$ref: "#/components/schemas/Consumption", description: a loss is negative}
        clusters: {type: object, additionalProperties: {type: array, items: {type: string}}, description: "for `money`, `energy` and `carbon`, the best clusters"}
        atLeast: {type: array, items: {type: string}, description: the quantities whose saving is a lower bound}
    BlockedComponent:
      type: object
      required: [application, component, cluster, why]
      properties:
        application: {type: string}
        component: {type: string}
        cluster: {type: string}
        why: {type: string}
    CallState:
      description: "Whether calls arrive. `Obstructed` ones do not reach the chosen cluster, and are not known to fail."
      enum: [Working, Obstructed, Failing]
    Candidate:
      description: A feasible cluster for a component.
      type: object
      required: [cluster, total, tierRank, terms]
      properties:
        cluster: {type: string, description: name of the cluster}
        total: {type: number, description: "0 (worst) to 1 (best)"}
        tierRank: {type: integer, description: "position of its tier in the component's ordered tiers, from 0; 0 when any tier will do"}
        terms: {type: array, items: {$ref: "#/components/schemas/Term"}, description: "the parts of the score, for the best, the present and the nearest clusters; empty for the rest, to save space"}
        broken: {type: integer, description: how many of the Preferred limits it does not keep}
    Capacity:
      description: "Capacity of the ready, schedulable nodes of a cluster: totals, and the free amounts on a single node."
      type: object
      required: [nodes, allocatable, requested, largestNodeFree]
      properties:
        nodes: {type: integer, description: "number of ready, schedulable nodes"}
        allocatable: {$ref: "#/components/schemas/Resources", description: sum over those nodes}
        requested: {$ref: "#/components/schemas/Resources", description: sum of what all pods on them request}
        largestNodeFree: {$ref: "#/components/schemas/Resources", description: "maximum free amount on one node, for each resource; they may be on different nodes. If no node has all of them, a pod that seems to fit stays pending, and the copy moves at its progress deadline"}
        growth: {$ref: "#/components/schemas/Growth", description: "capacity that the autoscaler may still add; absent = the cluster is not declared elastic"}
        lowPriorityPods: {type: boolean, description: whether some pods may give way to a pod that names no priority class}
    Change:
      description: Names what has changed.
      type: object
      required: [applications, clusters, all]
      properties:
        applications: {type: array, items: {type: string}}
        clusters: {type: array, items: {type: string}}
        all: {type: boolean, description: whether more has changed than the lists name}
    ClusterCard:
      description: A cluster at a glance.
      type: object
      required: [cluster, tier, state, components, reserved, values]
      properties:
        cluster: {type: string}
        tier: {$ref: "#/components/schemas/Tier"}
        region: {type: string, description: "absent = not known"}
        state: {$ref: "#/components/schemas/ClusterState"}
        reason: {type: string, description: why it is not Ready; absent when it is}
        components: {type: integer, description: the number of copies in it that the user may view}
        reserved: {$ref: "#/components/schemas/ReservedShare"}
        values: {type: object, additionalProperties: {$ref: "#/components/schemas/ShownValue"}, description: "the known ones of price, power and carbon, by metric"}
        label: {type: string, description: "the word to show: `Lost`, `Silent`, or else the state"}
        silentSince: {type: string, format: date-time, description: "when a cluster that is not responding last showed that it works; absent = it responds"}
        applications: {type: integer, description: "only in the overview: the number of applications with a copy in it"}
        down: {type: integer, description: "only in the overview: the number of components in it that have stopped serving"}
        degraded: {type: integer, description: "only in the overview: the number of other components in it whose health needs attention"}
        guests: {type: array, items: {$ref: "#/components/schemas/Guest"}, description: "only in the overview: the first few applications, those that suffer and then the largest"}
    Guest:
      description: What one application has in a cluster.
      type: object
      required: [application, components, names]
      properties:
        application: {type: string}
        components: {type: integer}
        names: {type: array, items: {type: string}, description: "the names of these components; empty = they are too many to name"}
        down: {type: integer, description: "absent = 0"}
        degraded: {type: integer, description: "absent = 0"}
    ClusterCardPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/ClusterCard"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
    Tenant:
      description: The limits of a namespace.
      type: object
      required: [namespace, generation, deleted, clusters, hosts, kinds, quota]
      properties:
        namespace: {type: string, description: "the namespace, or `default.tenant`"}
        generation: {type: integer}
        deleted: {type: boolean, description: always false}
        clusters: {type: array, items: {type: string}, description: "empty = all"}
        hosts: {type: array, items: {type: string}, description: "empty = none"}
        kinds: {type: array, items: {type: string}, description: further custom kinds}
        quota: {$ref: "#/components/schemas/Quota"}
        allow: {type: object, additionalProperties: {type: array, items: {type: string}}, description: "further names that it may use, by list"}
        owner: {type: string, description: the hub that has the tenant as a resource}
        restricted: {type: boolean, description: "true = its pods must meet the Pod Security Standard restricted"}
        inherited: {type: boolean, description: "true = these are the limits of the default tenant"}
    Quota:
      description: The limits on the sum of a tenant's applications. An absent amount has no limit.
      type: object
      properties:
        components: {type: integer}
        cpuMillis: {type: integer}
        memoryBytes: {type: integer}
        storageBytes: {type: integer}
        enforced: {type: boolean, description: "true = the clusters enforce the quota where pods start"}
        rolloutPercent: {type: integer, description: "the room for roll-outs; absent = the default"}
    QuotaUsage:
      description: The most that the applications of a namespace can ask for.
      type: object
      required: [components, cpuMillis, memoryBytes, storageBytes]
      properties:
        components: {type: integer}
        cpuMillis: {type: integer}
        memoryBytes: {type: integer}
        storageBytes: {type: integer}
    KeptUse:
      description: Something that a running application has although its tenant does not allow it.
      type: object
      required: [application, found]
      properties:
        application: {type: string}
        found: {type: string, description: the object and what it uses}
    TenantDetail:
      description: A namespace with its limits and its use.
      type: object
      required: [tenant, used, applications, kept, keptTotal]
      properties:
        tenant: {$ref: "#/components/schemas/Tenant"}
        used: {$ref: "#/components/schemas/QuotaUsage"}
        applications: {type: integer}
        kept: {type: array, items: {$ref: "#/components/schemas/KeptUse"}, description: the first 20}
        keptTotal: {type: integer}
    TenantDetailPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/TenantDetail"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
    SourceStatus:
      description: A source of readings with its last result and what it reaches.
      type: object
      required: [source, state, metrics, clusters, components, unmatched]
      properties:
        source: {type: string}
        state: {type: string, enum: [Working, Unmatched, Silent, Failing]}
        metrics: {type: array, items: {type: string}}
        clusters: {type: array, items: {type: string}, description: the clusters that its readings are about}
        components: {type: array, items: {type: string}, description: the components that its readings are about}
        unmatched: {type: array, items: {type: string}, description: "what its readings name, if that is no cluster or component; empty when it reaches any"}
        lastAt: {type: string, format: date-time, description: when its last reading arrived}
        lastValue: {type: string, description: "its newest value, with metric and unit"}
        problem: {type: string, description: why a value is missing; absent when none is}
        ignored: {type: array, items: {type: string}, description: "where declared values hide its readings, a sentence each; absent = none"}
    SourceStatusPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/SourceStatus"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
    ClusterDetail:
      description: "A cluster with all its values, their sources and their ages."
      type: object
      required: [status, card]
      properties:
        status: {$ref: "#/components/schemas/ClusterStatus"}
        card: {$ref: "#/components/schemas/ClusterCard"}
    ClusterState:
      description: The state of a cluster.
      enum: [Ready, Cordoned, Draining, NotReady, Silent, Unregistered, Revoked]
    SentSecretList:
      description: The Secrets that one cluster was ever sent, by name.
      type: object
      required: [cluster, secrets, fromStart, completeness]
      properties:
        cluster: {type: string}
        secrets:
          type: array
          items: {$ref: "#/components/schemas/SentSecret"}
        since: {type: string, format: date-time, description: "the time from which the list is complete; absent = no lead has decided anything"}
        fromStart: {type: boolean, description: "whether that time is the first decision in this Kafka"}
        completeness: {type: string, description: "the same as a sentence"}
    SentSecret:
      description: A Secret that a cluster was sent.
      type: object
      required: [application, object, current]
      properties:
        application: {type: string, description: "namespace/name"}
        object: {type: string, description: "such as `Secret/db`, or a custom resource that has a Secret as a template"}
        current: {type: boolean, description: "whether the application's newest version still has the object"}
    ClusterStatus:
      description: The status of a cluster.
      type: object
      required: [cluster, tier, state, copies, capacity, facts, labels]
      properties:
        cluster: {type: string, description: name of the cluster}
        tier: {$ref: "#/components/schemas/Tier", description: "cloud, fog or edge"}
        state: {$ref: "#/components/schemas/ClusterState", description: the summary}
        reason: {type: string, description: why it is not Ready; absent when it is}
        region: {type: string, description: "absent = not known"}
        gatewayAddress: {type: string, description: "absent = none"}
        copies: {type: integer, description: number of copies that it must run}
        capacity: {$ref: "#/components/schemas/Capacity", description: capacity of its nodes}
        facts: {type: object, additionalProperties: {$ref: "#/components/schemas/Fact"}, description: values by metric}
        labels: {type: object, additionalProperties: {type: string}, description: "labels for `clusterAffinity`"}
        lastReport: {type: string, format: date-time, description: "time of the agent's last report; absent = never"}
        pools: {type: array, items: {$ref: "#/components/schemas/NodePool"}, description: "the kinds of nodes; absent = all nodes are alike"}
        label: {type: string, description: "the word to show: `Lost`, `Silent`, or else the state"}
        silentSince: {type: string, format: date-time, description: "when a cluster that is not responding last showed that it works; absent = it responds"}
        ignored: {type: array, items: {type: string}, description: "the readings that declared values hide, a sentence each; absent = none"}
    ComponentCall:
      description: The calls of a component to a Service.
      type: object
      required: [from, to, service, fromCluster, state, detail]
      properties:
        from: {type: string}
        to: {type: string, description: "the component that answers, or else the name that is called"}
        service: {type: string}
        fromCluster: {type: string}
        fromClusters: {type: array, items: {type: string}, description: "the sites whose calls fare alike; `fromCluster` and `toCluster` are those of the first. Absent = one copy calls"}
        toCluster: {type: string, description: "absent = no copy answers, or the user may not view the Service"}
        state: {$ref: "#/components/schemas/CallState"}
        detail: {type: string, description: "the network path that the calls take, or what blocks them"}
    ComponentDetail:
      description: A component with all that its page shows.
      type: object
      required: [status, copies]
      properties:
        status: {$ref: "#/components/schemas/ComponentStatus"}
        copies: {type: array, items: {$ref: "#/components/schemas/CopyContents"}, description: "the serving copy first; of sites, the 10 that need attention most"}
    CopyContents:
      description: "What a component consists of in one cluster, as that cluster's agent last reported it."
      type: object
      required: [application, component, cluster, state, knowledge, addresses, objects, pods, notes]
      properties:
        application: {type: string, description: "`ns/name`"}
        component: {type: string}
        cluster: {type: string}
        state: {$ref: "#/components/schemas/CopyState"}
        knowledge: {enum: [Current, Outdated, NoReport, OldAgent], description: "`Outdated` = the cluster is not responding or is lost; `OldAgent` = its agent reports neither objects nor pods"}
        lastHeard: {type: string, format: date-time, description: "when the cluster last showed that it works; absent = it responds"}
        addresses: {type: array, items: {$ref: "#/components/schemas/PublicAddress"}}
        objects: {type: array, items: {$ref: "#/components/schemas/ObjectReport"}, description: "at most 20, troubled ones first"}
        pods: {type: array, items: {$ref: "#/components/schemas/PodStatus"}, description: "at most 10, troubled ones first"}
        notes: {type: array, items: {type: string}, description: "sentences on what the lists lack, and why"}
    PublicAddress:
      description: "The addresses of a load balancer, an Ingress or a Gateway."
      type: object
      required: [object, hosts]
      properties:
        object: {type: string, description: "such as `Service/web`"}
        hosts: {type: array, items: {type: string}, description: "IP addresses and host names; empty = none yet"}
    ObjectReport:
      description: One Kubernetes object of a copy.
      type: object
      required: [kind, name, state]
      properties:
        kind: {type: string}
        name: {type: string}
        state: {enum: [Failed, Missing, Terminating, Progressing, Suspended, Unknown, Ready, Complete, Applied], description: "`Applied` = it exists, and its kind has no health of its own"}
        message: {type: string, description: what its own status says is wrong}
    PodStatus:
      description: A pod of a component.
      type: object
      required: [application, component, cluster, name, state, ready, restarts, condition]
      properties:
        application: {type: string, description: "`ns/name`"}
        component: {type: string}
        cluster: {type: string}
        name: {type: string}
        state: {type: string, description: "the word that `kubectl get pods` shows"}
        ready: {type: string, description: "ready containers, such as `1/2`"}
        restarts: {type: integer}
        node: {type: string, description: "absent = it is not scheduled"}
        created: {type: string, format: date-time}
        condition: {enum: [Ready, NotReady, Troubled, Completed, Outdated], description: "what the state means; `NotReady` = it starts or stops, and no fault is known"}
        message: {type: string, description: "why it waits, or how its container ended"}
        exit: {$ref: "#/components/schemas/ContainerExit"}
        logs: {type: string, description: "the `kubectl logs` line, quoted for a shell; absent = there is no log yet"}
    ContainerExit:
      description: How a container ended when it last failed.
      type: object
      required: [code, reason]
      properties:
        code: {type: integer}
        reason: {type: string, description: "such as `Error` or `OOMKilled`"}
        at: {type: string, format: date-time}
        previous: {type: boolean, description: "whether its log needs `--previous`"}
        lastWords: {type: string, description: "the end of its termination message, without the values of the component's Secrets"}
    ComponentExplanation:
      description: Explains where one component runs.
      type: object
      required: [component, cluster, why]
      properties:
        component: {type: string, description: name of the component}
        cluster: {type: string, description: "the cluster of the last placement; empty = none"}
        why: {type: array, items: {type: string}, description: "the reasons, the most important first"}
        scores: {$ref: "#/components/schemas/ComponentScores", description: "the newest scores with their parts; absent = there are none"}
        now: {type: array, items: {type: string}, description: "present problems, from the reports of the clusters; empty = none are known"}
        slots: {type: array, items: {$ref: "#/components/schemas/SlotExplanation"}, description: "the numbered slots of a spread component, whose `why` has only what holds for them all"}
        sites: {type: integer, description: "the number of sites of a component with `clusters: All`. Its `scores` have no candidates, and count the clusters without a copy by reason"}
    SlotExplanation:
      description: Explains one numbered slot of a spread component.
      type: object
      required: [slot, why]
      properties:
        slot: {type: string, description: "its number, from 1"}
        cluster: {type: string, description: "the cluster that was chosen for it; absent = none"}
        why: {type: array, items: {type: string}, description: "why it has that cluster, or why it waits"}
    ComponentScores:
      description: The scores of all clusters for one component.
      type: object
      required: [component, candidates, feasible, reasons, rejections]
      properties:
        component: {type: string, description: name of the component}
        candidates: {type: array, items: {$ref: "#/components/schemas/Candidate"}, description: "feasible clusters, best first in the total order (tierRank and broken ascending, total descending, then the better values, then the name); at most 32, and more for a spread component"}
        feasible: {type: integer, description: "how many clusters are feasible, listed or not"}
        reasons: {type: object, additionalProperties: {type: integer}, description: "number of rejected clusters by `Rejection#code()`"}
        rejections: {type: array, items: {$ref: "#/components/schemas/Rejection"}, description: "the rejected ones worth naming: each cluster it is on now, then the nearest; at most 8"}
        offers: {$ref: "#/components/schemas/Offers", description: "the only moves for a better score that may be made; absent = the lead judges them by the scores"}
        slotOffers: {type: array, items: {$ref: "#/components/schemas/Offers"}, description: "for a spread component, the offers from the cluster of each numbered slot that is not moving"}
        forecast: {type: object, additionalProperties: true, description: "for Jobs with a deadline, the expected values from which the lead chooses the start"}
    ComponentStatus:
      description: The status of a component.
      type: object
      required: [application, component, state, generation, copies, health, activity]
      properties:
        application: {type: string, description: "`ns/name`"}
        component: {type: string, description: name of the component}
        state: {$ref: "#/components/schemas/AppState", description: the summary}
        health: {$ref: "#/components/schemas/Health"}
        activity: {$ref: "#/components/schemas/Activity"}
        cluster: {type: string, description: "the cluster where it serves; absent = none"}
        generation: {type: integer, description: generation of the newest application spec}
        copies: {type: array, items: {$ref: "#/components/schemas/CopyStatus"}, description: "its copies, ordered by cluster"}
        pending: {type: string, description: why no cluster can take it; absent when one can}
        why: {type: string, description: "why its cluster was chosen; absent = it has none"}
        clusters: {type: array, items: {type: string}, description: "the clusters in which a spread component serves, of which `cluster` is the first. A list of components names at most 10"}
        spread: {$ref: "#/components/schemas/SpreadStatus", description: "absent = it is not spread"}
        slots: {type: array, items: {$ref: "#/components/schemas/SlotStatus"}, description: "the slots of a spread component, those that need attention first. A list of components has the first 10, and only their `copies`"}
        data: {$ref: "#/components/schemas/ComponentDataStatus", description: "absent = its data does not move with it"}
    ComponentDataStatus:
      description: "The data of a component with `data`: where it is, what a move costs, and how far a move has come."
      type: object
      required: [home, predictedPauseSeconds, summary]
      properties:
        home: {type: string, description: the cluster that has the current data}
        bytes: {type: integer, description: "the size of the data; absent = not measured yet"}
        predictedPauseSeconds: {type: integer, description: "the pause of the move that is under way, or else of one that would begin now"}
        maxPauseSeconds: {type: integer, description: the longest pause that the component allows}
        move: {$ref: "#/components/schemas/DataMove", description: "absent = none is under way"}
        queued: {type: boolean, description: "whether a move waits until the home has sent the data of another component; absent = false"}
        obstacle: {type: string, description: "why a move would fail, which may also be why the size is not measured; absent = the agent knows no reason"}
        failure: {type: string, description: "why the last move has failed, where the data is, and what happens next; absent once a further move has begun, or none is needed any more"}
        snapshotFailure: {type: string, description: why expired snapshots could not be deleted}
        oldClaims: {type: array, items: {$ref: "#/components/schemas/OldClaims"}}
        lastMove: {$ref: "#/components/schemas/CompletedDataMove", description: "absent = the data has not moved"}
        summary: {type: string, description: "the move, or else the home and the cost of a move, as a clause that follows the component's name"}
    DataMove:
      description: A move with data that is under way.
      type: object
      required: [source, destination, step, round, startedAt]
      properties:
        source: {type: string}
        destination: {type: string}
        step: {enum: [Seed, Prefill, Save, Restore, Start, UNKNOWN], description: "the component runs during Seed and Prefill, which are repeated"}
        round: {type: integer, description: "counts the repetitions of Seed and Prefill, from 1"}
        percent: {type: integer, description: "how much of the step is done; absent = not known"}
        startedAt: {type: string, format: date-time}
        stoppedAt: {type: string, format: date-time, description: "when the component was stopped; absent = it still runs"}
    CompletedDataMove:
      description: The figures of a component's last move with data.
      type: object
      required: [source, destination, bytes, seconds, pauseSeconds, copySeconds, predictedPauseSeconds]
      properties:
        source: {type: string}
        destination: {type: string}
        bytes: {type: integer}
        seconds: {type: integer, description: how long the whole move took}
        pauseSeconds: {type: integer, description: how long the component was stopped}
        copySeconds: {type: integer, description: the part of the pause in which data was copied}
        predictedPauseSeconds: {type: integer, description: the prediction just before the stop}
    OldClaims:
      description: The PersistentVolumeClaims that a move with data has left in a cluster.
      type: object
      required: [cluster, until]
      properties:
        cluster: {type: string}
        until: {type: string, format: date-time, description: the time before which they are not deleted}
    ComponentStatusPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/ComponentStatus"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
    Consumption:
      description: "Estimated money, energy and carbon."
      type: object
      properties:
        money: {type: object, additionalProperties: {type: number}, description: "by currency; empty = not known"}
        wattHours: {type: number, description: "absent = not known"}
        grams: {type: number, description: "gCO2eq; absent = not known"}
    Conversion:
      description: Describes how an application was converted from another document format.
      type: object
      required: [from, notes]
      properties:
        from: {type: string, description: apiVersion of the other format}
        notes: {type: array, items: {type: string}, description: "changes, one sentence each"}
    CopyCondition:
      description: "Condition of a copy after the decision that last changed it, as the agent sees it."
      enum: [Progressing, Available, Failed, Blocked, Fenced, Gone, UNKNOWN]
    CopyState:
      description: "State of a copy, with the states that can follow. An exclusive copy that its watchdog has stopped returns to Preparing from any state."
      enum: [Preparing, Serving, Stranded, Draining, Retired, UNKNOWN]
    CopyStatus:
      description: The status of a copy.
      type: object
      required: [cluster, state, ready, generation, stamp, replicas, reason]
      properties:
        cluster: {type: string, description: "the copy's cluster"}
        state: {$ref: "#/components/schemas/CopyState", description: the state that the lead decided}
        seen: {$ref: "#/components/schemas/CopyCondition", description: "the agent's condition for the copy, after the decision in `stamp` or a later one; absent = not reported yet"}
        ready: {type: string, description: "ready and wanted pods, such as `1/1`; `-` when nothing is reported"}
        generation: {type: integer, description: generation of the application spec that it runs}
        stamp: {type: string, description: "`epoch.seq`"}
        replicas: {type: integer, description: wanted replicas}
        reason: {type: string, description: "reason of its state, and the agent's message"}
        code: {type: string, description: "the agent's code for the problem, such as `Terminating`; absent = no problem"}
        message: {type: string, description: "the agent's message about the problem; absent = no problem"}
        missing: {type: integer, description: number of pods that are not ready and keep the copy from being Available; completed Jobs do not count}
        idle: {type: boolean, description: whether its autoscaler has put it to sleep}
        notes: {type: array, items: {$ref: "#/components/schemas/ObjectNote"}, description: "lasting states of single objects, which its condition does not show"}
        slot: {type: string, description: "the slot that it fills, as in `SlotStatus`; absent = the component is not spread"}
        role: {enum: [Sending, Receiving, Releasing, Discarding], description: "what a Retired copy does in a move with data. Show it in place of `state`"}
    Course:
      description: "How a fact that comes from readings has run lately, and how it goes on."
      type: object
      required: [until, recent, lately, outlook]
      properties:
        until: {type: string, format: date-time, description: end of the time for which the source vouches for a value}
        recent: {$ref: "#/components/schemas/Range", description: "the values by which a move is judged: those of the last minute, or more if the value swings"}
        lately: {$ref: "#/components/schemas/Range", description: "the values by which a limit is judged: those of the last minutes"}
        unconfirmed: {type: number, description: "a measurement that differs so much that it waits for a second one; absent = none"}
        outlook: {$ref: "#/components/schemas/Outlook", description: where the steps come from}
        steps: {type: array, items: {$ref: "#/components/schemas/Step"}, description: "the coming values, in order; the last one is taken to go on"}
        later: {$ref: "#/components/schemas/LaterHours"}
    LaterHours:
      description: The hourly means that are expected after the steps of a value.
      type: object
      required: [from, values]
      properties:
        from: {type: string, format: date-time}
        values: {type: array, items: {type: number}}
    PlannedStart:
      description: The cluster and the start of Jobs that wait.
      type: object
      required: [cluster, start, values, savedByWaiting, why, baseline]
      properties:
        cluster: {type: string}
        start: {type: string, format: date-time}
        values: {type: object, additionalProperties: {type: number}, description: the expected mean of each objective during the run}
        savedByWaiting: {type: number, description: "the gain over the baseline, in per cent"}
        why: {type: string}
        baseline: {$ref: "#/components/schemas/StartAtOnce"}
    StartAtOnce:
      description: "What a start at once would have been, by the forecast of that time."
      type: object
      required: [cluster, start, values, savedByChoosing, perHour]
      properties:
        cluster: {type: string}
        start: {type: string, format: date-time}
        values: {type: object, additionalProperties: {type: number}}
        savedByChoosing: {type: number, description: "the gain of the cluster over the average candidate, in per cent"}
        perHour: {$ref: "#/components/schemas/Consumption"}
    ClusterNames:
      type: object
      required: [names]
      properties:
        names: {type: array, items: {type: string}}
    ComparedCurves:
      description: One metric of all clusters over time.
      type: object
      required: [metric, unit, now, times, clusters]
      properties:
        metric: {type: string}
        unit: {type: string}
        now: {type: integer, description: "the present among `times`"}
        times: {type: array, items: {type: integer}, description: "seconds since 1970; a value holds until the next time"}
        clusters: {type: object, additionalProperties: {$ref: "#/components/schemas/SampledValues"}, description: "by cluster; those without a value in this unit are left out"}
    SampledValues:
      description: "One value for each time; null = not known."
      type: array
      items: {type: [number, "null"]}
    FeaturedComponent:
      description: "The component whose path the overview shows. Both fields are absent if the user has no component, or no value of a cluster comes from readings."
      type: object
      properties:
        application: {type: string}
        component: {type: string}
    ComponentPath:
      description: "The clusters that may run a component, with one value of each over time, and the component's path through them."
      type: object
      required: [application, component, measure, measures, unit, perNode, now, times, lines, withoutValue, outlook, legs]
      properties:
        application: {type: string}
        component: {type: string}
        measure: {type: string, description: "`cost`, `energy` or `carbon` of the component, or the id of a metric"}
        measures: {type: array, items: {type: string}, description: "those of which some cluster has a value, the weighed ones first"}
        unit: {type: string}
        perNode: {type: boolean, description: "whether a cost, energy or carbon is that of one whole node, by which the application's algorithm compares clusters"}
        now: {type: integer, description: "the present among `times`"}
        times: {type: array, items: {type: integer}, description: "seconds since 1970; a value holds until the next time"}
        lines: {type: array, items: {$ref: "#/components/schemas/PathLine"}, description: "up to 9: the clusters of the path and the best of the others"}
        others: {$ref: "#/components/schemas/PathBand", description: "the remaining clusters; absent = there are none"}
        withoutValue: {type: integer, description: "the number of clusters that may run the component, and have no value in this unit"}
        outlook: {$ref: "#/components/schemas/Outlook", description: the least certain source of coming values}
        legs: {type: array, items: {$ref: "#/components/schemas/PathLeg"}, description: "the newest 60 stays in the period, in order, the foreseen ones included"}
        nextMove: {$ref: "#/components/schemas/ForeseenMove", description: "absent = none is foreseen"}
        plannedStart: {$ref: "#/components/schemas/PlannedStart"}
        foreseenUntil: {type: string, format: date-time, description: "the end of the time that the forecast of moves covers; absent = no forecast is possible"}
        remark: {type: string, description: "why no forecast is possible, or why the component stays although a cluster ranks higher"}
        slot: {type: string, description: "the number of the slot whose path this is; absent = the component has only one, or only sites"}
        slots: {type: integer, description: "how many numbered slots the component has; absent as for `slot`"}
    PathLine:
      description: The values of a cluster.
      type: object
      required: [cluster, values, available, why]
      properties:
        cluster: {type: string}
        values: {$ref: "#/components/schemas/SampledValues"}
        available: {type: boolean, description: whether the cluster could take the component now}
        why: {type: string, description: "why the component runs there now, or why not"}
    PathBand:
      description: The lowest and the highest value of several clusters at each time.
      type: object
      required: [clusters, low, high]
      properties:
        clusters: {type: integer}
        low: {$ref: "#/components/schemas/SampledValues"}
        high: {$ref: "#/components/schemas/SampledValues"}
    PathLeg:
      description: "The time of a component in one cluster, with the cluster's values meanwhile."
      type: object
      required: [cluster, why, lost, foreseen, points]
      properties:
        cluster: {type: string}
        from: {type: string, format: date-time, description: "absent = since before the oldest record"}
        until: {type: string, format: date-time, description: "absent = the stay goes on"}
        cause: {type: string, description: "why the component came, such as `BetterOffer`; absent = not known"}
        why: {type: string, description: "the reason for the cluster; empty = not known"}
        lost: {type: boolean, description: whether the component left because the cluster stopped responding}
        served: {type: string, format: date-time, description: "when the component began to serve there; absent = not yet, or not known"}
        foreseen: {type: boolean, description: whether the stay has not begun yet}
        points: {type: array, items: {type: array, items: {type: number}}, description: "pairs of seconds since 1970 and a value, which holds until the next pair"}
    ForeseenMove:
      description: "A move that the lead will decide if calendars and forecasts come true."
      type: object
      required: [component, at, from, to, why]
      properties:
        component: {type: string}
        at: {type: string, format: date-time}
        from: {type: string}
        to: {type: string}
        cause: {type: string, description: "such as `BetterOffer`"}
        why: {type: string, description: "the lead's reason for the new cluster"}
        slot: {type: string, description: "the number of the slot, from 1; absent = the component has only one"}
    Curves:
      description: The past and coming values of a cluster.
      type: object
      required: [curves]
      properties:
        curves: {type: array, items: {$ref: "#/components/schemas/MetricCurve"}}
    Deletion:
      description: "An object that a new version, or the deletion of its application, removes from the application. An object that only changes its component is none: it is handed over."
      type: object
      required: [object, component]
      properties:
        object: {type: string, description: "the object, as `ObjectIds` names it"}
        component: {type: string, description: the component that lists it now}
        kept: {type: boolean, description: whether its resource policy leaves it in the cluster}
    Event:
      description: "Value of `events`: a message for operators."
      type: object
      required: [at, severity, reason, source, message]
      properties:
        at: {type: string, format: date-time, description: wall clock of the writer}
        severity: {$ref: "#/components/schemas/Severity", description: "Normal, or Warning when somebody may have to act"}
        reason: {type: string, description: "stable CamelCase code such as `SpecRefused`, `PlacementDecided`, `ClusterLost`"}
        source: {type: string, description: "process that says it, such as `lead-1`"}
        application: {type: string, description: "`ns/name`; absent when it is about none"}
        component: {type: string, description: name of the component; absent when it is about none}
        cluster: {type: string, description: name of the cluster; absent when it is about none}
        message: {type: string, description: one sentence with names and values}
        author: {type: string, description: "who made the change that the event is about; absent = it is about none, or the change named nobody"}
        unchanged: {$ref: "#/components/schemas/Unchanged", description: "the record that a `SpecUnchanged` answers; absent in other events, and in a federation that does not seal"}
    Unchanged:
      description: Says that a published document equals a stored version.
      type: object
      required: [offset, generation]
      properties:
        offset: {type: integer, description: "the offset of the document in `specs`"}
        generation: {type: integer, description: the version that stays in force}
    EventPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Event"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
    Fact:
      description: One value known of a cluster.
      type: object
      required: [unit, state, source]
      properties:
        value: {type: number, description: "in `unit`; absent when Unknown; the last known value when Stale; finite"}
        unit: {type: string, description: the base unit of its metric}
        state: {$ref: "#/components/schemas/FactState", description: whether it can be counted on}
        source: {type: string, description: "`declared`, `measured`, `label`, `(estimate)`, or the name of the source of a reading"}
        observedAt: {type: string, format: date-time, description: when it was observed; absent when declared or unknown}
        problem: {type: string, description: what is wrong with what was said; absent when nothing is}
        course: {$ref: "#/components/schemas/Course", description: "absent = the value does not come from readings"}
        hidden: {$ref: "#/components/schemas/Fact", description: "the reading that this value wins over; absent = there is none"}
        kind: {$ref: "#/components/schemas/CarbonKind", description: "absent = not stated, or no carbon intensity"}
        basis: {type: string, description: "what an estimate was derived from, such as a region or an instance type; absent = the value is no estimate"}
    CarbonKind:
      description: What a carbon intensity counts.
      enum: [life-cycle, direct, marginal, unknown]
    FactState:
      description: Whether a fact can be counted on. Only a Fresh one may win.
      enum: [Fresh, Stale, Unknown]
    FindingArea:
      description: The parts of a federation in the order in which they are shown. A part comes after those that it needs.
      enum: [kafka, log, etcd, lead, scoring, signals, clusters, connections, applications, versions]
    DoctorFinding:
      description: A warning or a problem, as `doctor -o json` prints it.
      type: object
      required: [area, level, found, harm]
      properties:
        area: {$ref: "#/components/schemas/FindingArea"}
        level: {$ref: "#/components/schemas/FindingLevel"}
        harm: {$ref: "#/components/schemas/Harm"}
        found: {type: string}
        action: {type: string, description: what to do}
        runbook: {type: string, description: the heading of the entry in the runbook}
        since: {type: string, format: date-time, description: "absent = not known"}
        detail: {type: string, description: what an operator needs beyond the sentence}
        subjects: {type: array, items: {$ref: "#/components/schemas/FindingSubject"}, description: "absent = the federation itself"}
        remedies: {type: array, items: {$ref: "#/components/schemas/FindingRemedy"}, description: the most useful first}
        impact: {$ref: "#/components/schemas/FindingImpact"}
    FindingImpact:
      description: The parts of a finding about an outage, or about a fault that stops all failovers.
      type: object
      required: [title, victims, recovered]
      properties:
        title: {type: string}
        cause: {type: string, description: "why it happened, or what follows from it"}
        victims:
          type: array
          description: all components that are down because of it
          items:
            type: object
            required: [application, component, why]
            properties:
              application: {type: string}
              component: {type: string}
              since: {type: string, format: date-time}
              why: {type: string}
              inDoubt: {type: boolean, description: "the component may still serve, because its cluster has only stopped responding"}
        recovered: {type: integer, description: how many components serve again in other clusters}
        longestWaitSeconds: {type: number, description: the longest time for which one of those was down}
        options: {type: array, items: {type: string}, description: "the ways out, if the action names several"}
    FindingRemedy:
      description: A step that helps against a finding.
      type: object
      required: [kind]
      properties:
        kind: {enum: [uncordon, unpause, retry, edit, rollBack, explain, inspect, resumeFailovers]}
        subject: {$ref: "#/components/schemas/FindingSubject"}
    FindingSubject:
      description: Something that a finding is about.
      type: object
      required: [kind, name]
      properties:
        kind: {enum: [application, component, cluster, source, tenant]}
        name: {type: string}
        application: {type: string, description: "the application, or that of the component"}
    Harm:
      description: What the users of applications suffer from a finding, worst first.
      enum: [down, degraded, atRisk, operator]
    Headline:
      description: The state of a federation in one sentence.
      type: object
      required: [text, facts]
      properties:
        text: {type: string}
        harm: {$ref: "#/components/schemas/Harm", description: "the harm that the text names; absent = none"}
        facts: {type: array, items: {type: string}}
    RefusedVersion:
      description: A change of an application that was refused, and after which none was accepted.
      type: object
      required: [at, problems]
      properties:
        at: {type: string, format: date-time}
        field: {type: string, description: path of the first problem in the document}
        problems: {type: array, items: {type: string}, description: "the first few, a sentence each"}
    RunbookPage:
      type: object
      required: [items, total]
      properties:
        total: {type: integer}
        items:
          type: array
          items:
            type: object
            required: [anchor, heading, section, blocks]
            properties:
              anchor: {type: string}
              heading: {type: string}
              section: {type: string}
              blocks: {type: array, items: {$ref: "#/components/schemas/RunbookBlock"}}
    RunbookBlock:
      description: A paragraph, a list, a table with its head first, or lines of commands. Only the rows of a table have several cells.
      type: object
      required: [kind, rows]
      properties:
        kind: {enum: [paragraph, list, table, commands]}
        rows: {type: array, items: {type: array, items: {$ref: "#/components/schemas/RunbookCell"}}}
    RunbookCell:
      description: Running text, in pieces of one style.
      type: object
      required: [spans]
      properties:
        spans:
          type: array
          items:
            type: object
            required: [style, text]
            properties:
              style: {enum: [plain, code, strong, emphasis, entry, manual]}
              text: {type: string}
              target: {type: string, description: "the anchor of an entry, or the file of a page of the manual"}
    FindingGroup:
      description: Findings of one cause.
      type: object
      required: [area, level, cause, count, found, applications, harm, findings]
      properties:
        harm: {$ref: "#/components/schemas/Harm"}
        findings: {type: array, items: {$ref: "#/components/schemas/DoctorFinding"}, description: "all of them; in the overview the first few. A finding with an impact is a group of its own"}
        area: {$ref: "#/components/schemas/FindingArea"}
        level: {$ref: "#/components/schemas/FindingLevel"}
        cause: {type: string, description: "the heading of the runbook's entry, else the area"}
        action: {type: string, description: "what to do about the first finding; absent = nothing"}
        runbook: {type: string, description: "the entry in the runbook; absent = none"}
        count: {type: integer}
        found: {type: array, items: {type: string}, description: the first few findings}
        applications: {type: array, items: {type: string}, description: the first few applications that are concerned}
    FindingGroupPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/FindingGroup"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
    FindingLevel:
      description: The severity of a finding.
      enum: [ok, warning, problem]
    Growth:
      description: "Capacity of the nodes that a cluster may still add. Only CPU and memory are limited, as each node brings its own storage and pod slots."
      type: object
      required: [cpuMillis, memoryBytes, nodeCpuMillis, nodeMemoryBytes]
      properties:
        cpuMillis: {type: integer, description: "CPU of all of them together, millicores"}
        memoryBytes: {type: integer, description: memory of all of them together}
        nodeCpuMillis: {type: integer, description: "CPU of the largest one, millicores"}
        nodeMemoryBytes: {type: integer, description: memory of the largest one}
    HeldDeletionList:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            type: object
            required: [application]
            properties:
              application: {type: string, description: "`ns/name`"}
    InputFinding:
      description: A reason for which the input is refused.
      type: object
      required: [message]
      properties:
        code: {type: string, description: "as the manual lists it under \"Rejected input\"; absent = the reason has none"}
        path: {type: string, description: "the field; absent = the whole input"}
        line: {type: integer, description: "from 1; absent = not known"}
        column: {type: integer, description: "from 1; absent = not known"}
        message: {type: string}
    Lane:
      description: "The clusters of a component over time, oldest first."
      type: object
      required: [component, stays]
      properties:
        component: {type: string}
        stays: {type: array, items: {$ref: "#/components/schemas/Stay"}}
        slot: {type: string, description: "the numbered slot of a spread component, which has a lane for each. Sites have none"}
    LoginMethod:
      description: "The kinds of login, as the console learns them."
      enum: [none, token, oidc, kubernetes]
    MetricCurve:
      description: "The values of a metric. A point is a pair of seconds since 1970 and a value, which holds until the next point."
      type: object
      required: [metric, unit, past, forecast, outlook]
      properties:
        metric: {type: string}
        unit: {type: string}
        past: {type: array, items: {type: array, items: {type: number}}, description: ends with the present value}
        forecast: {type: array, items: {type: array, items: {type: number}}}
        outlook: {$ref: "#/components/schemas/Outlook", description: where the forecast comes from}
    MonthlyRate:
      description: The amounts of the counted time, scaled to 730 hours.
      type: object
      required: [used, saved, savedByGain, savedAgainstBestFixed, baseline, savedByChoice, savedByForcedMoves, countedSeconds, rough]
      properties:
        savedByWaiting: {$ref: "#/components/schemas/Consumption"}
        used: {$ref: "#/components/schemas/Consumption"}
        saved: {$ref: "#/components/schemas/Consumption"}
        savedByGain: {$ref: "#/components/schemas/Consumption"}
        savedAgainstBestFixed: {$ref: "#/components/schemas/Consumption"}
        baseline: {$ref: "#/components/schemas/Consumption"}
        savedByChoice: {$ref: "#/components/schemas/Consumption"}
        savedByForcedMoves: {$ref: "#/components/schemas/Consumption"}
        countedSeconds: {type: integer, description: the time from which the rate is projected}
        rough: {type: boolean, description: whether that is less than 23 hours}
    Health:
      description: Whether a component or an application serves its users.
      type: object
      required: [status, cause, label]
      properties:
        status: {enum: [Up, Degraded, Down]}
        cause: {type: string, description: "such as `ClusterLost`, `ClusterSilent`, `NoReadyPod` or `NeverRan`. Later releases may add causes"}
        label: {type: string, description: "the word to show: the status, or `NeverRan`, `NotUpYet`, `DataMoving` or `Removed`"}
        since: {type: string, format: date-time, description: "since when users are affected; absent = the status is Up, or the time is not known"}
        reason: {type: string, description: "why, in words"}
    Incident:
      description: "The loss of a cluster, or of several at once, as users suffer it. The lists hold at most 20 components; the counts are complete."
      type: object
      required: [cluster, state, silentSince, clusterBack, title, summary, downCount, recoveredCount, down, recovered, actions, together]
      properties:
        cluster: {type: string}
        state: {enum: [Ongoing, Unconfirmed, Ended], description: "components are down; the cluster is not responding, but does not count as lost; nothing is down any more"}
        silentSince: {type: string, format: date-time, description: when the cluster was last heard}
        ended: {type: string, format: date-time, description: "when the last component served again; absent = some component is down or in doubt"}
        clusterBack: {type: boolean, description: whether its clusters work again}
        title: {type: string, description: what happened}
        summary: {type: string, description: what users suffer}
        unknown: {type: string, description: what cannot be known from here}
        downCount: {type: integer, description: the number of components that are down or in doubt}
        recoveredCount: {type: integer, description: the number of components that serve again}
        longestWaitSeconds: {type: number, description: "the longest wait among the recovered components; absent = none has recovered"}
        down: {type: array, items: {$ref: "#/components/schemas/IncidentDown"}}
        recovered: {type: array, items: {$ref: "#/components/schemas/IncidentRecovered"}, description: the longest wait first}
        actions: {type: array, items: {$ref: "#/components/schemas/IncidentAction"}, description: "what helps, the action that helps most components first"}
        together: {type: array, items: {type: string}, description: "the other clusters of the incident, which stopped responding within 10 s of the first"}
    IncidentAction:
      description: Something that an operator can do.
      type: object
      required: [kind, text, helps]
      properties:
        kind: {type: string, description: "`ResumeFailovers`, `Uncordon`, `Retry`, `Relax`, `AddRoom`, `RestoreCluster` or `ConfirmGone`. Later releases may add kinds"}
        text: {type: string, description: the action and its effect}
        cluster: {type: string, description: the cluster to act on}
        application: {type: string, description: the application to change}
        command: {type: string, description: "the arguments of `qonnect` that do it; absent = no single command does"}
        helps: {type: integer, description: the number of components that the action is for}
    IncidentDown:
      description: "A component that does not serve, or of which that is not known."
      type: object
      required: [application, component, why]
      properties:
        application: {type: string}
        component: {type: string}
        startingIn: {type: string, description: "the cluster in which its replacement starts; absent = none does"}
        why: {type: string, description: why it does not serve yet}
    IncidentPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Incident"}}
        total: {type: integer}
    IncidentRecovered:
      description: A component that serves again.
      type: object
      required: [application, component, cluster, at, waitedSeconds]
      properties:
        application: {type: string}
        component: {type: string}
        cluster: {type: string, description: where it served again}
        at: {type: string, format: date-time, description: when it served again}
        waitedSeconds: {type: number, description: "how long users waited, from when the lost cluster stopped responding"}
    JoinReply:
      type: object
      required: [cluster]
      properties:
        cluster: {type: string}
        membership: {type: string, description: "The agent's settings, as a JWE that only its key opens."}
    JoinRequest:
      type: object
      required: [token, publicKey]
      properties:
        token: {type: string, description: "As `qonnect join --invite` printed it."}
        publicKey: {type: string, description: "The agent's X25519 key, in base64url."}
    Move:
      description: A component was placed in a cluster.
      type: object
      required: [application, component, at, to, cause, why]
      properties:
        application: {type: string}
        component: {type: string}
        at: {type: string, format: date-time, description: when the lead decided it}
        from: {type: string, description: "absent = this is the first placement"}
        to: {type: string}
        cause: {type: string, description: "such as `ClusterLost`, `BetterOffer` or `WishChanged`; `Unknown` for old moves"}
        why: {type: string}
        arrived: {type: string, format: date-time, description: "when the new copy served; absent = not yet, or never"}
        downSince: {type: string, format: date-time, description: "since when no copy served, which for a lost cluster is when it stopped responding; absent = users did not wait, or that is not recorded"}
        waitedSeconds: {type: number, description: "how long users waited; absent = they did not, still do, or that is not recorded"}
    MoveGroup:
      description: "Moves that followed each other closely, for one cause."
      type: object
      required: [at, cause, count, served, moves]
      properties:
        at: {type: string, format: date-time, description: the time of the first move}
        cause: {type: string}
        cluster: {type: string, description: "the cluster that was lost or drained; absent = the cause is another"}
        count: {type: integer}
        served: {type: integer, description: the number of moves whose new copy has served}
        longestSeconds: {type: number, description: "the longest time until a new copy served; absent = none has served"}
        longestWaitSeconds: {type: number, description: "the longest time that users waited; absent = none is recorded"}
        moves: {type: array, items: {$ref: "#/components/schemas/Move"}, description: the first few moves}
    MovePage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Move"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
    Namespaces:
      description: A set of namespaces.
      type: object
      required: [all, names]
      properties:
        all: {type: boolean, description: "whether every namespace belongs to the set, also those that do not exist yet"}
        names: {type: array, items: {type: string}, description: the members if not all}
    NodePool:
      description: Nodes of a cluster that are alike in price and power.
      type: object
      required: [name, nodes, labels, size, gpus, facts]
      properties:
        name: {type: string, description: unique in the cluster}
        nodes: {type: integer, description: "number of ready nodes; 0 = an autoscaler has removed them all"}
        labels: {type: object, additionalProperties: {type: string}, description: the labels that all the nodes have}
        mixedLabels: {type: array, items: {type: string}, description: keys of the labels in which the nodes differ}
        taints: {type: array, items: {$ref: "#/components/schemas/NodeTaint"}}
        size: {$ref: "#/components/schemas/Resources", description: allocatable resources of one node}
        gpus: {type: integer, description: GPUs of one node}
        facts: {type: object, additionalProperties: {$ref: "#/components/schemas/Fact"}, description: prices and power by metric}
        emptySince: {type: string, format: date-time, description: "absent = the pool has a node"}
    NodeTaint:
      description: A taint that keeps pods off a node unless they tolerate it.
      type: object
      required: [key, value, effect]
      properties:
        key: {type: string}
        value: {type: string}
        effect: {type: string}
    ObjectNote:
      description: A lasting state of one object of a copy.
      type: object
      required: [kind, object, message]
      properties:
        kind: {type: string, description: "a kind of `UndoneWork`; `PartialRollout` or `FieldChanged`, which hold a move; or `StillInUse`. Later releases may add kinds"}
        object: {type: string, description: "such as `CronJob/backup`"}
        message: {type: string}
    Offer:
      description: "A move to a cluster, with its gain in per cent."
      type: object
      required: [cluster, percent]
      properties:
        from: {type: string, format: date-time, description: "the time of the announced values that give the gain; absent = the present values give it"}
        cluster: {type: string}
        percent: {type: number}
    Offers:
      description: "The moves of a component that are worth making. Score judges them where the lead cannot: it knows how readings have run and how they go on, and whether a tie is news."
      type: object
      required: [from, worthwhile]
      properties:
        from: {type: string, description: "the cluster that has the component; empty = it has none or several"}
        worthwhile: {type: array, items: {$ref: "#/components/schemas/Offer"}, description: the best first}
        heldBack: {type: string, description: "why the best cluster is not among them although its values are better; absent = there is no such reason"}
    Outlook:
      description: The origins of coming values.
      enum: [None, Calendar, PastWeek]
    Overview:
      description: The first page.
      type: object
      required: [applications, components, serving, needAttention, findings, clusters, moves, moving, savings, incidents]
      properties:
        headline: {$ref: "#/components/schemas/Headline"}
        applications: {type: integer}
        components: {type: integer}
        serving: {type: integer, description: the number of components that serve or have finished their work}
        needAttention: {type: integer, description: "the number of components that are Pending, Partial, NotAvailable or Stalled, and of applications that are Disconnected"}
        findings: {type: array, items: {$ref: "#/components/schemas/FindingGroup"}}
        clusters: {type: array, items: {$ref: "#/components/schemas/ClusterCard"}}
        moves: {type: array, items: {$ref: "#/components/schemas/MoveGroup"}, description: the newest groups of moves}
        moving: {type: array, items: {$ref: "#/components/schemas/RunningMove"}, description: the first few components whose new copy starts now}
        savings: {$ref: "#/components/schemas/SavingsLine", description: "of the last 24 hours, with the rate per month of up to 30 days"}
        incidents: {type: array, items: {$ref: "#/components/schemas/Incident"}, description: the most urgent incidents}
    Pause:
      description: "An order to leave an application alone: changes by hand are not reverted, and only failovers move it."
      type: object
      required: [since]
      properties:
        since: {type: string, format: date-time}
        author: {type: string, description: "who sent the order; absent = not said"}
    Period:
      description: The sums of an hour or a day that begins at a time.
      type: object
      required: [at, used, baseline]
      properties:
        at: {type: string, format: date-time}
        used: {$ref: "#/components/schemas/Consumption"}
        baseline: {$ref: "#/components/schemas/Consumption"}
    Place:
      description: The present and the future cluster of a component.
      type: object
      required: [component]
      properties:
        component: {type: string, description: name of the component}
        now: {type: string, description: "the present cluster; absent = none"}
        then: {type: string, description: "the future cluster; absent = none"}
        slot: {type: string, description: "the number of the slot, from 1. A spread component has a row for each; absent = it has only one, or the row is about its sites"}
        sites: {$ref: "#/components/schemas/SiteChanges", description: "the sites of a component with `clusters: All`, for which `now` and `then` are absent"}
    WavePlan:
      description: The waves in which a new version would reach the copies of one component.
      type: object
      required: [component, copies, text]
      properties:
        component: {type: string}
        copies: {type: array, items: {type: integer}, description: how many further copies get the version in each wave}
        text: {type: string, description: "the same in words, with the soak time and what follows a failure"}
    SiteChanges:
      description: How a change affects a component that runs at all sites.
      type: object
      required: [before, after, exceptions]
      properties:
        before: {type: integer, description: the sites that have a copy without the change}
        after: {type: integer, description: "the sites that would have one, without those that the change takes offline"}
        exceptions: {type: array, items: {$ref: "#/components/schemas/SiteGroup"}}
    SiteGroup:
      description: The sites that a change affects in the same way.
      type: object
      required: [kind, clusters, text]
      properties:
        kind: {enum: [Starts, Stops, Offline, Waits]}
        clusters: {type: array, items: {type: string}}
        text: {type: string, description: a sentence that counts them and names the first few}
    PlacementRisk:
      description: "Data or protection that a component lacks where it runs, or would lose in a failover."
      type: object
      required: [kind, component, object, message]
      properties:
        kind: {type: string, description: "`UnlistedClaim`, `ClaimElsewhere`, `PolicyElsewhere`, `ProxyMissing`, `StaleEndpoints`, `UndeclaredCopy`, `UndeclaredLabel`, `DataCannotMove` or `ForeignClaimUser`. Later releases may add kinds"}
        component: {type: string}
        object: {type: string, description: "such as `NetworkPolicy/deny-all`"}
        message: {type: string}
    Points:
      description: What one objective adds to a total.
      type: object
      required: [objective, weight, points, value]
      properties:
        objective: {type: string}
        weight: {type: number}
        points: {type: number, description: from 0 to the weight}
        value: {type: string, description: the compared value with its unit}
    PredictedMove:
      description: A component that would run elsewhere.
      type: object
      required: [application, component, to, why]
      properties:
        application: {type: string}
        component: {type: string}
        from: {type: string, description: "its cluster without the change; absent = it has none"}
        to: {type: string}
        why: {type: string}
        slot: {type: string, description: "the number of the slot, from 1; absent = the component has only one"}
    PredictedSites:
      description: "A component that runs at all sites, and whose sites would change."
      type: object
      required: [application, component, sites]
      properties:
        application: {type: string}
        component: {type: string}
        sites: {$ref: "#/components/schemas/SiteChanges"}
    PlacementChange:
      description: A change of the rules by which an application restricts its clusters.
      type: object
      required: [application]
      properties:
        application: {type: string, description: "`namespace/name`"}
        components: {type: array, items: {type: string}, description: "those whose tiers or affinity change; absent = all"}
        tiers: {type: array, items: {type: string}, description: "the new tiers in order of preference, or only `any`"}
        noAffinity: {type: boolean, description: "true = the `clusterAffinity` is removed"}
        noConstraint: {type: string, description: the metric whose constraints are removed}
    PreviewConsumption:
      description: "What an application uses per hour now and after a change. What is unknown for one of its components is left out."
      type: object
      required: [before, after]
      properties:
        before: {$ref: "#/components/schemas/Consumption"}
        after: {$ref: "#/components/schemas/Consumption"}
    Preview:
      description: What a change of an application would do if it were made now.
      type: object
      required: [application, places, deletions, endedCalls, replacements, unlinked, warnings, diff]
      properties:
        application: {type: string}
        generation: {type: integer, description: "the one in force, for `If-Match`; absent = the application was never published"}
        places: {type: array, items: {$ref: "#/components/schemas/Place"}, description: the present and the future cluster of each component}
        explanation: {$ref: "#/components/schemas/AppExplanation", description: the reasons; absent for a deletion}
        deletions: {type: array, items: {$ref: "#/components/schemas/Deletion"}, description: "the objects that would be deleted, PersistentVolumeClaims first"}
        destroyedClaims: {type: array, items: {type: string}, description: the PersistentVolumeClaims that would be deleted with their data}
        endedCalls: {type: array, items: {type: string}, description: the calls that would no longer be linked}
        replacements: {type: array, items: {type: string}, description: the objects that would be deleted and created again}
        unlinked: {type: array, items: {type: string}, description: the calls that cannot be linked}
        warnings: {type: array, items: {type: string}}
        diff: {type: string, description: "a unified diff in which the values of Secrets are masked; empty = nothing would change"}
        perHour: {$ref: "#/components/schemas/PreviewConsumption", description: absent for a deletion}
        waves: {type: array, items: {$ref: "#/components/schemas/WavePlan"}, description: the components that would get the version in waves}
    ProblemDetails:
      description: "A refusal or failure, as RFC 9457 describes it."
      type: object
      required: [type, title, status, detail, findings]
      properties:
        type: {type: string}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        findings: {type: array, items: {$ref: "#/components/schemas/InputFinding"}}
    Range:
      description: The lowest and the highest of some values.
      type: object
      required: [low, high]
      properties:
        low: {type: number}
        high: {type: number}
    RankedCluster:
      description: A cluster that could take the component.
      type: object
      required: [cluster, total, terms, why]
      properties:
        cluster: {type: string}
        total: {type: number, description: "0 (worst) to 1 (best); a preferred tier and preferred limits come before it"}
        terms: {type: array, items: {$ref: "#/components/schemas/Points"}}
        why: {type: string, description: "why the component runs there, or why not"}
    Ranking:
      description: "Every cluster as a place for one component, scored now. Unlike the stored scores, it leaves out no cluster and no part of a score."
      type: object
      required: [algorithm, gainNeeded, candidates, rejected, ruledOut]
      properties:
        cluster: {type: string, description: "where the component runs; absent = nowhere"}
        algorithm: {$ref: "#/components/schemas/Algorithm"}
        gainNeeded: {type: number, description: the gain in per cent from which it moves for a better offer}
        candidates: {type: array, items: {$ref: "#/components/schemas/RankedCluster"}, description: "the clusters that could take it, the best first"}
        rejected: {type: array, items: {$ref: "#/components/schemas/RejectedCluster"}, description: "the other clusters, by name"}
        ruledOut: {type: array, items: {$ref: "#/components/schemas/RuledOutClusters"}, description: "the rejected clusters by reason, first what an operator can change"}
        clusters: {type: array, items: {type: string}, description: "where the numbered slots of a spread component run, in their order; absent for other components"}
        sites: {type: integer, description: "the number of sites of a component with `clusters: All`, which has no candidates"}
    Receipt:
      description: Says where Kafka keeps a change.
      type: object
      required: [topic, offset]
      properties:
        topic: {type: string}
        offset: {type: integer}
        application: {type: string, description: "absent = the change is not about one"}
        generation: {type: integer, description: "that of the application once QONNECT has accepted the change; absent = validation has not answered yet"}
        warnings: {type: array, items: {type: string}, description: "what the command line prints for the same change; absent = none"}
    RejectedCluster:
      type: object
      required: [cluster, code, why]
      properties:
        cluster: {type: string}
        code: {type: string}
        why: {type: string}
    Rejection:
      description: The reason why a cluster cannot take a component.
      type: object
      required: [cluster, code, text]
      properties:
        cluster: {type: string, description: name of the cluster}
        code: {type: string, description: "stable CamelCase code: `TierMismatch`, `NotInAffinity`, `LabelNotDeclared`, `Cordoned`, `NotReady`, `InsufficientCapacity`, `ConstraintViolated`, `ValueUnknown`, `NotRegistered`, `PassedOver`"}
        text: {type: string, description: one sentence with names and values}
    ReservedShare:
      description: "The shares of a cluster's CPU and memory that pods request, from 0 to 1."
      type: object
      required: [cpu, memory]
      properties:
        cpu: {type: number}
        memory: {type: number}
    Resources:
      description: "An amount of node resources. May be negative as a difference (free = allocatable - requested)."
      type: object
      required: [cpuMillis, memoryBytes, storageBytes, pods]
      properties:
        cpuMillis: {type: integer, description: CPU in millicores}
        memoryBytes: {type: integer, description: memory in bytes}
        storageBytes: {type: integer, description: ephemeral storage in bytes}
        pods: {type: integer, description: number of pods}
    RuledOutClusters:
      description: The clusters that cannot take a component for one reason.
      type: object
      required: [code, text, clusters, detailed]
      properties:
        code: {type: string}
        text: {type: string, description: "their number and the reason, such as `3 clusters are cordoned`"}
        clusters: {type: array, items: {type: string}}
        detailed: {type: boolean, description: "whether the sentences in `rejected` say more about each of them"}
    Rights:
      description: What a user may do.
      type: object
      required: [view, change, operate]
      properties:
        view: {$ref: "#/components/schemas/Namespaces", description: the namespaces whose applications the user sees}
        change: {$ref: "#/components/schemas/Namespaces", description: the namespaces in which the user may publish and delete applications that the user sees}
        operate: {type: boolean, description: "whether the user may cordon, drain and change clusters"}
    RollbackRequest:
      description: "The version to go back to; absent = the newest earlier one whose roll-out is not known to have failed."
      type: object
      properties:
        generation: {type: integer}
        now: {type: boolean, description: whether the version skips its waves}
    RunningMove:
      description: A component that has a copy in one cluster while its copy in another one starts.
      type: object
      required: [application, component, from, to]
      properties:
        application: {type: string}
        component: {type: string}
        from: {type: string}
        to: {type: string}
    SavingsLine:
      description: "The sums of an application, of a namespace or of all."
      type: object
      required: [name, used, baseline, saved, moves, uncountedSeconds, movesByCause, savedBy, traffic, baselineTraffic, bestFixed, savedByChoice, outagesAvoided]
      properties:
        name: {type: string}
        used: {$ref: "#/components/schemas/Consumption"}
        baseline: {$ref: "#/components/schemas/Consumption"}
        saved: {$ref: "#/components/schemas/Consumption", description: the baseline less the use; a loss is negative}
        moves: {type: integer}
        uncountedSeconds: {type: integer, description: "time between totals for which none was written; of several applications, the longest"}
        movesByCause: {type: object, additionalProperties: {type: integer}, description: "`Gain`; the forced causes `Failover`, `Drain`, `ServiceLevel`, `Wish` and `Other`; `UNKNOWN`"}
        savedBy: {type: object, additionalProperties: {$ref: "#/components/schemas/Consumption"}, description: "`gain`, `waiting`, `forced` and `unclassified` add up to `saved`. `attributed` and `ifNodesGo` are the price and idle power of nodes in it, where the cluster left behind is not elastic or is"}
        traffic: {$ref: "#/components/schemas/TrafficUse", description: "its price is in `used`"}
        baselineTraffic: {$ref: "#/components/schemas/TrafficUse", description: "its price is in `baseline`"}
        bestFixed: {$ref: "#/components/schemas/BestFixed"}
        savedByChoice: {$ref: "#/components/schemas/Consumption", description: "`saved` without what forced moves, such as failovers, saved or lost"}
        outagesAvoided: {type: integer, description: how often a component served again in another cluster after its own was lost}
        perMonth: {$ref: "#/components/schemas/MonthlyRate", description: "absent = less than a minute is counted"}
    SavingsLinePage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/SavingsLine"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
    SavingsMonth:
      description: "The sums of a calendar month in UTC, as far as it lies in the period."
      type: object
      required: [month, countedFrom, countedUntil, countedSeconds, total, namespaces]
      properties:
        month: {type: string, description: such as 2026-05}
        countedFrom: {type: string, format: date-time}
        countedUntil: {type: string, format: date-time}
        countedSeconds: {type: integer}
        total: {$ref: "#/components/schemas/SavingsMonthSums"}
        namespaces: {type: array, items: {$ref: "#/components/schemas/SavingsMonthSums"}}
    SavingsMonthSums:
      type: object
      required: [name, used, baseline, saved, savedByChoice, savedByForcedMoves, outagesAvoided]
      properties:
        name: {type: string}
        used: {$ref: "#/components/schemas/Consumption"}
        baseline: {$ref: "#/components/schemas/Consumption"}
        saved: {$ref: "#/components/schemas/Consumption"}
        savedByChoice: {$ref: "#/components/schemas/Consumption"}
        savedByForcedMoves: {$ref: "#/components/schemas/Consumption"}
        outagesAvoided: {type: integer}
    SavingsReport:
      description: What applications used and saved. All amounts are estimates.
      type: object
      required: [estimates, baseline, since, total, namespaces, applications, period, periods, unknown, notes, months]
      properties:
        months: {type: array, items: {$ref: "#/components/schemas/SavingsMonth"}, description: the oldest first}
        estimates: {type: boolean}
        baseline: {type: string, description: what the use is compared with}
        since: {type: string, format: date-time}
        countedFrom: {type: string, format: date-time, description: "start of the first total; absent = there is none"}
        countedUntil: {type: string, format: date-time, description: "end of the last total; absent = there is none"}
        total: {$ref: "#/components/schemas/SavingsLine"}
        namespaces: {type: array, items: {$ref: "#/components/schemas/SavingsLine"}}
        applications: {$ref: "#/components/schemas/SavingsLinePage"}
        period: {type: string, description: "`hour` or `day`, the length of each of the periods"}
        periods: {type: array, items: {$ref: "#/components/schemas/Period"}}
        unknown: {type: object, additionalProperties: {type: array, items: {type: string}}, description: "for `money`, `energy`, `carbon` and `traffic`, the clusters that had no value at some time"}
        notes: {$ref: "#/components/schemas/UsageNotes"}
    SealingStatus:
      description: How the federation seals the values of Secrets.
      type: object
      required: [publicKey, keyIds]
      properties:
        publicKey: {type: string, description: "an X25519 key in base64url, for `qonnect seal --public-key`"}
        keyIds: {type: array, items: {type: string}, description: "the ids of all keys whose values can be opened, oldest first"}
        refusesClear: {type: boolean, description: whether values that are not sealed are refused in Kafka and in a hub; absent = false}
        undone: {type: boolean, description: whether sealing was turned off again; absent = false}
    SearchHit:
      description: Something whose name contains the text of a search.
      type: object
      required: [kind, name]
      properties:
        kind: {type: string, description: "`application`, `component` or `cluster`"}
        name: {type: string}
        application: {type: string, description: absent for a cluster}
    SearchHitPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/SearchHit"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
    CommandRequest:
      description: A command line. Unknown fields are ignored.
      type: object
      required: [arguments]
      properties:
        arguments: {type: array, maxItems: 1000, items: {type: string}, description: "without the program's name"}
        terminal: {$ref: "#/components/schemas/CommandTerminal"}
        document: {type: string, description: "the application that `-f -` stands for, with its manifests inlined"}
    CommandTerminal:
      description: Where the output of a command is shown.
      type: object
      properties:
        program: {type: string, description: "the program's name in suggested commands; default qonnect"}
        columns: {type: integer, description: "the width at which text is wrapped; default 0 = none"}
        outColours: {type: boolean}
        errColours: {type: boolean}
        errInteractive: {type: boolean, description: whether a spinner may turn on standard error}
    CommandOutput:
      description: A piece of a command's output. An empty one comes every 5 s.
      type: object
      properties:
        out: {type: string, description: text for standard output}
        err: {type: string, description: text for standard error}
        exit: {type: integer, description: the exit code}
    ChartTarget:
      description: The cluster that a chart is rendered for.
      type: object
      required: [common, widest, remarks]
      properties:
        common: {$ref: "#/components/schemas/ChartCapabilities", description: "the oldest version, and the kinds that all clusters serve"}
        widest: {$ref: "#/components/schemas/ChartCapabilities", description: "the newest version, and the kinds that any cluster serves"}
        remarks: {type: array, items: {type: string}}
    ChartCapabilities:
      description: What a chart reads as .Capabilities.
      type: object
      required: [apiVersions]
      properties:
        kubeVersion: {type: string, description: "absent = no cluster has reported one"}
        apiVersions: {type: array, items: {type: string}}
    Session:
      description: Who the sender of a request is.
      type: object
      required: [login, rights, version]
      properties:
        login: {$ref: "#/components/schemas/LoginMethod", description: how users log in}
        user: {type: string, description: "absent = nobody is logged in"}
        expires: {type: string, format: date-time, description: "when the user's credential ends; absent = not known"}
        rights: {$ref: "#/components/schemas/Rights"}
        version: {type: string, description: that of the gateway}
        whyNoRights: {type: string, description: "for a user of an OpenID provider to whom no grant applies: which claims arrived"}
        refusal: {type: string, description: "why the request's token or cookie was refused; absent = it was not, or no reason is known"}
        example: {type: string, description: "a sentence that says that the clusters and their values are made up; absent = they are not"}
    Severity:
      description: Whether somebody may have to act.
      enum: [Normal, Warning, UNKNOWN]
    ShownValue:
      description: A value with its text for people.
      type: object
      required: [value, unit, text, state]
      properties:
        value: {type: number}
        unit: {type: string}
        text: {type: string}
        state: {$ref: "#/components/schemas/FactState"}
        estimate: {type: boolean, description: "true = the value is derived from published figures; absent = it is not"}
    SlotStatus:
      description: One slot of a spread component, which is a site or one of its numbered places.
      type: object
      required: [slot, state, ready]
      properties:
        slot: {type: string, description: "its number, from `1`, or `@` with the name of the site"}
        state: {enum: [Failing, Pending, Offline, Starting, Leaving, Serving]}
        cluster: {type: string, description: "absent = a numbered slot has no cluster"}
        generation: {type: integer, description: "the version that its cluster last reported; absent = it has reported no copy"}
        wantedGeneration: {type: integer, description: "the version that its copy is to run; absent = it has no copy"}
        ready: {type: string, description: "ready and wanted pods as last reported, such as `1/1`; `-` when nothing is reported"}
        movingTo: {type: string, description: "the cluster in which its successor starts; absent = it does not move"}
        since: {type: string, format: date-time, description: "since when it is offline or fails; absent = it does neither, or the time is not known"}
        reason: {type: string, description: "why it does not serve as it should, or why its cluster was chosen"}
        labelValue: {type: string, description: "the value that its cluster has for the label `across`"}
    SpreadStatus:
      description: The summary of a spread component. Each wanted slot is in exactly one of the counts from `serving` to `pending`.
      type: object
      required: [sites, wanted, serving, starting, failing, offline, pending, leaving, versions, clusters, text]
      properties:
        sites: {type: boolean, description: "whether it runs at every matching site (`clusters: All`)"}
        across: {type: string, description: "the label whose value differs between its clusters; absent = none"}
        wanted: {type: integer, description: "the number of clusters that it asks for, or of the sites that match"}
        serving: {type: integer}
        starting: {type: integer}
        failing: {type: integer}
        offline: {type: integer, description: slots whose cluster does not report. Their pods may serve on}
        pending: {type: integer, description: "slots that no cluster can take, and sites that are cordoned, for example"}
        leaving: {type: integer, description: "slots that are not wanted any more, and still have a copy"}
        versions: {type: array, items: {$ref: "#/components/schemas/VersionCount"}, description: the newest first}
        clusters: {type: array, items: {type: string}, description: the clusters that serve a numbered component; empty for sites}
        text: {type: string, description: "the counts in words, such as `2 of 3` or `498 of 500, 2 offline`"}
    VersionCount:
      description: The number of slots whose copies have one generation.
      type: object
      required: [generation, copies]
      properties:
        generation: {type: integer}
        copies: {type: integer}
    RolloutStatus:
      description: How far the newest version of an application has reached its spread components.
      type: object
      required: [state, wave, waves, updated, copies, to, components, paused, text, copiesAfter]
      properties:
        state: {enum: [Progressing, Complete, Halted, RolledBack, UNKNOWN]}
        wave: {type: integer, description: "the present wave, from 1; 0 = the version goes to all copies at once"}
        waves: {type: integer}
        updated: {type: integer, description: how many of the copies have reported the new version}
        copies: {type: integer, description: "the copies of `components`, or else of all spread components"}
        from: {type: integer, description: "the generation that was last rolled out completely; absent = there is none, or it is `to`"}
        to: {type: integer, description: the generation that is being rolled out}
        components: {type: array, items: {type: string}, description: the components that get the version in waves}
        paused: {type: boolean, description: whether a pause holds the next wave}
        message: {type: string, description: "what it waits for, or why it has stopped; absent = nothing is unusual"}
        text: {type: string, description: "the state in words, such as `wave 2 of 3: 13 of 50 copies have generation 7`"}
        command: {type: string, description: "the command that lets it go on; absent = it needs none"}
        soakSeconds: {type: integer, description: "for how long the copies of a wave must be Available; absent = the application has no `rollout`"}
        onFailure: {enum: [Pause, Rollback]}
        copiesAfter: {type: array, items: {type: integer}, description: "for each wave, how many of the copies have the version after it"}
        skipped: {type: array, items: {type: string}, description: the sites that an operator has taken out of the waves}
        maxFailures: {type: string, description: "how many copies of each component may fail, such as `2%`; absent = none"}
    Stay:
      description: The time of a component in one cluster. Stays overlap while the new copy starts.
      type: object
      required: [cluster, why]
      properties:
        cluster: {type: string}
        from: {type: string, format: date-time, description: "absent = since before the oldest record"}
        until: {type: string, format: date-time, description: "absent = the stay goes on"}
        cause: {type: string, description: "absent = not known"}
        why: {type: string, description: "empty = not known"}
        served: {type: string, format: date-time, description: "when the component began to serve there; absent = not yet, never, or not known"}
        lost: {type: boolean, description: "whether the stay ended because the cluster was lost; `until` is then when it stopped responding"}
    Step:
      description: A value from a time on.
      type: object
      required: [from, value]
      properties:
        from: {type: string, format: date-time}
        value: {type: number}
    Term:
      description: "One objective's part in a cluster's score."
      type: object
      required: [objective, unit, normalized, weight, contribution, state, source, parts]
      properties:
        objective: {type: string, description: the objective}
        raw: {type: number, description: the value compared; absent when unknown}
        unit: {type: string, description: its unit}
        normalized: {type: number, description: "0 (worst) to 1 (best) among the feasible clusters of the same tier set"}
        weight: {type: number, description: "0 to 1; all weights of a component sum to 1"}
        contribution: {type: number, description: weight x normalized}
        state: {$ref: "#/components/schemas/FactState", description: whether the value could be counted on}
        source: {type: string, description: where the value came from}
        observedAt: {type: string, format: date-time, description: absent when declared or unknown}
        parts: {type: object, additionalProperties: {type: number}, description: "the values that a composite raw value was made of, by `io.qonnect.kb.cluster.Metric#id()`; empty for an objective of one metric"}
        negligible: {type: number, description: "size below which values count as next to nothing; 0 = the value is above it"}
        notes: {$ref: "#/components/schemas/ValueNotes", description: "absent = there is nothing to note"}
    ValueNotes:
      description: What an explanation says about a compared value besides its size.
      type: object
      properties:
        problem: {type: string, description: why the value is unknown}
        estimated: {type: array, items: {type: string}, description: the metrics in the value that are estimates}
        basis: {type: string, description: what those estimates were derived from}
        kind: {$ref: "#/components/schemas/CarbonKind", description: "absent = not stated, or the value has no carbon intensity"}
    Tier:
      description: Where in the continuum a cluster stands.
      enum: [cloud, fog, edge, UNKNOWN]
    TrafficUse:
      description: The traffic between components that left a cluster.
      type: object
      required: [gigabytes]
      properties:
        gigabytes: {type: number}
        money: {type: object, additionalProperties: {type: number}, description: "the part of the price that is known, by currency"}
    UndoneWork:
      description: "Work that a component fails to do, although its state may be Serving."
      type: object
      required: [component, cluster, kind, object, message]
      properties:
        component: {type: string}
        cluster: {type: string}
        kind: {type: string, description: "`RunCannotStart`, `NoAddress` or `DataLost`. Later releases may add kinds"}
        object: {type: string, description: "such as `CronJob/backup`"}
        message: {type: string}
    UnplacedComponent:
      description: A component that finds no cluster.
      type: object
      required: [application, component, why]
      properties:
        application: {type: string}
        component: {type: string}
        from: {type: string, description: "its cluster without the change; absent = it has none"}
        why: {type: string}
        slot: {type: string, description: "the number of the slot, from 1; absent = the component has only one"}
        remaining: {type: array, items: {type: string}, description: "the clusters in which its other slots would run; absent = none"}
    UsageNotes:
      description: "What the amounts rest on. A quantity is `money`, `energy` or `carbon`."
      type: object
      properties:
        estimated: {type: object, additionalProperties: {type: array, items: {type: string}}, description: "by quantity, the clusters whose value rested on an estimate or an assumed power"}
        stale: {type: object, additionalProperties: {type: array, items: {type: string}}, description: "by quantity, the clusters whose last known value was used"}
        leftElastic: {type: array, items: {type: string}, description: first clusters that were left and can remove nodes}
        leftInelastic: {type: array, items: {type: string}, description: first clusters that were left and keep their nodes}
        fixedEstimated: {type: array, items: {type: string}, description: quantities whose best fixed cluster was chosen among estimated values}
        fixedIncomplete: {type: array, items: {type: string}, description: quantities of which a part was not compared with a fixed cluster}
        passedOver: {type: array, items: {type: string}, description: clusters that were candidates for the best fixed cluster for only a part of the time}
        spread: {type: boolean, description: "whether spread components are among the amounts; they are not compared with fixed clusters"}
    ValueChange:
      description: Another value of a cluster. Exactly one of factor and value is given.
      type: object
      required: [cluster, metric]
      properties:
        cluster: {type: string}
        metric: {type: string, description: "an id such as `cost.node`, or a short name such as `price`"}
        factor: {type: number, description: by how much the present value and its forecast are multiplied}
        value: {type: string, description: "the new value with its unit, such as `0.20 EUR/h`"}
    Version:
      description: "An accepted version of an application, without its content."
      type: object
      required: [generation, deleted]
      properties:
        generation: {type: integer, description: "its offset in `specs`"}
        at: {type: string, format: date-time, description: "when it was published; absent = not known"}
        author: {type: string, description: "who published it; absent = not said"}
        deleted: {type: boolean, description: whether it is a deletion}
    VersionDiff:
      description: "A unified diff of two versions, in which the values of Secrets are masked; empty = they are the same."
      type: object
      required: [from, to, diff]
      properties:
        from: {type: integer}
        to: {type: integer}
        diff: {type: string}
    VersionPage:
      type: object
      required: [items, total]
      properties:
        items: {type: array, items: {$ref: "#/components/schemas/Version"}}
        total: {type: integer, description: the number of items on all pages}
        next: {type: string, description: "the value of `after` for the next page; absent on the last one"}
    WeightChange:
      description: Other weights of an application. Objectives that are not named weigh 0.
      type: object
      required: [application, weights]
      properties:
        application: {type: string, description: "`namespace/name`"}
        weights: {type: object, additionalProperties: {type: number}}
    WhatIfAnswer:
      description: "What a change would bring about once all has settled, compared with what happens without the change."
      type: object
      required: [moves, unplaced, blocked, before, after, change, remarks, commands]
      properties:
        moves: {type: array, items: {$ref: "#/components/schemas/PredictedMove"}}
        unplaced: {type: array, items: {$ref: "#/components/schemas/UnplacedComponent"}, description: "components that would have no cluster, or would have to leave theirs and find no other"}
        blocked: {type: array, items: {$ref: "#/components/schemas/BlockedComponent"}, description: what would be left in a drained cluster}
        contested: {type: array, items: {type: string}, description: clusters that more components want than fit; which of them get the room can be a race}
        warnings: {type: array, items: {type: string}, description: "in the preview of a change of a cluster, those that its receipt would have; absent = none"}
        before: {$ref: "#/components/schemas/Consumption", description: what all components use per hour without the change}
        after: {$ref: "#/components/schemas/Consumption", description: what they would use per hour with the change}
        change: {$ref: "#/components/schemas/Consumption", description: "the difference, over the components for which both amounts are known"}
        remarks: {type: array, items: {type: string}}
        commands: {type: array, items: {type: string}, description: the commands that make the change real}
        sites: {type: array, items: {$ref: "#/components/schemas/PredictedSites"}, description: "the components with `clusters: All` whose sites would change"}
    WhatIfQuestion:
      description: "Changes that are imagined to happen now, all at once. A list that is left out is empty."
      type: object
      properties:
        lost: {type: array, items: {type: string}, description: clusters that stop sending heartbeats and do not return}
        drained: {type: array, items: {type: string}, description: clusters that an operator drains}
        cordoned: {type: array, items: {type: string}, description: clusters that take nothing new}
        values: {type: array, items: {$ref: "#/components/schemas/ValueChange"}}
        added: {type: array, items: {$ref: "#/components/schemas/AddedCluster"}}
        weights: {type: array, items: {$ref: "#/components/schemas/WeightChange"}}
        uncordoned: {type: array, items: {type: string}, description: clusters that take new components again}
        placements: {type: array, items: {$ref: "#/components/schemas/PlacementChange"}}
        cloudEstimates: {type: boolean, description: "true = the estimates for AWS, Google Cloud and Azure are turned on"}
