-- The tables and views of a recording.
--
-- Clocks: every time is an integer of microseconds. An instant is on CLOCK_MONOTONIC of the recording
-- host unless its column is named *_utc_us (since 1970). A session holds the anchors that tie the two
-- clocks together.
--
-- An interval from lo to hi says: it happened at some moment between them. A hi of NULL says: not seen
-- by the time recording it stopped (timed out, right-censored).

PRAGMA application_id = 1380600142;  -- "RJIN" = 0x524A494E
PRAGMA user_version = 11000;  -- the format: the first version of rejoin that reads it, 1.10.0

-- One plan, run in one or more sessions.
CREATE TABLE study (
    study_id      INTEGER PRIMARY KEY,    -- number of the study in this file
    uuid          TEXT NOT NULL UNIQUE,   -- made when the study is created
    name          TEXT NOT NULL,          -- plan: study.name
    objective     TEXT,                   -- plan: study.objective
    operator      TEXT,                   -- plan: study.operator, else the account that ran it
    plan_file     TEXT,                   -- the plan's file name, without folders
    plan_text     TEXT NOT NULL,          -- the plan as it was read
    plan_json     TEXT NOT NULL,          -- canonical: defaults filled in, --set applied, keys sorted, no spaces
    plan_sha256   TEXT NOT NULL,          -- SHA-256 of plan_json
    seed          INTEGER NOT NULL,       -- of the order and of the pauses
    trials_planned INTEGER NOT NULL,      -- trials the schedule holds, warm-up included; more once the study was extended
    created_utc_us INTEGER NOT NULL,      -- when it was first recorded
    finished_utc_us INTEGER,              -- NULL: the schedule is not through
    -- what an auditor asks of a study, as its plan says it; NULL: not said
    hypothesis    TEXT,                   -- plan: study.hypothesis
    rto_us        INTEGER CHECK (rto_us > 0),  -- plan: study.rto, the recovery time objective
    scope         TEXT,                   -- plan: study.scope
    environment   TEXT,                   -- plan: study.environment
    approver      TEXT,                   -- plan: study.approver
    ticket        TEXT,                   -- plan: study.ticket
    remarks       TEXT                    -- plan: study.remarks
) STRICT;

-- One run of the collector on a study; --resume adds another.
CREATE TABLE session (
    session_id    INTEGER PRIMARY KEY,    -- number of the session
    study_id      INTEGER NOT NULL REFERENCES study,  -- the study it is a run of
    tool_version  TEXT NOT NULL,          -- version of rejoin-collector
    command_line  TEXT NOT NULL,          -- JSON array
    libraries     TEXT NOT NULL,          -- JSON object: name -> version
    host          TEXT NOT NULL,          -- name of the recording host
    kernel        TEXT NOT NULL,          -- uname: system, release, version, machine
    cpu           TEXT NOT NULL,          -- model name
    n_cpu         INTEGER NOT NULL,       -- processors online
    memory_bytes  INTEGER NOT NULL,       -- main memory
    sysctls       TEXT NOT NULL,          -- JSON object: name -> value, those that bear on failover times
    pid           INTEGER NOT NULL,       -- process id of the collector
    work_dir      TEXT,                   -- local driver: the folder that holds its nodes; with hooks.apply: the folder in which the hooks run
    start_mono_us INTEGER NOT NULL,       -- first anchor: the two clocks read together
    start_utc_us  INTEGER NOT NULL,       -- wall clock at start_mono_us
    start_error_us INTEGER NOT NULL,      -- the tie is true to within this
    end_mono_us   INTEGER,                -- last anchor; NULL: the session was cut off (or still runs)
    end_utc_us    INTEGER,                -- wall clock at end_mono_us
    end_error_us  INTEGER,                -- as start_error_us, for the last anchor
    ended_by      TEXT                    -- finished, interrupted, failed, killed (noted by heal or resume)
        CHECK (ended_by IN ('finished', 'interrupted', 'failed', 'killed')),
    account       TEXT,                   -- that ran the collector
    -- the recording host's clocks, as its kernel reports them; NULL: not read
    clock_source  TEXT,                   -- of the kernel: tsc, kvm-clock, hpet, ...; NULL: not read
    start_synchronised INTEGER CHECK (start_synchronised IN (0, 1)),  -- 1: the wall clock was disciplined at the start (adjtimex)
    start_est_error_us INTEGER,           -- estimated error of the wall clock then; means little where it was not synchronised; NULL: not read
    start_max_error_us INTEGER,           -- the most that the error could be then
    end_synchronised INTEGER CHECK (end_synchronised IN (0, 1)),  -- as start_synchronised, at the end
    end_est_error_us INTEGER,             -- as start_est_error_us, at the end
    end_max_error_us INTEGER,             -- as start_max_error_us, at the end
    reason        TEXT,                   -- why it ended, where it did not finish
    trials        INTEGER,                -- planned of each arm; more than the session before had: it extended the study; NULL: it was refused
    head_before   BLOB                    -- study_seal.head when it began; NULL: the study's first session
) STRICT;

-- One Elasticsearch or OpenSearch cluster that trials ran on. If a driver makes its own nodes, a resumed study
-- gets new clusters: same label, another uuid. Each variant of an existing cluster has a row, and each session of such
-- a study adds one with the label "(as found)", which has no nodes: see schema/README.md.
CREATE TABLE cluster (
    cluster_id    INTEGER PRIMARY KEY,    -- number of the cluster
    study_id      INTEGER NOT NULL REFERENCES study,  -- the study it was used in
    label         TEXT NOT NULL,          -- the driver's name for it, "3-master-eligible"
    driver        TEXT NOT NULL,          -- what found, stopped and started its nodes: local, docker, command, none
    uuid          TEXT,                   -- cluster_uuid as the nodes report it; NULL until it was seen
    product       TEXT,                   -- elasticsearch, opensearch
    version       TEXT,                   -- as its nodes report it; NULL until seen
    master_eligible INTEGER NOT NULL,     -- how many of its nodes may become master
    n_nodes       INTEGER NOT NULL,       -- nodes in all
    settings      TEXT NOT NULL,          -- JSON object: what the plan sets on it (settings, heap, JVM options)
    n_indices     INTEGER NOT NULL DEFAULT 0,  -- made by the plan (factors.indices): the size of the cluster state
    insecure      INTEGER NOT NULL DEFAULT 0 CHECK (insecure IN (0, 1)),  -- 1: its certificates were not checked (cluster.tls.insecure)
    UNIQUE (study_id, label, uuid)
) STRICT;

-- A node of a cluster.
CREATE TABLE node (
    node_id       INTEGER PRIMARY KEY,    -- number of the node
    cluster_id    INTEGER NOT NULL REFERENCES cluster,  -- the cluster it is in
    ordinal       INTEGER NOT NULL CHECK (ordinal BETWEEN 0 AND 127),  -- its number in samples
    name          TEXT NOT NULL,          -- node.name
    http_url      TEXT NOT NULL,          -- where it is polled; never with credentials
    master_eligible INTEGER NOT NULL CHECK (master_eligible IN (0, 1)),  -- 1: may become master
    roles         TEXT,                   -- JSON array as the cluster reports them; NULL until seen
    persistent_id TEXT,                   -- the node id that outlives a restart; NULL until seen
    version       TEXT,                   -- of the product, as the node reports it; NULL until seen
    jvm           TEXT,                   -- version of its Java; NULL until seen
    UNIQUE (cluster_id, ordinal),
    UNIQUE (cluster_id, name)
) STRICT;

