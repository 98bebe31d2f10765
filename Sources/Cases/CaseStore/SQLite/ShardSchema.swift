import ReplicaStore

/// The tables of a shard's file. `Protocol/Specs/store.md` explains each.
///
/// Keys are increasing integers, so rows are appended to the end of the B-tree and only small index
/// entries are inserted in the middle. There are no foreign keys, triggers or generated columns:
/// `apply` writes every row explicitly, so that the result does not depend on the SQLite version.
enum ShardSchema {
    /// "CaSh" in ASCII.
    static let applicationID: Int64 = 0x4361_5368
    static let version: Int64 = 16

    static let format = FileFormat(applicationID: applicationID, version: version, schema: sql)

    /// The columns of `cases` and `archived`.
    private static let caseColumns = """
        id INTEGER PRIMARY KEY,
        number INTEGER NOT NULL,
        status INTEGER NOT NULL,
        priority INTEGER NOT NULL,
        channel INTEGER NOT NULL,
        queue TEXT NOT NULL,
        team TEXT NOT NULL,
        assignee TEXT,
        requester TEXT NOT NULL,
        updated_at INTEGER NOT NULL,
        unread INTEGER NOT NULL,
        turn INTEGER NOT NULL,
        queued_at INTEGER NOT NULL,
        closed_at INTEGER,
        shared INTEGER NOT NULL,
        promised_at INTEGER,
        ranked_at INTEGER,
        words TEXT NOT NULL,
        external_id TEXT,
        status_since INTEGER,
        record BLOB NOT NULL
        """

    /// The columns that `cases_tags` and `archived_tags` share.
    private static let tagColumns = """
        tag TEXT NOT NULL, status INTEGER NOT NULL, id INTEGER NOT NULL, team TEXT NOT NULL,
        queue TEXT NOT NULL, channel INTEGER NOT NULL, priority INTEGER NOT NULL
        """

