import CaseModel
import Primitives

/// A statement that reads part of a list, with the values of its parameters.
///
/// A list is read in one of two ways. A *walk* follows the index of the list's order, and is fast if
/// many cases match. A *lookup* finds all matches in the index of a filter and sorts them, and is
/// fast if few do. The reader starts with a walk, and changes to a lookup at the first long gap
/// between matches. So each order and each filter needs one index, and not each pair of them.
///
/// A lookup names its index, because SQLite keeps no statistics here from which it could choose.
struct ListPlan {
    /// The number of consecutive rows without a match at which a walk gives up. Walks then serve
    /// filters that match more than about 3 % of the cases.
    static let gapMax = 128

    let sql: String
    let values: [CaseSelection.Value]
}

extension CaseQuery {
    /// True if a filter that matches few cases has an index of its own, so that no walk is needed.
    var isNarrow: Bool {
        isOfRequester || isInCall || alertedIn != nil || isUnread || mentioned != nil
            || externalID != nil
    }

    /// The sets of rows that a lookup or a count reads one by one.
    var indexedRows: [CaseSelection.Rows] {
        guard scope?.role == .agent else { return [.all] }
        return isOfUnowned ? [.ownTeams, .doubtful] : [.ownTeams, .ownElsewhere, .doubtful]
    }
}

extension CaseSelection {
    /// Selects one row for each case in the list's order: its record if it matches, or else NULL.
    /// Nil if a lookup is always faster.
    var walk: ListPlan? {
        guard !query.isNarrow else { return nil }
        let filters = conditions.filter { !$0.isOfOrder } + tagCondition
        let range = conditions.filter(\.isOfOrder)
        return ListPlan(
            sql: """
                SELECT CASE WHEN \(filters.text) THEN record END FROM \(part.table)
                WHERE \(range.text) ORDER BY \(order)
                """,
            values: (filters + range).flatMap(\.values)
        )
    }

    /// Selects the ids of the first matches, in the list's order.
    func ids(limit: Int) -> ListPlan {
        let source = source()
        return ListPlan(
            sql: "SELECT id FROM \(source.sql) ORDER BY \(order) LIMIT ?",
            values: source.values + [.integer(Int64(limit))]
        )
    }

    /// Selects the records of all matches, in no order.
    var records: ListPlan {
        let source = source()
        let all = "SELECT record FROM \(part.table) WHERE id IN (SELECT id FROM \(source.sql))"
        return ListPlan(sql: all, values: source.values)
    }

    /// Counts the matches. Each row has a queue's name, which is empty for the total, and a count.
    func count(byQueue: Bool) -> ListPlan {
        let source = source()
        return ListPlan(
            sql: byQueue
                ? "SELECT queue, count(*) FROM \(source.sql) GROUP BY queue"
                : "SELECT '', count(*) FROM \(source.sql)",
            values: source.values
        )
    }

    /// True if `admits` accepts every case that a lookup finds.
    var isExact: Bool {
        let isDoubtful = query.scope?.role == .agent && (rows == .all || rows == .doubtful)
        return query.isByIndexes && !isOfStage && !isDoubtful
    }

    /// Returns a lookup's tables and its WHERE clause.
    private func source() -> ListPlan {
        let (table, isArchive) = (part.table, part == .archived)
        var terms = conditions
        let tables: String
        if let index = narrowIndex {
            tables = "\(table) \(index)"
            terms += tagCondition
        } else if query.assignee != nil || rows == .ownElsewhere {
            tables = "\(table) INDEXED BY \(table)_owned"
            terms += tagCondition + (isArchive ? [Condition(text: Self.notErased)] : [])
        } else if let tag = query.tag {
            // An unqualified column of a USING clause belongs to the left table.
            let join = "cases NOT INDEXED USING (id, status, team, queue, channel, priority)"
            tables = isArchive ? "archived_tags" : "cases_tags CROSS JOIN \(join)"
            // An erased case has no tags.
            terms.removeAll { $0.text == Self.notErased }
            terms.append(Condition(text: "tag = ?", values: [.text(tag)]))
        } else {
            // The tallies list the combinations that exist, so each costs one seek, whichever of
            // the three columns the query leaves open.
            tables = """
                tallies CROSS JOIN \(table) INDEXED BY \(table)_by_kind USING (team, queue, status)
                """
            terms = kindConditions
        }
        return ListPlan(sql: "\(tables) WHERE \(terms.text)", values: terms.flatMap(\.values))
    }

    private var narrowIndex: String? {
        if query.externalID != nil { return "INDEXED BY \(part.table)_external" }
        if query.isOfRequester { return "INDEXED BY \(part.table)_requested" }
        if query.isInCall || query.mentioned != nil { return "NOT INDEXED" }
        if query.alertedIn != nil { return "INDEXED BY \(part.table)_needing_help" }
        if query.isUnread { return "INDEXED BY \(part.table)_unread" }
        return rows == .doubtful ? "INDEXED BY cases_elsewhere" : nil
    }

    /// The conditions for the index `…_by_kind`. They list all values of an open column if a later
    /// one is filtered, so that SQLite can seek past it.
    private var kindConditions: [Condition] {
        var terms = conditions
        let seeksTime = part == .archived && query.updatedSince != nil
        if query.channel == nil, seeksTime || !query.priorities.isEmpty {
            terms.append(Condition(text: Self.any("channel", CaseChannel.allCases.map(\.rawValue))))
        }
        if query.priorities.isEmpty, seeksTime {
            terms.append(Condition(text: Self.any("priority", Priority.allCases.map(\.rawValue))))
        }
        if part == .archived {
            // The `+` keeps SQLite from seeking by this range instead of by the tally's status.
            let archived = "+status >= \(CaseStatus.archived.rawValue)"
            return terms + [Condition(text: archived), Condition(text: Self.notErased)]
        }
        // The time is not in this index, and its own index is cheaper to read than the rows.
        let recent = "+id IN (SELECT id FROM cases INDEXED BY cases_updated WHERE updated_at >= ?)"
        return terms.map {
            $0.text == Self.updatedSince ? Condition(text: recent, values: $0.values) : $0
        }
    }

    private var tagCondition: [Condition] {
        guard let tag = query.tag else { return [] }
        let table = part.table
        let text = """
            EXISTS (SELECT 1 FROM \(table)_tags AS tags
            WHERE tag = ? AND tags.status = \(table).status AND tags.id = \(table).id)
            """
        return [Condition(text: text, values: [.text(tag)])]
    }
}