-- One combination of the plan's factors, which reports call a set-up.
CREATE TABLE arm (
    arm_id        INTEGER PRIMARY KEY,    -- number of the arm
    study_id      INTEGER NOT NULL REFERENCES study,  -- the study it is in
    ordinal       INTEGER NOT NULL,       -- 0, 1, ... in the order of the plan
    cluster       TEXT NOT NULL,          -- cluster.label: where its trials are run
    master_eligible INTEGER NOT NULL,     -- factor: master-eligible nodes
    fault         TEXT NOT NULL,          -- factor: what is done to the node: stop, kill, ...
    target        TEXT NOT NULL,          -- factor: to which node: master, non_master, ...
    factors       TEXT NOT NULL,          -- JSON object of every factor and its level, these three included
    UNIQUE (study_id, ordinal)
) STRICT;

-- One place of the schedule, run once. If a trial was cut off, it stays as aborted and its place is run again.
CREATE TABLE trial (
    trial_id      INTEGER PRIMARY KEY CHECK (trial_id BETWEEN 1 AND 2097151),  -- number of the trial
    study_id      INTEGER NOT NULL REFERENCES study,  -- the study it is in
    session_id    INTEGER NOT NULL REFERENCES session,  -- the session that ran it
    arm_id        INTEGER NOT NULL REFERENCES arm,  -- the combination of factors that it tries
    cluster_id    INTEGER NOT NULL REFERENCES cluster,  -- the cluster that it ran on
    position      INTEGER NOT NULL,       -- 1, 2, ... in the schedule
    block         INTEGER NOT NULL,       -- 1, 2, ... round of the interleaving
    warmup        INTEGER NOT NULL CHECK (warmup IN (0, 1)),  -- 1: kept, but left out of the figures
    base_us       INTEGER NOT NULL,       -- the instant from which sample.done_us counts
    end_us        INTEGER,                -- when it ended; NULL: still runs, or was cut off
    start_utc_us  INTEGER,                -- wall clock at base_us; NULL: not read
    end_utc_us    INTEGER,                -- wall clock at end_us
    anchor_error_us INTEGER,              -- both are true to within this; NULL: not read, or not known of the nodes whose logs were read
    outcome       TEXT                    -- recovered, no_reelection, no_rejoin, disturbed (something happened that the plan did not call for), gate_failed, aborted, instrument_error; NULL while it runs
        CHECK (outcome IN ('recovered', 'no_reelection', 'no_rejoin', 'disturbed', 'gate_failed', 'aborted', 'instrument_error')),
    reason        TEXT,                   -- in plain words, where the outcome is not recovered
    diagnosis     TEXT,                   -- why a node did not come back: cluster_name, seed_hosts, other_cluster, locked_data, port_in_use, no_quorum, bootstrap_check, disk_full, bad_setting, memory, certificate, version; NULL: it did, or nothing is known
    victim_node_id INTEGER REFERENCES node,  -- the (first) node that the fault was done to; step has all
    old_master_node_id INTEGER REFERENCES node,  -- elected before the fault
    new_master_node_id INTEGER REFERENCES node,  -- the one that stayed in office until the node was started again
    old_ephemeral_id TEXT,                -- the victim's before the fault: only another one is a rejoin
    term_before   INTEGER,                -- election term before the fault
    term_after    INTEGER,                -- election term of the new master
    masters       INTEGER,                -- new masters that the survivors showed before the node was started again: 1 is a clean election
    deposed       INTEGER,                -- masters that won an election and lost it before any node applied their state; NULL: not every survivor's log was read
    masters_after INTEGER,                -- changes to another master after the node was started again
    joins         INTEGER,                -- how often the nodes that came back joined: once for each is right
    drops         INTEGER                 -- how often they were dropped again: 0 is right
) STRICT;
CREATE INDEX trial_by_study ON trial (study_id, position);

-- What the collector did to a node. The row is on disk before the action starts. rejoin heal looks for rows
-- without undone_us whose node should be up.
CREATE TABLE step (
    step_id       INTEGER PRIMARY KEY,    -- number of the step
    session_id    INTEGER NOT NULL REFERENCES session,  -- the session that did it
    trial_id      INTEGER REFERENCES trial,  -- the trial it is part of; NULL: none
    node_id       INTEGER NOT NULL REFERENCES node,  -- the node it was done to
    action        TEXT NOT NULL,          -- start, stop, kill, pause, resume, cut, mend; vanish: taken away with its machine; freeze: its disk hangs, thaw; exclude, include: from voting and back; noop: nothing, marks the phases of a trial without a fault; before_stop, after_rejoin: the hooks of a runbook; vary, try, apply, restore: the variants of a study
    role          TEXT NOT NULL CHECK (role IN ('ends', 'silences', 'vote', 'changes', 'returns', 'nothing')),  -- what it does to the node: ends, silences, vote, changes, returns or nothing
    undoes_step_id INTEGER REFERENCES step,  -- the step that this one undoes (start undoes stop and kill, ...)
    intent_us     INTEGER NOT NULL,       -- when it was decided; the row is on disk before the deed
    issued_us     INTEGER,                -- just before the driver's call
    done_us       INTEGER,                -- the call had returned; NULL with an error: it was given up, and may still take effect
    gone_lo_us    INTEGER,                -- the node's process ended after this
    gone_hi_us    INTEGER,                -- and not after this
    undone_us     INTEGER,                -- when what undoes it was seen to have worked
    error         TEXT                    -- what the driver said, if it failed
) STRICT;
CREATE INDEX step_by_trial ON step (trial_id);

-- What has to be undone yet.
CREATE VIEW open_step AS
SELECT * FROM step WHERE undone_us IS NULL AND undoes_step_id IS NULL AND role <> 'nothing';

-- The nodes that a trial took at the same time, and whether the others went on. A cascade has several rounds.
CREATE TABLE loss (
    trial_id      INTEGER NOT NULL REFERENCES trial,  -- number of the trial
    round         INTEGER NOT NULL,       -- 1, 2, ...
    taken         TEXT NOT NULL,          -- JSON array: names of the nodes taken in this round; of a partition, those on the cut-off side
    n_lost        INTEGER NOT NULL,       -- nodes taken up to and with this round
    voters_before TEXT NOT NULL,          -- JSON array: names in the voting configuration just before
    left_out      TEXT NOT NULL,          -- JSON array: master-eligible nodes that were up and not in it
    predicted     INTEGER NOT NULL CHECK (predicted IN (0, 1)),  -- 1: what is left of voters_before is more than half of it; of a partition: on one of its sides
    worst         INTEGER NOT NULL CHECK (worst IN (0, 1)),  -- the same, had all nodes taken been voters; 0 beside survived 1 is a lucky choice
    survived      INTEGER CHECK (survived IN (0, 1)),  -- 1: the nodes left agreed on a master; 0: they had none; NULL: not known
    voters_after  TEXT,                   -- JSON array: once the nodes left had settled; NULL: they had no master
    reelection_lo_us INTEGER,             -- from this round's fault_issued to the first node left that shows the new master;
    reelection_hi_us INTEGER,             -- NULL: no other master was shown
    cut_off_master TEXT,                  -- partition: whom the cut-off side named at the end of the watch; NULL: nobody, or not all the same
    other_master  TEXT,                   -- partition: whom the other side named
    PRIMARY KEY (trial_id, round)
) STRICT, WITHOUT ROWID;