    static let sql = """
        CREATE TABLE meta (
            id INTEGER PRIMARY KEY CHECK (id = 1),
            shard INTEGER NOT NULL,
            applied_index INTEGER NOT NULL,
            applied_term INTEGER NOT NULL,
            shard_time INTEGER NOT NULL,
            last_case_id INTEGER,
            epoch_incarnation INTEGER NOT NULL,
            epoch_term INTEGER NOT NULL,
            night INTEGER NOT NULL,
            night_boundary INTEGER NOT NULL,
            cluster_version INTEGER NOT NULL,
            feed_position INTEGER NOT NULL,
            feed_floor INTEGER NOT NULL,
            counts BLOB NOT NULL,
            configuration BLOB NOT NULL,
            retention BLOB,
            closed_queues BLOB NOT NULL,
            reservations_ended INTEGER NOT NULL,
            erased_index INTEGER NOT NULL,
            suspended_size INTEGER NOT NULL,
            last_number INTEGER NOT NULL,
            shard_count INTEGER NOT NULL
        );
        CREATE TABLE cases (\(caseColumns));
        CREATE INDEX cases_number ON cases (number);
        CREATE INDEX cases_promised ON cases (promised_at, id) WHERE promised_at IS NOT NULL;
        CREATE INDEX cases_updated ON cases (updated_at, id);
        CREATE INDEX cases_waiting ON cases (queue, priority DESC, turn DESC, queued_at, id)
            WHERE status IN (1, 2);
        CREATE INDEX cases_in_turn ON cases (
            priority DESC, turn DESC, queued_at, id, team, assignee, shared
        ) WHERE status IN (1, 2);
        CREATE INDEX cases_elsewhere ON cases (status, queue, team, assignee)
            WHERE status IN (2, 3) OR shared = 1;
        CREATE INDEX cases_needing_help ON cases (queue, id) WHERE turn = 4;
        CREATE INDEX cases_closed ON cases (closed_at, id) WHERE status = 8;
        CREATE INDEX cases_owned ON cases (assignee, status, id, team) WHERE assignee IS NOT NULL;
        CREATE INDEX cases_unread ON cases (assignee, id) WHERE unread = 1;
        CREATE INDEX cases_requested ON cases (requester, id);
        CREATE INDEX cases_words ON cases (closed_at, id, words);
        CREATE INDEX cases_external ON cases (external_id) WHERE external_id IS NOT NULL;
        CREATE INDEX cases_staying ON cases (status, status_since) WHERE status_since IS NOT NULL;
        CREATE TABLE timers (
            at INTEGER NOT NULL,
            case_id INTEGER NOT NULL,
            kind INTEGER NOT NULL,
            PRIMARY KEY (at, case_id, kind)
        ) WITHOUT ROWID;
        CREATE TABLE deliveries (
            case_id INTEGER NOT NULL,
            number INTEGER NOT NULL,
            copy INTEGER NOT NULL,
            next_at INTEGER NOT NULL,
            since INTEGER NOT NULL,
            tries INTEGER NOT NULL,
            awaited INTEGER NOT NULL,
            problem TEXT NOT NULL,
            PRIMARY KEY (case_id, number, copy)
        ) WITHOUT ROWID;
        CREATE INDEX deliveries_next ON deliveries (next_at);
        CREATE TABLE automatic (
            address TEXT PRIMARY KEY,
            hour INTEGER NOT NULL,
            count INTEGER NOT NULL
        ) WITHOUT ROWID;
        CREATE INDEX automatic_hour ON automatic (hour);
        CREATE TABLE refused (
            seq INTEGER PRIMARY KEY,
            at INTEGER NOT NULL,
            key TEXT NOT NULL,
            mail BLOB NOT NULL
        );
        CREATE TABLE tallies (
            queue TEXT NOT NULL,
            team TEXT NOT NULL,
            status INTEGER NOT NULL,
            count INTEGER NOT NULL,
            PRIMARY KEY (queue, team, status)
        ) WITHOUT ROWID;
        CREATE TABLE service (
            id INTEGER PRIMARY KEY CHECK (id = 1),
            version INTEGER NOT NULL,
            queues BLOB NOT NULL
        );
        CREATE TABLE archived (\(caseColumns));
        CREATE INDEX archived_number ON archived (number);
        CREATE INDEX archived_unread ON archived (assignee, id) WHERE unread = 1;
        CREATE INDEX archived_needing_help ON archived (queue, id) WHERE turn = 4;
        CREATE INDEX archived_updated ON archived (updated_at, id);
        CREATE INDEX archived_requested ON archived (requester, id);
        CREATE INDEX archived_words ON archived (closed_at, id, words);
        CREATE INDEX archived_external ON archived (external_id) WHERE external_id IS NOT NULL;
        CREATE TABLE changes (
            position INTEGER PRIMARY KEY,
            at INTEGER NOT NULL,
            case_id INTEGER NOT NULL,
            last_entry INTEGER NOT NULL,
            moves INTEGER NOT NULL,
            head BLOB NOT NULL,
            names BLOB NOT NULL,
            salt BLOB NOT NULL,
            public BLOB NOT NULL,
            staff BLOB NOT NULL
        );
        CREATE INDEX changes_of_case ON changes (case_id, last_entry);
        CREATE TABLE raw (
            case_id INTEGER NOT NULL,
            digest BLOB NOT NULL,
            at INTEGER NOT NULL,
            message BLOB NOT NULL,
            UNIQUE (case_id, digest)
        );
        CREATE INDEX raw_at ON raw (at);
        CREATE TABLE keys (
            seq INTEGER PRIMARY KEY,
            prefix INTEGER NOT NULL,
            at INTEGER NOT NULL,
            digest BLOB NOT NULL,
            request_hash BLOB NOT NULL,
            result BLOB NOT NULL
        );
        CREATE INDEX keys_prefix ON keys (prefix);
        CREATE TABLE contact_keys (
            seq INTEGER PRIMARY KEY,
            prefix INTEGER NOT NULL,
            at INTEGER NOT NULL,
            digest BLOB NOT NULL,
            request_hash BLOB NOT NULL,
            result BLOB NOT NULL
        );
        CREATE INDEX contact_keys_prefix ON contact_keys (prefix);
        CREATE TABLE claims (
            seq INTEGER PRIMARY KEY,
            prefix INTEGER NOT NULL,
            at INTEGER NOT NULL,
            digest BLOB NOT NULL,
            content_hash BLOB NOT NULL,
            case_id INTEGER
        );
        CREATE INDEX claims_prefix ON claims (prefix);
        CREATE TABLE imported (
            digest BLOB PRIMARY KEY, id INTEGER NOT NULL, version INTEGER NOT NULL
        ) WITHOUT ROWID;
        CREATE TABLE gone (
            user TEXT PRIMARY KEY
        ) WITHOUT ROWID;
        -- When a queue moves to another team, its cases are updated in batches. Without this index,
        -- each batch would scan all of the shard's cases.
        CREATE INDEX cases_of_queue ON cases (queue, team, id)
            WHERE status BETWEEN 1 AND 7 OR status = 10 AND requester <> '';
        CREATE TABLE chunks (
            file BLOB NOT NULL, number INTEGER NOT NULL, digest BLOB NOT NULL, at INTEGER NOT NULL,
            bytes BLOB NOT NULL, UNIQUE (file, number)
        );
        CREATE INDEX chunks_at ON chunks (at);
        CREATE TABLE objects (
            case_id INTEGER NOT NULL, file BLOB NOT NULL, number INTEGER NOT NULL,
            name BLOB NOT NULL, digest BLOB NOT NULL, size INTEGER NOT NULL,
            PRIMARY KEY (case_id, file, number)
        ) WITHOUT ROWID;
        CREATE INDEX objects_name ON objects (name);
        CREATE TABLE garbage (name BLOB PRIMARY KEY, due INTEGER NOT NULL) WITHOUT ROWID;
        CREATE INDEX garbage_due ON garbage (due);
        CREATE TABLE file_uses (
            case_id INTEGER NOT NULL, file BLOB NOT NULL, at INTEGER NOT NULL,
            PRIMARY KEY (case_id, file)
        ) WITHOUT ROWID;
        CREATE INDEX file_uses_of_file ON file_uses (file);
        -- Erased cases keep their rows. Without this index, each batch of the nightly erasure would
        -- scan all of them.
        CREATE INDEX archived_kept ON archived (closed_at, id)
            WHERE status = 9 AND closed_at IS NOT NULL;
        CREATE TABLE uploads (
            case_id INTEGER NOT NULL, holder BLOB NOT NULL, file BLOB NOT NULL,
            bytes INTEGER NOT NULL, at INTEGER NOT NULL, customers INTEGER NOT NULL,
            attached INTEGER NOT NULL,
            PRIMARY KEY (case_id, holder, file)
        ) WITHOUT ROWID;
        CREATE INDEX uploads_unattached ON uploads (file) WHERE attached = 0;
        -- Without this index, each page of a work list would sort all live cases.
        CREATE INDEX cases_by_urgency ON cases (
            status, priority <> 4, ifnull(ranked_at, 9223372036854775807), priority DESC, id,
            queue, team, assignee, shared, channel
        ) WHERE status BETWEEN 1 AND 6;
        -- Without these, a list with a rare filter would scan all cases. No index of cases holds
        -- updated_at, so a reply changes none of them. Erased cases are never listed.
        CREATE INDEX cases_by_kind ON cases (team, queue, status, channel, priority);
        CREATE INDEX archived_by_kind ON archived (
            team, queue, status, channel, priority, updated_at DESC, closed_at
        ) WHERE requester <> '';
        CREATE INDEX archived_owned ON archived (
            assignee, status, team, updated_at DESC, closed_at, queue, channel, priority
        ) WHERE assignee IS NOT NULL AND requester <> '';
        CREATE TABLE cases_tags (
            \(tagColumns), PRIMARY KEY (tag, status, id DESC)
        ) WITHOUT ROWID;
        CREATE TABLE archived_tags (
            \(tagColumns), updated_at INTEGER NOT NULL, closed_at INTEGER,
            PRIMARY KEY (tag, status, id DESC)
        ) WITHOUT ROWID;
        -- Each page of the desk asks for the calls in progress, which would scan all timers.
        CREATE INDEX timers_of_calls ON timers (case_id) WHERE kind = 13;
        CREATE TABLE profiles (
            id INTEGER PRIMARY KEY, erased_at INTEGER, updated_at INTEGER, record BLOB
        );
        CREATE INDEX profiles_updated ON profiles (updated_at, id);
        CREATE INDEX profiles_erased ON profiles (erased_at) WHERE erased_at IS NOT NULL;
        CREATE TABLE profile_identities (
            identity TEXT NOT NULL, profile INTEGER NOT NULL, PRIMARY KEY (identity, profile)
        ) WITHOUT ROWID;
        CREATE TABLE profile_words (
            word BLOB NOT NULL, profile INTEGER NOT NULL, PRIMARY KEY (word, profile)
        ) WITHOUT ROWID;
        -- Backups and the audit chain's check find redactions without reading whole histories.
        CREATE TABLE redactions (
            position INTEGER PRIMARY KEY, at INTEGER NOT NULL, case_id INTEGER NOT NULL,
            number INTEGER NOT NULL, attachment INTEGER NOT NULL, written_at INTEGER NOT NULL
        );
        CREATE INDEX redactions_of_case ON redactions (case_id);
        -- Each page of the desk counts its reader's mentions.
        CREATE TABLE mentions (
            user TEXT NOT NULL, case_id INTEGER NOT NULL, PRIMARY KEY (user, case_id)
        ) WITHOUT ROWID;
        -- The reports on the AI agent would otherwise read every case of their period.
        CREATE TABLE assisted (
            kind INTEGER NOT NULL, name TEXT NOT NULL, id INTEGER NOT NULL,
            PRIMARY KEY (kind, name, id)
        ) WITHOUT ROWID;
        CREATE TABLE assisted_counts (
            day INTEGER NOT NULL, kind INTEGER NOT NULL, name TEXT NOT NULL,
            count INTEGER NOT NULL, PRIMARY KEY (day, kind, name)
        ) WITHOUT ROWID;
        -- Without the sums over longer spans, a year's report would read about one row for each event.
        CREATE TABLE figures (
            dimensions INTEGER NOT NULL, span INTEGER NOT NULL, quarter INTEGER NOT NULL,
            queue TEXT NOT NULL, team TEXT NOT NULL, agent TEXT NOT NULL,
            channel INTEGER NOT NULL, tag TEXT NOT NULL, figures BLOB NOT NULL,
            PRIMARY KEY (dimensions, span, quarter, queue, team, agent, channel, tag)
        ) WITHOUT ROWID;
        CREATE TABLE figure_marks (
            id INTEGER PRIMARY KEY CHECK (id = 1), summed_until INTEGER NOT NULL
        );
        -- The list behind a count would otherwise read every case, and a past backlog every history.
        CREATE TABLE counted (
            kind INTEGER NOT NULL, at INTEGER NOT NULL, case_id INTEGER NOT NULL,
            serial INTEGER NOT NULL, value INTEGER NOT NULL, queue TEXT NOT NULL,
            team TEXT NOT NULL, agent TEXT NOT NULL, channel INTEGER NOT NULL,
            since INTEGER NOT NULL, PRIMARY KEY (kind, at, case_id, serial)
        ) WITHOUT ROWID;
        """

