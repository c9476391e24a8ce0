/* What does Elasticsearch's own allocator do when a data node is lost? No server runs.
 * This reads one layout of layouts.py per line, and writes it back with the results. Sizes are in GB. */
import java.io.*;
import java.net.InetAddress;
import java.util.*;
import java.util.function.Predicate;
import org.elasticsearch.action.ActionListener;
import org.elasticsearch.cluster.*;
import org.elasticsearch.cluster.metadata.*;
import org.elasticsearch.cluster.node.*;
import org.elasticsearch.cluster.routing.*;
import org.elasticsearch.cluster.routing.allocation.*;
import org.elasticsearch.cluster.routing.allocation.allocator.*;
import org.elasticsearch.cluster.routing.allocation.decider.*;
import org.elasticsearch.common.Strings;
import org.elasticsearch.common.logging.LogConfigurator;
import org.elasticsearch.common.settings.*;
import org.elasticsearch.common.transport.TransportAddress;
import org.elasticsearch.common.xcontent.XContentHelper;
import org.elasticsearch.index.IndexVersion;
import org.elasticsearch.snapshots.SnapshotShardSizeInfo;
import org.elasticsearch.telemetry.metric.MeterRegistry;
import org.elasticsearch.threadpool.*;
import org.elasticsearch.xcontent.json.JsonXContent;
import org.elasticsearch.xpack.cluster.routing.allocation.DataTierAllocationDecider;

public class Allocator implements ShardsAllocator, ShardRoutingRoleStrategy {
    static final int MOST_ROUNDS = 500;
    static ThreadPool clock;

    final Map<String, Map<String, Object>> nodes, indices;
    final AllocationDeciders deciders;
    final BalancedShardsAllocator balancer;
    final DesiredBalanceComputer computer;
    final DesiredBalanceReconciler reconciler;
    final AllocationService service;
    DesiredBalance desired = DesiredBalance.INITIAL;
    ClusterState state;
    ClusterInfo info;

    Allocator(Map<String, Object> layout) {
        nodes = cast(layout.get("nodes"));
        indices = cast(layout.get("indices"));
        Settings settings = settingsOf(layout, "cluster.routing.allocation.") // A slow machine must not change the result.
            .put(DesiredBalanceComputer.MAX_BALANCE_COMPUTATION_TIME_DURING_INDEX_CREATION_SETTING.getKey(), "1h").build();
        var known = new ClusterSettings(settings, ClusterSettings.BUILT_IN_CLUSTER_SETTINGS);
        var rules = new ArrayList<>(ClusterModule.createAllocationDeciders(settings, known, List.of()));
        rules.add(DataTierAllocationDecider.INSTANCE);
        deciders = new AllocationDeciders(rules);
        balancer = new BalancedShardsAllocator(known);
        computer = new DesiredBalanceComputer(known, clock, balancer);
        reconciler = new DesiredBalanceReconciler(known, clock, MeterRegistry.NOOP);
        service = new AllocationService(deciders, this, () -> info, () -> SnapshotShardSizeInfo.EMPTY, this);
        service.setExistingShardsAllocators(Map.of("gateway_allocator", new NoOldFiles()));
    }

    /* The two halves of the desired-balance allocator, without the thread between them. */
    public void allocate(RoutingAllocation allocation) {
        var input = DesiredBalanceInput.create(desired.lastConvergedIndex() + 1, allocation);
        desired = computer.compute(desired, input, new LinkedList<>(), any -> true);
        reconciler.reconcile(desired, allocation);
    }