-- The cluster before a trial's fault and at the trial's end. A trial that did nothing to a node has no rows.
CREATE TABLE cluster_state (
    trial_id      INTEGER NOT NULL REFERENCES trial,  -- the trial
    moment        TEXT NOT NULL CHECK (moment IN ('before', 'after')),  -- before the fault, or after the trial
    health        TEXT,                   -- green, yellow, red; NULL: no node told
    copies_started INTEGER,               -- shard copies in use; NULL: no node told
    copies_recovering INTEGER,            -- shard copies that were initializing
    copies_unassigned INTEGER,            -- shard copies on no node
    nodes         TEXT,                   -- JSON object: name of each member -> its id, version and roles; NULL: no node had a master
    PRIMARY KEY (trial_id, moment)
) STRICT, WITHOUT ROWID;

-- How much data the cluster held before a trial's fault, and what it recovered from then until the trial's end. The
-- indices of rejoin's probes do not count. A trial that ended before its fault has no row, and neither has a watch.
CREATE TABLE amount (
    trial_id      INTEGER PRIMARY KEY REFERENCES trial,  -- the trial
    documents     INTEGER,                -- in the primary shards; NULL: not recorded
    shards        INTEGER,                -- primaries and replicas in use; NULL: not recorded
    held_bytes    INTEGER,                -- size of all these copies on disk; NULL: not recorded
    shards_reused INTEGER,                -- copies that were recovered without receiving a file; NULL: not recorded
    reused_bytes  INTEGER,                -- their size before the fault, plus the files that the other recoveries did not need to receive; NULL: not recorded
    shards_copied INTEGER,                -- copies that received files, on any node; NULL: not recorded
    copied_bytes  INTEGER,                -- size of these files; NULL: not recorded
    exact         INTEGER CHECK (exact IN (0, 1)),  -- 0: the last four figures may lack recoveries, or include some that the trial did not cause; NULL: they were not recorded
    note          TEXT                    -- why figures were not recorded, or are not exact; NULL: all are there, and exact
) STRICT;

-- The data node that a trial kept down until its shards were rebuilt (factors.until). The row is updated during the
-- wait, so it outlives a collector that is killed. If the rebuild was given up, a reading of the disks after the restart
-- replaces the last one before it whenever a disk has become fuller. The indices of rejoin's probes do not count.
CREATE TABLE rebuild (
    trial_id      INTEGER PRIMARY KEY REFERENCES trial,  -- the trial
    node_id       INTEGER NOT NULL REFERENCES node,  -- the node that was kept down
    shards        INTEGER NOT NULL,       -- copies that it held before the fault
    held_bytes    INTEGER,                -- their size; NULL: not known
    receivers     INTEGER NOT NULL,       -- nodes that were expected to receive them
    delay_us      INTEGER NOT NULL,       -- the longest allocation delay of the copies that needed a rebuild
    least_us      INTEGER,                -- the least time that was estimated before the fault; NULL: not known
    total_bytes   INTEGER,                -- size of the receivers' disks; NULL: not known
    expected_used_bytes INTEGER,          -- how much of that was estimated to be in use after the rebuild
    had_write_copy INTEGER CHECK (had_write_copy IN (0, 1)),  -- 1: the node held a copy of the write probe's index; NULL: there is no such probe
    waited_us     INTEGER,                -- the shards were not rebuilt this long after the fault; a finished trial has the metric rebuild instead; NULL: not measured
    used_bytes    INTEGER,                -- of total_bytes, at the last reading before the restart; NULL: not read
    fullest_node  TEXT,                   -- name of the remaining node with the fullest disk at that reading, among those that can take such copies; NULL: not read
    fullest_used_bytes INTEGER,           -- in use on that disk
    fullest_total_bytes INTEGER           -- size of that disk
) STRICT;

-- What rejoin saw change when it applied the variant of a turn. The row is stored with the turn's first trial. The
-- application's duration and its exit code are in its step, which is on disk before the application begins.
CREATE TABLE variant_application (
    trial_id      INTEGER PRIMARY KEY REFERENCES trial,  -- the first trial after it
    intent_us     INTEGER NOT NULL,       -- of its step
    changes       TEXT NOT NULL,          -- JSON object: name of each setting that changed -> [before, after]; null: not set
    settings      TEXT NOT NULL,          -- JSON object: name -> value, of all that were set afterwards
    restarted     INTEGER NOT NULL,       -- nodes that were other processes afterwards
    term_before   INTEGER,                -- election term before it; NULL: not known
    term_after    INTEGER,                -- election term after it; NULL: not known
    bytes_before  INTEGER,                -- size of all shard copies before it; NULL: not known
    bytes_after   INTEGER                 -- their size after it; NULL: not known
) STRICT;

-- Settings in force, as the nodes report them: those that matter for elections, recovery and allocation, and those that
-- the plan sets.
CREATE TABLE effective_setting (
    cluster_id    INTEGER NOT NULL REFERENCES cluster,  -- the cluster
    node_id       INTEGER NOT NULL REFERENCES node,  -- the node that says so
    name          TEXT NOT NULL,          -- of the setting
    value         TEXT NOT NULL,          -- in force
    source        TEXT NOT NULL CHECK (source IN ('node', 'persistent', 'transient', 'index', 'default')),  -- node (its configuration), persistent, transient, index, default
    PRIMARY KEY (cluster_id, node_id, name)
) STRICT, WITHOUT ROWID;

-- A cluster state as a node showed it. If another node shows the same state, it is the same row.
CREATE TABLE snapshot (
    snapshot_id   INTEGER PRIMARY KEY,    -- number of the snapshot
    digest        TEXT NOT NULL UNIQUE,   -- SHA-256 of body
    cluster_uuid  TEXT,                   -- of the cluster, as this state says
    master_id     TEXT,                   -- persistent id of the master named; NULL: no master
    master_name   TEXT,                   -- node name of that master; its id where it is no member
    term          INTEGER,                -- election term of the last applied state
    version       INTEGER,                -- version of the cluster state
    state_uuid    TEXT,                   -- id of the cluster state
    n_members     INTEGER NOT NULL,       -- nodes listed
    body          TEXT NOT NULL           -- canonical JSON (keys sorted, no spaces): cluster_uuid, exclusions, master, members (sorted by id: id, name, ephemeral_id, roles, version), state_uuid, term, version, voters (committed), voters_accepted; with ten members or more, it may be a delta from another body (schema/README.md)
) STRICT;

-- One poll of one node, in the order of the answers. Packed: 20 to 24 bytes a row on disk.
CREATE TABLE sample (
    sample_key    INTEGER PRIMARY KEY,    -- trial_id << 42 | done_us << 7 | node
    trial_id      INTEGER GENERATED ALWAYS AS (sample_key >> 42) VIRTUAL REFERENCES trial,  -- of sample_key: the trial
    done_us       INTEGER GENERATED ALWAYS AS ((sample_key >> 7) & 34359738367) VIRTUAL,  -- of sample_key: when its answer or failure was known, since trial.base_us
    node          INTEGER GENERATED ALWAYS AS (sample_key & 127) VIRTUAL,  -- of sample_key: node.ordinal of the node asked
    late_us       INTEGER NOT NULL,       -- sent this long after it was due
    took_us       INTEGER NOT NULL,       -- from sent to done
    outcome       INTEGER NOT NULL CHECK (outcome BETWEEN 0 AND 3),  -- 0 ok, 1 http_error, 2 net_error, 3 timeout
    snapshot_id   INTEGER REFERENCES snapshot CHECK ((snapshot_id IS NULL) = (outcome <> 0))  -- what the node showed; NULL unless ok
) STRICT;

