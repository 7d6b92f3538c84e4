package io.qonnect.kb.problem;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The codes with which input is refused. Dead letters and API replies contain them, so a code is never renamed.
 * docs/reference/errors.md is generated from this class.
 */
public final class ErrorCodes {
    /** The description of an error code in docs/reference/errors.md. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.FIELD)
    public @interface Doc {
        String meaning();

        String remedy();
    }

    // Codes for errors in any document

    @Doc(
            meaning = "The record, the application or one of its values exceeds a size limit.",
            remedy = "Split the application, or keep large content in an image or on a volume.")
    public static final String TOO_LARGE = "TOO_LARGE";

    @Doc(
            meaning = "Objects and lists are nested more than 32 levels deep.",
            remedy = "Flatten the structure, or write the deep part as text.")
    public static final String TOO_DEEP = "TOO_DEEP";

    @Doc(
            meaning = "The document has more than 25,000 values, with its aliases written out.",
            remedy = "Split the application, or use fewer aliases.")
    public static final String TOO_MANY_VALUES = "TOO_MANY_VALUES";

    @Doc(
            meaning = "The bytes are not UTF-8, or have a character that YAML forbids.",
            remedy = "Save the file as UTF-8.")
    public static final String ENCODING = "ENCODING";

    @Doc(meaning = "The record has no document.", remedy = "Write a document. To delete, send a null value with a key.")
    public static final String EMPTY = "EMPTY";

    @Doc(
            meaning = "SOPS has encrypted the document, and QONNECT decrypts nothing.",
            remedy = "Decrypt the file before you publish it, or use External Secrets.")
    public static final String ENCRYPTED = "ENCRYPTED";

    @Doc(
            meaning = "A number is infinite, too long or has a leading zero.",
            remedy = "Write a plain decimal number, or put the value in quotes.")
    public static final String NUMBER = "NUMBER";

    @Doc(
            meaning = "The text is neither YAML nor JSON.",
            remedy = "Correct the named line. Render a Helm template before you publish it.")
    public static final String YAML_SYNTAX = "YAML_SYNTAX";

    @Doc(
            meaning = "An anchor or alias stands outside the manifests, or an alias has no usable anchor.",
            remedy = "Write the value out.")
    public static final String YAML_ALIAS = "YAML_ALIAS";

    @Doc(meaning = "A value has a tag, such as `!!binary`.", remedy = "Remove the tag.")
    public static final String YAML_TAG = "YAML_TAG";

    @Doc(meaning = "A merge key (`<<`) stands outside the manifests.", remedy = "Write the fields out.")
    public static final String YAML_MERGE_KEY = "YAML_MERGE_KEY";

    @Doc(
            meaning = "A field name is no plain text, or kubectl would read it as a boolean or a number.",
            remedy = "Put the name in quotes.")
    public static final String YAML_KEY = "YAML_KEY";

    @Doc(meaning = "An object has the same field twice.", remedy = "Remove one of the two.")
    public static final String YAML_DUPLICATE_KEY = "YAML_DUPLICATE_KEY";

    @Doc(
            meaning = "The text has more YAML documents than are allowed.",
            remedy = "Publish one application in each record.")
    public static final String YAML_DOCUMENTS = "YAML_DOCUMENTS";

    @Doc(meaning = "A directive asks for another version of YAML than 1.2.", remedy = "Remove the `%YAML` line.")
    public static final String YAML_VERSION = "YAML_VERSION";

    // Codes for errors in fields

    @Doc(meaning = "A required field is absent.", remedy = "Add the named field.")
    public static final String MISSING = "MISSING";

    @Doc(
            meaning = "A value has the wrong type, such as a number in place of text.",
            remedy = "Write the named type. Put numbers in quotes where text is expected.")
    public static final String TYPE = "TYPE";

    @Doc(
            meaning = "A value is not among the allowed ones, or is out of range.",
            remedy = "Choose one that the message allows.")
    public static final String VALUE = "VALUE";

    @Doc(
            meaning = "A name, label or key breaks Kubernetes' rules for it.",
            remedy = "Use the characters and the length that the message allows.")
    public static final String NAME = "NAME";

    @Doc(meaning = "A field does not exist at this place.", remedy = "Correct its spelling or its indentation.")
    public static final String UNKNOWN_FIELD = "UNKNOWN_FIELD";

    @Doc(
            meaning = "A field would have no effect, such as `manifestFiles` in a record.",
            remedy = "Remove the field. `qonnect publish -f` puts files into the record.")
    public static final String FIELD_NOT_ENFORCED = "FIELD_NOT_ENFORCED";

    @Doc(
            meaning = "A value lacks its unit, or has a unit that does not fit its metric.",
            remedy = "Write the value with its unit, such as `2.4 W` or `0.10 EUR/h`.")
    public static final String UNIT = "UNIT";

    @Doc(
            meaning = "An amount of CPU, memory or storage is not valid.",
            remedy = "Write it as Kubernetes does, such as `100m` or `1.5Gi`.")
    public static final String QUANTITY = "QUANTITY";

    // Codes for errors in applications

    @Doc(
            meaning = "A Kubernetes manifest stands where an Application must be.",
            remedy = "Put it under `manifests` of a component, or publish it with `--name`.")
    public static final String MANIFEST = "MANIFEST";

    @Doc(
            meaning = "What is to be published contains no manifest that can be applied.",
            remedy = "Name the files or the folder of the manifests, as the message says.")
    public static final String NO_MANIFEST = "NO_MANIFEST";

    @Doc(meaning = "A file that is to be published cannot be read.", remedy = "Check its path and its permissions.")
    public static final String NO_FILE = "NO_FILE";

    @Doc(
            meaning = "A weight is negative or infinite, or all weights are 0.",
            remedy = "Give at least one objective a weight above 0.")
    public static final String WEIGHTS = "WEIGHTS";

    @Doc(
            meaning = "The name of the algorithm is reserved, and QONNECT does not offer it.",
            remedy = "Choose `Proportional`, `Borda`, `WeightedSum` or `TOPSIS`.")
    public static final String ALGORITHM_NOT_BUILT = "ALGORITHM_NOT_BUILT";

    @Doc(
            meaning = "The application's namespace is reserved, such as `default` or `kube-system`.",
            remedy = "Set another `metadata.namespace`.")
    public static final String RESERVED_NAMESPACE = "RESERVED_NAMESPACE";

    @Doc(meaning = "Two components have the same name.", remedy = "Rename one of the two.")
    public static final String DUPLICATE_COMPONENT = "DUPLICATE_COMPONENT";

    @Doc(meaning = "`connectivity` names the same target twice.", remedy = "Remove one of the two entries.")
    public static final String DUPLICATE_EDGE = "DUPLICATE_EDGE";

    @Doc(
            meaning = "`connectivity` names a component that the application lacks.",
            remedy = "Correct the name. For another application, write `application` and `service`.")
    public static final String UNKNOWN_COMPONENT = "UNKNOWN_COMPONENT";

    @Doc(
            meaning = "A component names itself under `connectivity`.",
            remedy = "Remove the entry. A component always reaches its own Services.")
    public static final String SELF_EDGE = "SELF_EDGE";

    @Doc(
            meaning = "A component that is called has no fitting Service with a port.",
            remedy = "Add a Service to its manifests, or name an existing one.")
    public static final String NO_SERVICE = "NO_SERVICE";

    @Doc(
            meaning =
                    "A placeholder such as `${store.host}` is misspelt, names a component that is not called, or stands where it is not filled.",
            remedy = "Correct it as the message says, or add the component to `connectivity`.")
    public static final String PLACEHOLDER = "PLACEHOLDER";

    @Doc(
            meaning = "With `fencing: Strict`, a component has objects that the watchdog cannot stop in time.",
            remedy = "Change the object as the message says, or remove `fencing`.")
    public static final String CANNOT_BE_FENCED = "CANNOT_BE_FENCED";

    @Doc(
            meaning =
                    "`spread` or `rollout` is combined with something that cannot work in several clusters, or a version passes objects from or to a spread component.",
            remedy = "Change what the message names, or remove `spread` from the component.")
    public static final String CANNOT_BE_SPREAD = "CANNOT_BE_SPREAD";

    @Doc(
            meaning =
                    "A component with `data` has a PVC, a workload or a store with which its data could not move safely, or a version takes its PVCs or workloads, or removes `data` together with a cluster.",
            remedy = "Change what the message names, or remove `data`, so that the component stays with its PVCs.")
    public static final String CANNOT_MOVE_DATA = "CANNOT_MOVE_DATA";

    // Codes for errors in sealed values

    @Doc(
            meaning = "A sealed value is cut off or changed, or stands elsewhere than under `data` of a Secret.",
            remedy = "Put it under `data` exactly as `qonnect seal` wrote it, or seal the value again.")
    public static final String SEALED_VALUE = "SEALED_VALUE";

    @Doc(
            meaning = "A value was sealed for another namespace, Secret or key of a Secret.",
            remedy = "Seal the clear value again where it stands now.")
    public static final String SEALED_PLACE = "SEALED_PLACE";

    @Doc(
            meaning =
                    "A value was sealed for a key that the federation does not have, or the federation does not seal.",
            remedy = "Seal the clear value for this federation, or have an operator install the keys.")
    public static final String SEALED_KEY = "SEALED_KEY";

    @Doc(
            meaning = "The application has a Secret, and Streams lacks the keys of the federation.",
            remedy = "Have an operator give Streams its key file, and publish again.")
    public static final String SEALING_UNAVAILABLE = "SEALING_UNAVAILABLE";

    @Doc(
            meaning = "A Secret has a clear value, and the federation accepts only sealed ones.",
            remedy = "Change the value, and publish it with the current command line or seal it with `qonnect seal`.")
    public static final String CLEAR_SECRET = "CLEAR_SECRET";

    // Codes for errors in manifests

    @Doc(
            meaning = "An object is cluster-wide, or is of a kind or version that applications may not have.",
            remedy = "Use the kind that the message suggests, or have the clusters' operators apply the object.")
    public static final String KIND_NOT_ALLOWED = "KIND_NOT_ALLOWED";

    @Doc(
            meaning = "An object names another namespace than that of the application.",
            remedy = "Remove its `metadata.namespace`, or publish the application in that namespace.")
    public static final String FOREIGN_NAMESPACE = "FOREIGN_NAMESPACE";

    @Doc(
            meaning =
                    "A Secret has the value `***`, which `history`, `diff` and the API show in place of the real one.",
            remedy = "Write the real value. To go back to an earlier version with its Secrets, use `rollback`.")
    public static final String MASKED_SECRET = "MASKED_SECRET";

    @Doc(
            meaning =
                    "A label or annotation is in the domain `qonnect.io`, and is not the `qonnect.io/callers` of a Service.",
            remedy = "Remove it.")
    public static final String RESERVED_LABEL = "RESERVED_LABEL";

    @Doc(
            meaning = "A pod asks for more than the restricted Pod Security Standard allows.",
            remedy = "Remove the named setting.")
    public static final String POD_SECURITY = "POD_SECURITY";

    @Doc(
            meaning = "An object is listed twice.",
            remedy = "List it once. Shared ConfigMaps and Secrets go wherever their users run.")
    public static final String DUPLICATE_OBJECT = "DUPLICATE_OBJECT";

    @Doc(
            meaning = "A list has the same name twice, such as an environment variable.",
            remedy = "Remove one of the two.")
    public static final String DUPLICATE_ENTRY = "DUPLICATE_ENTRY";

    @Doc(
            meaning = "The selector of a workload does not match its own pods.",
            remedy = "Give the pod template the labels of the selector.")
    public static final String SELECTOR = "SELECTOR";

    @Doc(
            meaning = "A RoleBinding gives rights to others than the application's service accounts.",
            remedy = "Name a ServiceAccount of the application's namespace.")
    public static final String SUBJECT = "SUBJECT";

    @Doc(
            meaning = "The number of replicas is not valid for the component.",
            remedy = "Set `replicas` as the message says.")
    public static final String REPLICAS = "REPLICAS";

    // Codes for errors that concern owners and tenants

    @Doc(
            meaning = "Another application in the namespace has an object of the same kind and name.",
            remedy = "Take the object over with `adopt`, or rename it.")
    public static final String OBJECT_OWNED = "OBJECT_OWNED";

    @Doc(
            meaning = "The application belongs to a resource in a hub cluster.",
            remedy = "Change that resource, or use `--take-over`.")
    public static final String APPLICATION_OWNED = "APPLICATION_OWNED";

    @Doc(
            meaning = "The tenant belongs to a resource in a hub cluster.",
            remedy = "Change that resource, or use `--take-over`.")
    public static final String TENANT_OWNED = "TENANT_OWNED";

    @Doc(
            meaning = "The application has changed since the generation that the record expects.",
            remedy = "Read the application again, and repeat the change.")
    public static final String GENERATION_CONFLICT = "GENERATION_CONFLICT";

    @Doc(
            meaning =
                    "An earlier release made the version from the stored one, and dropped fields that it does not know, such as `spread`.",
            remedy = "Upgrade the command line or gateway, and repeat the change.")
    public static final String EARLIER_EXPORT = "EARLIER_EXPORT";

    @Doc(
            meaning = "A component may run in none of the tenant's clusters.",
            remedy = "Name a cluster that `qonnect get tenants` lists.")
    public static final String TENANT_CLUSTER = "TENANT_CLUSTER";

    @Doc(
            meaning = "The tenant would exceed its quota, or a component requests nothing that the quota could count.",
            remedy = "Set or lower the requests, or ask an operator for a larger quota.")
    public static final String TENANT_QUOTA = "TENANT_QUOTA";

    @Doc(
            meaning = "An object uses a host name that the tenant does not have.",
            remedy = "Use one of the tenant's hosts, or ask an operator for this one.")
    public static final String TENANT_HOST = "TENANT_HOST";

    @Doc(
            meaning = "An object uses something beyond its namespace that no list of the tenant allows.",
            remedy = "Remove the named object or field, or ask an operator to extend the list.")
    public static final String TENANT_OBJECT = "TENANT_OBJECT";

    // Codes for errors in record keys and reports

    @Doc(
            meaning = "The record's key differs from the name in its document.",
            remedy = "Use `namespace/name` for an application and the name for a cluster, or no key.")
    public static final String KEY_MISMATCH = "KEY_MISMATCH";

    @Doc(
            meaning = "A deletion has no valid key.",
            remedy = "Send the null value with the key `namespace/name`, or with the cluster's name.")
    public static final String KEY_MISSING = "KEY_MISSING";

    @Doc(
            meaning = "A record in a cluster's topic of reports is no valid report.",
            remedy = "Check the version of the agent, and who else writes to the topic.")
    public static final String REPORT = "REPORT";

    @Doc(meaning = "A cluster reports more than 5,000 nodes.", remedy = "Split the cluster.")
    public static final String TOO_MANY_NODES = "TOO_MANY_NODES";

    private ErrorCodes() {}
}
