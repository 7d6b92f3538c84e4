asyncapi: 3.0.0
info:
  title: QONNECT
  version: v1
  description: |
    The Kafka topics that other programs may write and read. Operations are those of QONNECT, which receives applications and
    readings, and sends placements and events. Records only gain optional fields, so ignore those that you do not know. All
    other topics are QONNECT's own.
defaultContentType: application/json

channels:
  specs:
    address: qonnect.specs.v1
    description: The inbox of applications. Each record is answered with the event SpecAccepted or SpecRefused.
    messages:
      application:
        summary: An Application as YAML or JSON. A record without a value deletes the application that its key names.
        payload: {$ref: application.schema.json}
        headers:
          type: object
          properties:
            ce_author:
              type: string
              description: Who makes the change. It is not verified, and is cut to 128 characters.
            ce_expectedgeneration:
              type: string
              pattern: "^(none|any|0|[1-9][0-9]{0,18})$"
              description: |
                The generation that the record replaces; none = the application must not exist, any = it must exist. Otherwise
                the record is refused with the code GENERATION_CONFLICT, unless its content is in force already.
            ce_owner:
              type: string
              description: |
                Makes the writer the application's owner, as a hub does. Records of other writers are then refused with the code
                APPLICATION_OWNED. A deletion with this header deletes only an application of that owner.
            ce_takeover:
              type: string
              description: With the value true, the record replaces a version of another owner.
        bindings:
          kafka:
            key: {type: string, description: "Needed only to delete: NAME or NAMESPACE/NAME."}
  readings:
    address: qonnect.readings.v1
    description: Prices, carbon, power and service levels. A reading that is refused causes the event ReadingRefused.
    messages:
      reading:
        payload: {$ref: reading.schema.json}
  placements:
    address: qonnect.placements.v1
    description: Where each component runs. The topic is compacted; of two records with one key, keep the one whose `stamp` is higher.
    messages:
      placement:
        summary: The copies of a component. A record without a value says that no copy is left.
        payload: {$ref: placement.schema.json}
        bindings:
          kafka:
            key: {type: string, description: NAMESPACE/APPLICATION/COMPONENT}
  events:
    address: qonnect.events.v1
    description: What has happened, for people and for notifications. Kept for seven days.
    messages:
      event:
        payload: {$ref: event.schema.json}

operations:
  receiveApplication: {action: receive, channel: {$ref: "#/channels/specs"}}
  receiveReading: {action: receive, channel: {$ref: "#/channels/readings"}}
  sendPlacement: {action: send, channel: {$ref: "#/channels/placements"}}
  sendEvent: {action: send, channel: {$ref: "#/channels/events"}}