-- One poll of a node's health (_cluster/health?local=true). Packed like sample.
CREATE TABLE health_poll (
    health_key    INTEGER PRIMARY KEY,    -- trial_id << 42 | done_us << 7 | node
    trial_id      INTEGER GENERATED ALWAYS AS (health_key >> 42) VIRTUAL REFERENCES trial,  -- of health_key: the trial
    done_us       INTEGER GENERATED ALWAYS AS ((health_key >> 7) & 34359738367) VIRTUAL,  -- of health_key: when its answer or failure was known, since trial.base_us
    node          INTEGER GENERATED ALWAYS AS (health_key & 127) VIRTUAL,  -- of health_key: node.ordinal of the node asked
    took_us       INTEGER NOT NULL,       -- from sent to done
    status        INTEGER NOT NULL CHECK (status BETWEEN 0 AND 3)  -- 0 no answer, 1 red, 2 yellow, 3 green
) STRICT;

-- How many polls of one node a trial had, and how they ended. Constraints check that the numbers add up.
CREATE TABLE poll_count (
    trial_id      INTEGER NOT NULL REFERENCES trial,  -- the trial
    node_id       INTEGER NOT NULL REFERENCES node,  -- the node asked
    due           INTEGER NOT NULL,       -- slots that came
    sent          INTEGER NOT NULL,       -- requests sent: due = sent + skipped
    skipped       INTEGER NOT NULL,       -- slots that found the last request still under way
    ok            INTEGER NOT NULL,       -- 200 with a cluster state
    http_error    INTEGER NOT NULL,       -- another status, or a body that is no cluster state
    net_error     INTEGER NOT NULL,       -- refused, reset, cut short
    timeout       INTEGER NOT NULL,       -- no answer in time: sent = ok + http_error + net_error + timeout
    reconnects    INTEGER NOT NULL,       -- requests that needed a new connection
    health        INTEGER NOT NULL,       -- polls of its health: as many rows of health_poll
    PRIMARY KEY (trial_id, node_id),
    CHECK (due = sent + skipped),
    CHECK (sent = ok + http_error + net_error + timeout)
) STRICT, WITHOUT ROWID;

-- One write of the write probe (probe.write in the plan), sent to one node. Packed like sample.
CREATE TABLE write_probe (
    write_key     INTEGER PRIMARY KEY,    -- trial_id << 42 | due_us << 7 | node
    trial_id      INTEGER GENERATED ALWAYS AS (write_key >> 42) VIRTUAL REFERENCES trial,  -- of write_key: the trial
    due_us        INTEGER GENERATED ALWAYS AS ((write_key >> 7) & 34359738367) VIRTUAL,  -- of write_key: when the write was due, since trial.base_us
    node          INTEGER GENERATED ALWAYS AS (write_key & 127) VIRTUAL,  -- of write_key: node.ordinal of the node asked
    number        INTEGER NOT NULL,       -- of the document: its id in the tool's index
    late_us       INTEGER NOT NULL,       -- sent this long after it was due
    took_us       INTEGER NOT NULL,       -- from sent to done
    outcome       INTEGER NOT NULL CHECK (outcome BETWEEN 0 AND 3),  -- 0 ok, 1 http_error, 2 net_error, 3 timeout
    acked         INTEGER GENERATED ALWAYS AS (outcome = 0) VIRTUAL  -- 1: acknowledged (200 or 201)
) STRICT;

-- How many writes a trial had, how they ended, and how many documents were there afterwards. Every trial with
-- a write probe has a row.
CREATE TABLE write_count (
    trial_id      INTEGER PRIMARY KEY REFERENCES trial,  -- the trial
    due           INTEGER NOT NULL,       -- slots that came
    sent          INTEGER NOT NULL,       -- requests sent: due = sent + skipped
    skipped       INTEGER NOT NULL,       -- slots that found the node's last write still under way
    ok            INTEGER NOT NULL,       -- acknowledged: 200 or 201
    http_error    INTEGER NOT NULL,       -- another status
    net_error     INTEGER NOT NULL,       -- refused, reset, cut short
    timeout       INTEGER NOT NULL,       -- no answer in time: sent = ok + http_error + net_error + timeout
    found         INTEGER,                -- of ok: there after the trial; NULL: nobody could tell
    lost          INTEGER,                -- of ok: not there
    period_us     INTEGER NOT NULL,       -- a slot each so often
    end_us        INTEGER NOT NULL,       -- when the last slot was over
    CHECK (due = sent + skipped),
    CHECK (sent = ok + http_error + net_error + timeout),
    CHECK ((found IS NULL) = (lost IS NULL) AND ok = coalesce(found + lost, ok))
) STRICT;

-- Changes of the cluster state that rejoin asked for after the fault, until one was acknowledged
-- (probe.usable).
CREATE TABLE change_probe (
    trial_id      INTEGER NOT NULL REFERENCES trial,  -- the trial
    sent_us       INTEGER NOT NULL,       -- when the collector asked for it
    node_id       INTEGER NOT NULL REFERENCES node,  -- the node asked
    done_us       INTEGER NOT NULL,       -- when its answer or failure was known
    acked         INTEGER NOT NULL CHECK (acked IN (0, 1)),  -- 1: acknowledged
    PRIMARY KEY (trial_id, sent_us)
) STRICT, WITHOUT ROWID;

-- Changes of the cluster state that rejoin asked for while the survivors still named the old master, to find out
-- until when that master worked (probe.usable). Most trials have none.
CREATE TABLE old_master_probe (
    trial_id      INTEGER NOT NULL REFERENCES trial,  -- the trial
    sent_us       INTEGER NOT NULL,       -- when the collector asked for it
    node_id       INTEGER NOT NULL REFERENCES node,  -- the survivor that was asked
    done_us       INTEGER NOT NULL,       -- when its response or failure was known
    acked         INTEGER NOT NULL CHECK (acked IN (0, 1)),  -- 1: acknowledged; the last one may have reached the new master
    PRIMARY KEY (trial_id, sent_us)
) STRICT, WITHOUT ROWID;

-- Something that was observed during a trial, because the plan names it: probe.search, probe.alerts, or one of
-- probe.checks.
CREATE TABLE probe (
    trial_id      INTEGER NOT NULL REFERENCES trial,  -- the trial
    name          TEXT NOT NULL,          -- search, alerts, or the name that the plan gives a check
    kind          TEXT NOT NULL CHECK (kind IN ('search', 'alerts', 'check')),  -- search, alerts, check
    subject       TEXT NOT NULL,          -- what was asked: an index, a URL without credentials, or a command
    required      INTEGER NOT NULL CHECK (required IN (0, 1)),  -- 1: the trial fails unless it passes
    period_us     INTEGER CHECK (period_us > 0),  -- time between two slots; NULL: asked once, after the trial
    end_us        INTEGER NOT NULL,       -- when observing ended
    due           INTEGER NOT NULL,       -- slots that came
    sent          INTEGER NOT NULL,       -- requests sent: due = sent + skipped
    skipped       INTEGER NOT NULL,       -- slots that found the last request still under way
    slowest_us    INTEGER,                -- the longest time from a request to its answer or failure; NULL: nothing was sent
    PRIMARY KEY (trial_id, name),
    CHECK (due = sent + skipped)
) STRICT, WITHOUT ROWID;