    void createCluster() throws IOException {
        var members = DiscoveryNodes.builder();
        int port = 1; // Addresses must differ. Nothing listens or connects.
        for (String name : new TreeSet<>(nodes.keySet())) {
            var roles = new HashSet<DiscoveryNodeRole>();
            for (String role : nodes.get(name).get("roles").toString().split(" "))
                roles.add(DiscoveryNodeRole.getRoleFromRoleName(role));
            var attributes = new HashMap<String, String>();
            nodes.get(name).forEach((key, value) -> attributes.put(key, value.toString()));
            attributes.keySet().removeAll(Set.of("roles", "disk", "other", "ip"));
            var address = InetAddress.getByName((String) nodes.get(name).getOrDefault("ip", "127.0.0.1"));
            members.add(new DiscoveryNode(name, name, new TransportAddress(address, port++), attributes, roles, null));
        }
        var metadata = Metadata.builder();
        var routing = RoutingTable.builder(this);
        indices.forEach((name, index) -> {
            var settings = settingsOf(index, "index.").put("index.version.created", IndexVersion.current()).put("index.uuid", name)
                .put("index.unassigned.node_left.delayed_timeout", "0").put(DataTier.TIER_PREFERENCE, (String) index.get("tier"));
            var created = IndexMetadata.builder(name).settings(settings)
                .numberOfShards((int) index.get("shards")).numberOfReplicas((int) index.get("replicas")).build();
            metadata.put(created, false);
            routing.addAsNew(created);
        });
        state = ClusterState.builder(ClusterName.DEFAULT).nodes(members).metadata(metadata).routingTable(routing).build();
    }

    /* Tells the allocator the sizes and disks, and returns each disk's use in percent. */
    Map<String, Double> measure() {
        var disks = new HashMap<String, DiskUsage>();
        var sizes = new HashMap<String, Long>();
        var paths = new HashMap<ClusterInfo.NodeAndShard, String>();
        var percent = new TreeMap<String, Double>();
        for (RoutingNode node : state.getRoutingNodes()) {
            String name = node.nodeId();
            long total = bytes(nodes.get(name).get("disk")), used = bytes(nodes.get(name).getOrDefault("other", 0));
            for (ShardRouting copy : node) {
                long size = bytes(indices.get(copy.getIndexName()).get("size"));
                used += size;
                sizes.put(ClusterInfo.shardIdentifierFromRouting(copy), size);
                paths.put(ClusterInfo.NodeAndShard.from(copy), "/data");
            }
            disks.put(name, new DiskUsage(name, name, "/data", total, Math.max(0, total - used)));
            percent.put(name, Math.round(1e4 * used / total) / 100.0);
        }
        info = new ClusterInfo(disks, disks, sizes, Map.of(), paths, Map.of());
        return percent;
    }

    /* Reroutes until nothing changes. In each round, every running recovery finishes. */
    Map<String, Object> settle() {
        var result = new TreeMap<String, Object>();
        int quietRounds = 0;
        for (int round = 0; quietRounds < 2 && round < MOST_ROUNDS; round++) {
            result.put("disks", measure());
            state = service.reroute(state, "oracle", ActionListener.noop());
            var running = new ArrayList<ShardRouting>();
            state.getRoutingNodes().forEach(node -> Collections.addAll(running, node.initializing()));
            state = service.applyStartedShards(state, running);
            quietRounds = running.isEmpty() ? quietRounds + 1 : 0;
        }
        result.put("settled", quietRounds == 2);
        result.put("unassigned", state.getRoutingNodes().unassigned().size());
        result.put("result", state.getRoutingNodes().hasUnassignedShards() ? "stuck" : "green");
        result.put("rules", decidingRules());
        return result;
    }

    /* For each stuck copy, the rule that stops the node which comes closest to taking it. */
    Set<String> decidingRules() {
        var allocation = new RoutingAllocation(deciders, state, info, SnapshotShardSizeInfo.EMPTY, 0);
        allocation.debugDecision(true);
        var order = List.of("disk_threshold", "shards_limit", "awareness", "same_shard", "filter", "data_tier");
        var byOrder = Comparator.<String>comparingInt(order::indexOf);
        var rules = new TreeSet<String>();
        for (ShardRouting copy : state.getRoutingNodes().unassigned())
            rules.add(state.getRoutingNodes().stream()
                .map(node -> deciders.canAllocate(copy, node, allocation).getDecisions().stream()
                    .filter(decision -> decision.type() == Decision.Type.NO).map(Decision::label).max(byOrder).orElse("none"))
                .min(byOrder).orElse("no_node"));
        return rules;
    }