    /// The tables in the order in which a checksum visits them, each with the key that orders its rows.
    static let tables: [(name: String, key: String)] = [
        ("meta", "id"), ("cases", "id"), ("archived", "id"), ("changes", "position"),
        ("raw", "case_id, digest"), ("keys", "seq"), ("contact_keys", "seq"),
        ("claims", "seq"), ("imported", "digest"), ("gone", "user"),
        ("timers", "at, case_id, kind"), ("deliveries", "case_id, number, copy"),
        ("automatic", "address"), ("refused", "seq"), ("tallies", "queue, team, status"),
        ("service", "id"),
        ("cases_tags", "tag, status, id DESC"), ("archived_tags", "tag, status, id DESC"),
        ("chunks", "file, number"), ("file_uses", "case_id, file"),
        ("uploads", "case_id, holder, file"),
        ("objects", "case_id, file, number"), ("garbage", "name"),
        ("profiles", "id"), ("profile_identities", "identity, profile"),
        ("profile_words", "word, profile"),
        ("mentions", "user, case_id"),
        ("redactions", "position"),
        ("assisted", "kind, name, id"), ("assisted_counts", "day, kind, name"),
        ("figures", "dimensions, span, quarter, queue, team, agent, channel, tag"),
        ("figure_marks", "id"), ("counted", "kind, at, case_id, serial"),
    ]
}