-- A time in which a probe got the same kind of answer. The rows of all states but firing follow each other, and cover
-- the time from its first answer to its last. Rows of the state firing lie over them: one for each alert and each time
-- that it fired.
CREATE TABLE probe_interval (
    trial_id      INTEGER NOT NULL REFERENCES trial,  -- the trial
    probe         TEXT NOT NULL,          -- probe.name
    number        INTEGER NOT NULL,       -- 1, 2, ... for each probe, in the order in which they began
    state         TEXT NOT NULL           -- ok, slow, partial, failed, unknown (no answer that makes sense), firing; for alerts, ok only says that the monitoring system answered
        CHECK (state IN ('ok', 'slow', 'partial', 'failed', 'unknown', 'firing')),
    alert         TEXT,                   -- name of the alert; NULL unless firing
    labels        TEXT,                   -- of the alert: a JSON object, keys sorted, no spaces; NULL unless firing
    detail        TEXT,                   -- why the first answer had this state; NULL: nothing to say
    n_answers     INTEGER NOT NULL,       -- requests that ended in this state; firing: answers that listed the alert
    begin_lo_us   INTEGER,                -- it began after this; NULL: it was so at the first answer
    begin_hi_us   INTEGER NOT NULL,       -- and not after this
    end_lo_us     INTEGER NOT NULL,       -- it ended after this
    end_hi_us     INTEGER,                -- and not after this; NULL: it was still so at the last answer
    PRIMARY KEY (trial_id, probe, number),
    CHECK ((alert IS NOT NULL) = (state = 'firing') AND (labels IS NOT NULL) = (state = 'firing'))
) STRICT, WITHOUT ROWID;

-- By how much a survivor's own counters rose between the fault and the restart
-- (_nodes/_local/stats/discovery). They show where the time of an election goes.
CREATE TABLE discovery_stat (
    trial_id      INTEGER NOT NULL REFERENCES trial,  -- the trial
    node_id       INTEGER NOT NULL REFERENCES node,  -- whose counter it is
    name          TEXT NOT NULL,          -- as the node names it, its parts joined by dots: cluster_state_update.success.commit_time_millis, ...; applying_time_millis is the sum over all parts of the node
    value         INTEGER NOT NULL,       -- what it rose by; a counter that did not rise has no row
    PRIMARY KEY (trial_id, node_id, name)
) STRICT, WITHOUT ROWID;

-- One node changed its view of who is master. Derived from the samples.
CREATE TABLE master_change (
    trial_id      INTEGER NOT NULL REFERENCES trial,  -- the trial
    node_id       INTEGER NOT NULL REFERENCES node,  -- the observer
    lo_us         INTEGER NOT NULL,       -- sent of its last answer with the old view
    hi_us         INTEGER NOT NULL,       -- done of its first answer with the new one
    old_master    TEXT,                   -- node name; NULL: none
    new_master    TEXT,                   -- node name; NULL: none
    term          INTEGER,                -- of the new view
    PRIMARY KEY (trial_id, node_id, hi_us)
) STRICT, WITHOUT ROWID;

-- The times that docs/metrics.md lists. Derived from samples, steps and health.
CREATE TABLE metric (
    trial_id      INTEGER NOT NULL REFERENCES trial,  -- the trial
    metric        TEXT NOT NULL,          -- reelection, agreement, rejoin, ...: docs/metrics.md of rejoin lists them
    origin        TEXT NOT NULL,          -- the instant it counts from: fault_issued, fault_done, http_refused, process_gone, start_issued; '' where the metric has its own
    observer      TEXT NOT NULL,          -- node name, '' where it is the whole cluster's
    lo_us         INTEGER NOT NULL,       -- the duration lies in [lo_us, hi_us]
    hi_us         INTEGER,                -- NULL: right-censored, longer than lo_us
    censored      INTEGER NOT NULL CHECK (censored IN (-1, 0, 1)),  -- 1 right: the limit was reached, it is longer than lo_us; -1 left: shorter than hi_us, perhaps nothing (both its ends may lie between the same two answers; noop: the noise floor); 0 no
    PRIMARY KEY (trial_id, metric, origin, observer),
    CHECK ((hi_us IS NULL) = (censored = 1))
) STRICT, WITHOUT ROWID;

-- What a node's own log says about masters, line by line. It does not depend on the polls, and its clock is
-- the wall clock.
CREATE TABLE log_event (
    trial_id      INTEGER NOT NULL REFERENCES trial,  -- the trial
    node_id       INTEGER NOT NULL REFERENCES node,  -- the node whose log it is
    line          INTEGER NOT NULL,       -- 1, 2, ... of log_chunk.lines
    kind          TEXT NOT NULL CHECK (kind IN ('elected', 'applied', 'master_lost', 'checks_failed', 'node_join', 'node_left')),  -- elected, applied, master_lost, checks_failed, node_join, node_left
    utc_us        INTEGER NOT NULL,       -- as logged, cut to whole milliseconds
    lo_us         INTEGER,                -- it was written after this: that millisecond, placed by the trial's anchors; NULL: it cannot be placed (see the incidents)
    hi_us         INTEGER,                -- and not after this
    term          INTEGER,                -- election term that the line names; NULL: none
    state_version INTEGER,                -- version of the cluster state that the line names; NULL: none
    master        TEXT,                   -- elected, applied: node name of the new master; NULL: none
    about         TEXT,                   -- elected, applied: the master before; else the node lost, joined or left
    n_checks      INTEGER,                -- checks_failed: how many
    ago_ms        INTEGER,                -- node_join: removed so long ago, as the master counts
    text          TEXT NOT NULL,          -- the message; a long one is cut, log_chunk has it whole
    PRIMARY KEY (trial_id, node_id, line),
    CHECK ((lo_us IS NULL) = (hi_us IS NULL))
) STRICT, WITHOUT ROWID;
CREATE INDEX log_event_applied ON log_event (trial_id, node_id, master, term, line, lo_us, hi_us) WHERE kind = 'applied';

-- What a node logged during a trial about its start, stop and failure, coordination, and shard allocation.
CREATE TABLE log_chunk (
    trial_id      INTEGER NOT NULL REFERENCES trial,  -- the trial
    node_id       INTEGER NOT NULL REFERENCES node,  -- the node whose log it is
    n_lines       INTEGER NOT NULL,       -- lines
    n_bytes       INTEGER NOT NULL,       -- before compression
    lines         BLOB NOT NULL,          -- zlib (RFC 1950): `zlib.decompress` of Python gives the lines
    PRIMARY KEY (trial_id, node_id)
) STRICT;

-- What went wrong with the measurement, or what you must know to read the figures.
CREATE TABLE incident (
    incident_id   INTEGER PRIMARY KEY,    -- number of the incident
    study_id      INTEGER NOT NULL REFERENCES study,  -- the study
    trial_id      INTEGER REFERENCES trial,  -- the trial; NULL: not one
    kind          TEXT NOT NULL,          -- what went wrong: schema/README.md lists the kinds
    n             INTEGER NOT NULL,       -- how often
    detail        TEXT NOT NULL,          -- in plain words
    at_us         INTEGER                 -- when; NULL: not one moment
) STRICT;

