package io.qonnect.gateway.command;

import io.qonnect.kb.name.AppKey;
import java.util.List;

/** Command lines that together run every served command, in each of its ways to print. */
final class CommandLines {
    private static final String READING = """
get apps
get apps -o wide --show-labels
get apps -o yaml
get apps -o json
get apps -A -o jsonpath={.items[*].spec.components[*].manifests[*]}
get apps -o custom-columns=VALUES:.spec.components[*].manifests[*].stringData
get app APP -o yaml
get components -o json
get components APP -o wide
get sites -o json
get pods -o json
get pods --cluster CLUSTER
get claims -o json
get clusters -o json
get clusters -o wide
get leads -o json
get tenants -o json
get sources -o json
top apps -o json
top clusters -o json
describe app APP
describe app -A
describe cluster -A
explain APP
explain APP -o json
events --last 10000
events APP -o json
events CLUSTER --last 10000
logs APP
doctor --details
doctor -o json
history APP
history APP -o json
diff APP
rollout status APP --watch=false
rollout history APP
rollout promote APP
rollout skip APP edge-cost
report --since 3650d -o json
report APP --since 3650d
report --by-month --since 3650d
resume --deletions --dry-run
""";

    private static final String PREVIEWING = """
whatif --lost CLUSTER --all -o json
whatif --drain CLUSTER --all
whatif --weights APP:cost=1
whatif --tier APP=edge
advise --preview --time-limit 1s
advise APP --time-limit 1s -o json
diff -f -
publish -f - --dry-run=server
apply -f - --dry-run=server -o yaml
rollback APP --dry-run=server
rollout undo APP --dry-run=server -o json
set qos APP cost=1 --dry-run=server
set placement APP --tier edge --dry-run=server
move APP CLUSTER --dry-run=server
""";

    private static final String CHANGING = """
publish -f -
set qos APP cost=1
set placement APP --tier any
move APP CLUSTER
rollback APP
pause APP --timeout 1ms
unpause APP --timeout 1ms
resume APP
resume
resume --deletions
set cluster CLUSTER region=north
set tenant hello --cpu 8
delete tenant hello
cordon CLUSTER
drain CLUSTER
drain CLUSTER --timeout 1ms
describe cluster CLUSTER
uncordon CLUSTER
revoke CLUSTER --dry-run
revoke CLUSTER --timeout 1ms
revoke CLUSTER --undo
delete app APP
history APP
rollback APP
""";

    private CommandLines() {}

    /** Returns the lines that only read. */
    static List<String> reading(AppKey application, String cluster) {
        return fill(READING, application, cluster);
    }

    /** Returns all lines, those that change something last. */
    static List<String> all(AppKey application, String cluster) {
        return fill(READING + PREVIEWING + CHANGING, application, cluster);
    }

    private static List<String> fill(String lines, AppKey application, String cluster) {
        return lines.replace("APP", application.toString())
                .replace("CLUSTER", cluster)
                .lines()
                .toList();
    }
}