    /* For each index and shard, the nodes; the primary's is first. */
    Map<String, Object> placement() {
        var placement = new TreeMap<String, Object>();
        for (IndexRoutingTable index : state.routingTable())
            placement.put(index.getIndex().getName(), index.allShards().map(shard -> shard.activeShards().stream()
                .sorted(Comparator.comparing(copy -> !copy.primary())).map(ShardRouting::currentNodeId).toList()).toList());
        return placement;
    }

    Map<String, Object> loseEachNode() throws IOException {
        createCluster();
        var start = settle();
        var placement = placement();
        var losses = new TreeMap<String, Object>();
        ClusterState whole = state;
        DesiredBalance desiredWhenWhole = desired;
        if (start.get("result").equals("green"))
            for (String lost : new TreeSet<>(whole.nodes().getDataNodes().keySet())) {
                desired = desiredWhenWhole;
                state = ClusterState.builder(whole).nodes(DiscoveryNodes.builder(whole.nodes()).remove(lost)).build();
                state = service.disassociateDeadNodes(state, false, "lost");
                losses.put(lost, settle());
            }
        return Map.of("start", start, "placement", placement, "losses", losses);
    }

    public static void main(String[] args) throws IOException {
        LogConfigurator.configureESLogging();
        clock = new ThreadPool(Settings.builder().put("node.name", "oracle").build(), MeterRegistry.NOOP, new DefaultBuiltInExecutorBuilders());
        try (var input = new BufferedReader(new InputStreamReader(System.in))) {
            for (String line; (line = input.readLine()) != null;) {
                var layout = XContentHelper.convertToMap(JsonXContent.jsonXContent, line, true);
                layout.putAll(new Allocator(layout).loseEachNode());
                System.out.println(Strings.toString(JsonXContent.contentBuilder().map(layout)));
            }
        } finally {
            clock.shutdownNow();
        }
    }

    static Settings.Builder settingsOf(Map<String, Object> owner, String prefix) {
        return Settings.builder().loadFromMap(cast(owner.getOrDefault("settings", Map.of()))).normalizePrefix(prefix);
    }

    static long bytes(Object gigabytes) { return (long) (((Number) gigabytes).doubleValue() * 1e9); }
    @SuppressWarnings("unchecked") static <T> T cast(Object value) { return (T) value; }
    public ShardAllocationDecision decideShardAllocation(ShardRouting copy, RoutingAllocation a) { return balancer.decideShardAllocation(copy, a); }
    public ShardRouting.Role newEmptyRole(int copy) { return ShardRouting.Role.DEFAULT; }
    public ShardRouting.Role newReplicaRole() { return ShardRouting.Role.DEFAULT; }

    /* Stands in for the gateway, which would ask the nodes for old files of a shard. There are none.
     * As on a server, a lost copy is set aside while no node may take it. */
    static class NoOldFiles implements ExistingShardsAllocator {
        public void allocateUnassigned(ShardRouting copy, RoutingAllocation a, UnassignedAllocationHandler handler) {
            if (copy.unassignedInfo().reason() == UnassignedInfo.Reason.INDEX_CREATED)
                return;
            var answer = copy.primary() ? Decision.Type.NO : org.elasticsearch.gateway.ReplicaShardAllocator.canBeAllocatedToAtLeastOneNode(copy, a).decision().type();
            if (answer != Decision.Type.YES)
                handler.removeAndIgnore(UnassignedInfo.AllocationStatus.fromDecision(answer), a.changes());
        }
        public AllocateUnassignedDecision explainUnassignedShardAllocation(ShardRouting copy, RoutingAllocation a) { return AllocateUnassignedDecision.NOT_TAKEN; }
        public void beforeAllocation(RoutingAllocation a) {}
        public void afterPrimariesBeforeReplicas(RoutingAllocation a, Predicate<ShardRouting> isRelevant) {}
        public void applyStartedShards(List<ShardRouting> copies, RoutingAllocation a) {}
        public void applyFailedShards(List<FailedShard> copies, RoutingAllocation a) {}
        public void cleanCaches() {}
        public int getNumberOfInFlightFetches() { return 0; }
    }
}