-- Who signed the result, what they found, and how it was resolved. Triggers keep rows from being changed or
-- deleted, unless somebody removes the triggers (schema/SEAL.md).
CREATE TABLE sign_off (
    sign_off_id   INTEGER PRIMARY KEY,    -- number of the sign-off
    study_id      INTEGER NOT NULL REFERENCES study,  -- the study that was signed
    name          TEXT NOT NULL CHECK (name <> ''),  -- who signed, as given
    decision      TEXT CHECK (decision IN ('accepted', 'rejected', 'finding', 'resolved')),  -- accepted, rejected, finding, resolved; NULL: a comment only
    comment       TEXT,                   -- as given; of a finding: what was found; of resolved: how
    finding       INTEGER,                -- 1, 2, ... in the study: the finding that was added, or resolved; NULL: neither
    owner         TEXT,                   -- of a finding: who sees to it
    due           TEXT,                   -- of a finding: until when, YYYY-MM-DD
    signed_utc_us INTEGER NOT NULL,       -- when
    account       TEXT NOT NULL,          -- that ran `rejoin sign`
    host          TEXT NOT NULL,          -- where
    tool_version  TEXT NOT NULL,          -- version of rejoin-collector
    head          BLOB,                   -- study_seal.head at that time: what was signed; NULL: the study was not sealed
    hash          BLOB                    -- SHA-256 of the sign-off before and of this row (schema/SEAL.md)
) STRICT;
CREATE INDEX sign_off_by_study ON sign_off (study_id);
CREATE TRIGGER sign_off_stays BEFORE UPDATE ON sign_off
BEGIN
    SELECT raise(ABORT, 'a sign-off is never changed');
END;
CREATE TRIGGER sign_off_is_kept BEFORE DELETE ON sign_off
BEGIN
    SELECT raise(ABORT, 'a sign-off is never removed');
END;

-- The hash of a finished trial's rows (schema/SEAL.md).
CREATE TABLE seal (
    trial_id      INTEGER PRIMARY KEY REFERENCES trial,  -- the trial
    ordinal       INTEGER NOT NULL,       -- 1, 2, ... in the study: the order in which trials were sealed
    hash          BLOB NOT NULL,          -- SHA-256 of the trial's rows in canonical form
    chain         BLOB NOT NULL,          -- SHA-256 of the chain before, of hash, and of what else is in this row
    sealed_utc_us INTEGER NOT NULL        -- when
) STRICT;

-- The head of a closed study's chain. A key can sign it (schema/SEAL.md).
CREATE TABLE study_seal (
    study_id      INTEGER PRIMARY KEY REFERENCES study,  -- the study
    head          BLOB NOT NULL,          -- SHA-256 of the last chain and of the rows that the trials stand on
    n_trials      INTEGER NOT NULL,       -- trials sealed: none may be missing
    closed_utc_us INTEGER NOT NULL,       -- when
    public_key    BLOB,                   -- Ed25519; NULL: not signed with a key
    signature     BLOB,                   -- Ed25519, of head
    last_sign_off BLOB,                   -- sign_off.hash of the last one: none may be missing; NULL: none
    CHECK ((public_key IS NULL) = (signature IS NULL))
) STRICT;

-- Stands in for study_seal while a study is being recorded, so that a study whose collector was killed can be checked
-- before it is closed (schema/SEAL.md).
CREATE TABLE interim_seal (
    study_id      INTEGER PRIMARY KEY REFERENCES study,  -- the study
    n_incidents   INTEGER NOT NULL,       -- how many of the study's own incidents it covers
    hash          BLOB NOT NULL           -- SHA-256 of the last chain and of the rows that no longer change
) STRICT;

-- Views: the stable interface for other tools. Columns in nanoseconds (*_ns) are those of rejoin 0.1.0.

-- One row a trial.
CREATE VIEW v_trial AS
SELECT t.trial_id,
       s.name AS study,
       a.master_eligible,
       a.fault,
       a.target,
       t.block,
       t.position,
       t.warmup,
       strftime('%Y-%m-%dT%H:%M:%fZ', (e.start_utc_us + t.base_us - e.start_mono_us) / 1000000.0, 'unixepoch') AS started_utc,
       t.outcome,
       t.reason,
       om.name AS old_master,
       nm.name AS new_master,
       t.term_after - t.term_before AS terms,
       t.masters,
       t.deposed,
       t.masters_after,
       t.joins,
       t.drops,
       v.name AS victim,
       a.factors,
       c.label AS cluster,
       c.uuid AS cluster_uuid,
       c.product,
       c.version,
       c.n_nodes,
       (t.end_us - t.base_us) / 1e6 AS took_s,
       s.uuid AS study_uuid,
       t.base_us,
       t.end_us,
       w.ok AS acknowledged_writes,
       w.lost AS lost_writes,
       CASE a.fault WHEN 'noop' THEN
           (SELECT count(1)
            FROM master_change m
            WHERE m.trial_id = t.trial_id
              AND m.hi_us > (SELECT min(p.issued_us) FROM step p WHERE p.trial_id = t.trial_id AND p.undoes_step_id IS NULL))
       END AS false_changes,
       t.base_us * 1000 AS base_ns,
       t.end_us * 1000 AS end_ns
FROM trial t
JOIN study s USING (study_id)
JOIN session e USING (session_id)
JOIN arm a USING (arm_id)
JOIN cluster c ON c.cluster_id = t.cluster_id
LEFT JOIN node v ON v.node_id = t.victim_node_id
LEFT JOIN node om ON om.node_id = t.old_master_node_id
LEFT JOIN node nm ON nm.node_id = t.new_master_node_id
LEFT JOIN write_count w ON w.trial_id = t.trial_id;

-- Tidy: one row per trial, metric, origin and, where it applies, observer. value_s is the middle of the interval.
CREATE VIEW v_metric AS
SELECT m.trial_id,
       s.name AS study,
       a.master_eligible,
       a.fault,
       a.target,
       t.warmup,
       t.outcome,
       m.metric,
       nullif(m.origin, '') AS origin,
       nullif(m.observer, '') AS observer,
       m.lo_us,
       m.hi_us,
       (m.lo_us + m.hi_us) / 2e6 AS value_s,
       m.censored,
       s.uuid AS study_uuid,
       m.lo_us * 1000 AS lo_ns,
       m.hi_us * 1000 AS hi_ns
FROM metric m
JOIN trial t USING (trial_id)
JOIN study s USING (study_id)
JOIN arm a USING (arm_id);

-- Who was master, as each node saw it change.
CREATE VIEW v_master_change AS
SELECT m.trial_id,
       s.name AS study,
       n.name AS observer,
       m.old_master,
       m.new_master,
       m.term,
       m.lo_us,
       m.hi_us,
       (m.lo_us - t.base_us) / 1e6 AS lo_s,
       (m.hi_us - t.base_us) / 1e6 AS hi_s,
       s.uuid AS study_uuid,
       m.lo_us * 1000 AS lo_ns,
       m.hi_us * 1000 AS hi_ns
FROM master_change m
JOIN trial t USING (trial_id)
JOIN study s USING (study_id)
JOIN node n USING (node_id);

-- What the nodes' own logs said of masters.
CREATE VIEW v_log_event AS
SELECT l.trial_id,
       s.name AS study,
       n.name AS node,
       l.line,
       l.kind,
       strftime('%Y-%m-%dT%H:%M:%fZ', l.utc_us / 1000000.0, 'unixepoch') AS logged_utc,
       l.lo_us,
       l.hi_us,
       (l.lo_us - t.base_us) / 1e6 AS lo_s,
       (l.hi_us - t.base_us) / 1e6 AS hi_s,
       l.term,
       l.state_version,
       l.master,
       l.about,
       l.n_checks,
       l.ago_ms,
       l.text,
       s.uuid AS study_uuid,
       l.lo_us * 1000 AS lo_ns,
       l.hi_us * 1000 AS hi_ns
FROM log_event l
JOIN trial t USING (trial_id)
JOIN study s USING (study_id)
JOIN node n USING (node_id);

-- A survivor's polled change to a master beside its own log's line of applying that master's state. The first
-- of the one goes with the first of the other, and so on, where there are as many of both.
CREATE VIEW v_witness AS
SELECT p.trial_id,
       s.name AS study,
       n.name AS observer,
       p.new_master AS master,
       p.term,
       l.line,
       l.lo_us AS log_lo_us,
       l.hi_us AS log_hi_us,
       p.lo_us AS poll_lo_us,
       p.hi_us AS poll_hi_us,
       ((p.lo_us + p.hi_us) - (l.lo_us + l.hi_us)) / 2e6 AS diff_s,
       ((p.hi_us - p.lo_us) + (l.hi_us - l.lo_us)) / 2e6 AS diff_error_s,
       p.hi_us < l.lo_us AS is_early,
       s.uuid AS study_uuid,
       l.lo_us * 1000 AS log_lo_ns,
       l.hi_us * 1000 AS log_hi_ns,
       p.lo_us * 1000 AS poll_lo_ns,
       p.hi_us * 1000 AS poll_hi_ns
FROM master_change p
JOIN log_event l ON l.kind = 'applied' AND l.trial_id = p.trial_id AND l.node_id = p.node_id
                    AND l.master = p.new_master AND l.term = p.term
JOIN trial t ON t.trial_id = p.trial_id
JOIN study s USING (study_id)
JOIN node n ON n.node_id = p.node_id
WHERE l.lo_us IS NOT NULL
  AND p.node_id <> coalesce(t.victim_node_id, 0)
  AND (SELECT count(1) FROM master_change o
       WHERE o.trial_id = p.trial_id AND o.node_id = p.node_id AND o.new_master = p.new_master AND o.term = p.term
         AND o.hi_us < p.hi_us)
    = (SELECT count(1) FROM log_event o
       WHERE o.kind = 'applied' AND o.trial_id = l.trial_id AND o.node_id = l.node_id AND o.master = l.master
         AND o.term = l.term AND o.line < l.line)
  AND (SELECT count(1) FROM master_change o
       WHERE o.trial_id = p.trial_id AND o.node_id = p.node_id AND o.new_master = p.new_master AND o.term = p.term
         AND o.hi_us > p.hi_us)
    = (SELECT count(1) FROM log_event o
       WHERE o.kind = 'applied' AND o.trial_id = l.trial_id AND o.node_id = l.node_id AND o.master = l.master
         AND o.term = l.term AND o.line > l.line);

-- Every poll, unpacked; instants on CLOCK_MONOTONIC.
CREATE VIEW v_sample AS
SELECT p.trial_id,
       n.name AS observer,
       t.base_us + p.done_us - p.took_us - p.late_us AS due_us,
       t.base_us + p.done_us - p.took_us AS sent_us,
       t.base_us + p.done_us AS done_us,
       CASE p.outcome WHEN 0 THEN 'ok' WHEN 1 THEN 'http_error' WHEN 2 THEN 'net_error' ELSE 'timeout' END AS outcome,
       p.snapshot_id,
       (t.base_us + p.done_us - p.took_us - p.late_us) * 1000 AS due_ns,
       (t.base_us + p.done_us - p.took_us) * 1000 AS sent_ns,
       (t.base_us + p.done_us) * 1000 AS done_ns
FROM sample p
JOIN trial t ON t.trial_id = p.trial_id
JOIN node n ON n.cluster_id = t.cluster_id AND n.ordinal = p.node;

-- Every write of the write probe, unpacked; instants on CLOCK_MONOTONIC.
CREATE VIEW v_write AS
SELECT p.trial_id,
       n.name AS node,
       p.number,
       t.base_us + p.due_us AS due_us,
       t.base_us + p.due_us + p.late_us AS sent_us,
       t.base_us + p.due_us + p.late_us + p.took_us AS done_us,
       CASE p.outcome WHEN 0 THEN 'ok' WHEN 1 THEN 'http_error' WHEN 2 THEN 'net_error' ELSE 'timeout' END AS outcome,
       p.acked,
       (t.base_us + p.due_us) * 1000 AS due_ns,
       (t.base_us + p.due_us + p.late_us) * 1000 AS sent_ns,
       (t.base_us + p.due_us + p.late_us + p.took_us) * 1000 AS done_ns
FROM write_probe p
JOIN trial t ON t.trial_id = p.trial_id
JOIN node n ON n.cluster_id = t.cluster_id AND n.ordinal = p.node;

-- The searches, alerts and checks that each trial observed.
CREATE VIEW v_probe AS
SELECT p.trial_id,
       s.name AS study,
       p.name AS probe,
       p.kind,
       p.subject,
       p.required,
       p.period_us / 1e6 AS period_s,
       (p.end_us - (SELECT min(f.issued_us) FROM step f WHERE f.trial_id = p.trial_id AND f.undoes_step_id IS NULL)) / 1e6 AS end_s,
       p.due,
       p.sent,
       p.skipped,
       p.slowest_us / 1e6 AS slowest_s,
       s.uuid AS study_uuid
FROM probe p
JOIN trial t USING (trial_id)
JOIN study s USING (study_id);

-- When each of them was failing or firing, in seconds from the fault.
CREATE VIEW v_probe_interval AS
SELECT i.trial_id,
       s.name AS study,
       i.probe,
       p.kind,
       i.number,
       i.state,
       i.alert,
       i.labels,
       i.detail,
       i.n_answers,
       (i.begin_lo_us - i.fault_us) / 1e6 AS begin_lo_s,
       (i.begin_hi_us - i.fault_us) / 1e6 AS begin_hi_s,
       (i.end_lo_us - i.fault_us) / 1e6 AS end_lo_s,
       (i.end_hi_us - i.fault_us) / 1e6 AS end_hi_s,
       i.begin_lo_us,
       i.begin_hi_us,
       i.end_lo_us,
       i.end_hi_us,
       s.uuid AS study_uuid
FROM (SELECT x.*, (SELECT min(f.issued_us) FROM step f WHERE f.trial_id = x.trial_id AND f.undoes_step_id IS NULL) AS fault_us
      FROM probe_interval x) i
JOIN probe p ON p.trial_id = i.trial_id AND p.name = i.probe
JOIN trial t ON t.trial_id = i.trial_id
JOIN study s USING (study_id);

-- What was done to which node.
CREATE VIEW v_step AS
SELECT p.step_id,
       p.trial_id,
       n.name AS node,
       p.action,
       p.role,
       p.intent_us,
       p.issued_us,
       p.done_us,
       p.gone_lo_us,
       p.gone_hi_us,
       p.undone_us,
       p.error,
       p.intent_us * 1000 AS intent_ns,
       p.issued_us * 1000 AS issued_ns,
       p.done_us * 1000 AS done_ns,
       p.gone_lo_us * 1000 AS gone_lo_ns,
       p.gone_hi_us * 1000 AS gone_hi_ns,
       p.undone_us * 1000 AS undone_ns
FROM step p
JOIN node n USING (node_id);

-- The cluster before and after each trial.
CREATE VIEW v_cluster_state AS
SELECT c.trial_id,
       s.name AS study,
       c.moment,
       c.health,
       c.copies_started,
       c.copies_recovering,
       c.copies_unassigned,
       c.nodes,
       s.uuid AS study_uuid
FROM cluster_state c
JOIN trial t USING (trial_id)
JOIN study s USING (study_id);

-- The data that each trial's cluster held, reused and copied.
CREATE VIEW v_amount AS
SELECT a.trial_id,
       s.name AS study,
       a.documents,
       a.shards,
       a.held_bytes,
       a.shards_reused,
       a.reused_bytes,
       a.shards_copied,
       a.copied_bytes,
       a.exact,
       a.note,
       s.uuid AS study_uuid
FROM amount a
JOIN trial t USING (trial_id)
JOIN study s USING (study_id);

-- The data node that each trial kept down, and how its rebuild went.
CREATE VIEW v_rebuild AS
SELECT r.trial_id,
       s.name AS study,
       n.name AS node,
       CASE WHEN m.censored <= 0 THEN (m.lo_us + m.hi_us) / 2e6 END AS rebuild_s,
       (SELECT min(i.detail) FROM incident i WHERE i.trial_id = r.trial_id AND i.kind = 'not_rebuilt') AS not_rebuilt,
       r.shards,
       r.held_bytes,
       r.receivers,
       r.delay_us,
       r.least_us,
       r.waited_us,
       r.total_bytes,
       r.expected_used_bytes,
       r.used_bytes,
       r.fullest_node,
       r.fullest_used_bytes,
       r.fullest_total_bytes,
       r.had_write_copy,
       s.uuid AS study_uuid
FROM rebuild r
JOIN trial t ON t.trial_id = r.trial_id
JOIN study s ON s.study_id = t.study_id
JOIN node n ON n.node_id = r.node_id
LEFT JOIN metric m ON m.trial_id = r.trial_id AND m.metric = 'rebuild' AND m.origin = 'fault_issued';

-- Each time that rejoin applied a variant, or restored the cluster.
CREATE VIEW v_application AS
SELECT p.step_id,
       s.name AS study,
       p.action,
       CASE WHEN p.action = 'apply' THEN c.label END AS variant,
       a.trial_id,
       p.intent_us,
       (p.done_us - p.issued_us) / 1e6 AS duration_s,
       CASE WHEN p.error LIKE 'exit code %' THEN CAST(substr(p.error, 11) AS INTEGER)
            WHEN p.error IS NULL AND p.done_us IS NOT NULL THEN 0 END AS exit_code,
       p.error,
       a.changes,
       a.restarted,
       a.term_before,
       a.term_after,
       a.bytes_before,
       a.bytes_after,
       s.uuid AS study_uuid
FROM step p
JOIN node n ON n.node_id = p.node_id
JOIN cluster c ON c.cluster_id = n.cluster_id
JOIN study s ON s.study_id = c.study_id
LEFT JOIN (SELECT x.*, t.session_id FROM variant_application x JOIN trial t ON t.trial_id = x.trial_id) a
       ON a.session_id = p.session_id AND a.intent_us = p.intent_us
WHERE p.action IN ('apply', 'restore');

-- Nodes of every cluster.
CREATE VIEW v_node AS
SELECT s.name AS study,
       c.label AS cluster,
       c.uuid AS cluster_uuid,
       c.product,
       n.ordinal,
       n.name AS node,
       n.master_eligible,
       n.roles,
       n.http_url,
       n.persistent_id,
       n.version,
       n.jvm
FROM node n
JOIN cluster c USING (cluster_id)
JOIN study s USING (study_id);

-- What must be known to read the figures.
CREATE VIEW v_incident AS
SELECT i.incident_id,
       s.name AS study,
       i.trial_id,
       i.kind,
       i.n,
       i.detail,
       i.at_us,
       i.at_us * 1000 AS at_ns
FROM incident i
JOIN study s USING (study_id);

-- The study record.
CREATE VIEW v_study AS
SELECT s.name AS study,
       s.uuid AS study_uuid,
       s.objective,
       s.hypothesis,
       s.rto_us / 1e6 AS rto_s,
       s.scope,
       s.environment,
       s.operator,
       s.approver,
       s.ticket,
       s.remarks,
       s.plan_file,
       s.plan_sha256,
       s.seed,
       s.trials_planned,
       (SELECT count(1) FROM trial t WHERE t.study_id = s.study_id) AS trials_recorded,
       strftime('%Y-%m-%dT%H:%M:%fZ', s.created_utc_us / 1000000.0, 'unixepoch') AS created_utc,
       strftime('%Y-%m-%dT%H:%M:%fZ', s.finished_utc_us / 1000000.0, 'unixepoch') AS finished_utc
FROM study s;

-- Every run of the collector, and on what.
CREATE VIEW v_session AS
SELECT e.session_id,
       s.name AS study,
       strftime('%Y-%m-%dT%H:%M:%fZ', e.start_utc_us / 1000000.0, 'unixepoch') AS started_utc,
       (e.end_mono_us - e.start_mono_us) / 1e6 AS took_s,
       e.ended_by,
       e.reason,
       e.tool_version,
       e.command_line,
       e.libraries,
       e.account,
       e.host,
       e.kernel,
       e.cpu,
       e.n_cpu,
       e.memory_bytes,
       e.sysctls,
       e.clock_source,
       e.start_synchronised,
       e.start_est_error_us / 1e6 AS start_est_error_s,
       e.start_max_error_us / 1e6 AS start_max_error_s,
       e.end_synchronised,
       e.end_est_error_us / 1e6 AS end_est_error_s,
       e.end_max_error_us / 1e6 AS end_max_error_s,
       s.uuid AS study_uuid,
       e.trials,
       nullif(lower(hex(e.head_before)), '') AS head_before
FROM session e
JOIN study s USING (study_id);

-- What the nodes say is in force.
CREATE VIEW v_setting AS
SELECT s.name AS study,
       c.label AS cluster,
       c.uuid AS cluster_uuid,
       n.name AS node,
       f.name,
       f.value,
       f.source,
       s.uuid AS study_uuid
FROM effective_setting f
JOIN node n USING (node_id)
JOIN cluster c ON c.cluster_id = f.cluster_id
JOIN study s USING (study_id);

-- Who stands for the result.
CREATE VIEW v_sign_off AS
SELECT o.sign_off_id,
       s.name AS study,
       o.name,
       o.decision,
       o.comment,
       strftime('%Y-%m-%dT%H:%M:%fZ', o.signed_utc_us / 1000000.0, 'unixepoch') AS signed_utc,
       o.account,
       o.host,
       nullif(lower(hex(o.head)), '') AS head,
       s.uuid AS study_uuid,
       o.finding,
       o.owner,
       o.due
FROM sign_off o
JOIN study s USING (study_id);
