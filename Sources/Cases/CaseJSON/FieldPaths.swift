extension MessageType {
    /// Finds the field that an error names in the request that caused it. The rules of cases and of
    /// the directory know a field's name, but not where a call has put it.
    /// - Parameters:
    ///   - name: A whole path, or its end: `queue`, `fields.plan`, `requester.name`.
    ///   - request: Bytes that this program has decoded before.
    /// - Returns: the path from the request's root, such as `transfer_to_queue.queue`. The shortest
    ///   one wins. Nil if the request has no such field.
    package func path(to name: String, in request: [UInt8]) -> String? {
        // `update` has `requester_name` for `requester.name`.
        let spellings = [name, String(name.map { $0 == "." ? "_" : $0 })]
        var level = [Part(path: "", type: self, raw: RawField.first(in: request[...]))]
        while !level.isEmpty {
            for part in level {
                if let found = spellings.first(where: part.has) { return part.path + found }
            }
            for part in level {
                if let found = part.value(named: name) { return part.path + found }
            }
            level = level.flatMap(\.parts)
        }
        return nil
    }

    /// The path to the first field that names a case with a text for which `matches` is true.
    package func path(toCase matches: (String) -> Bool, in request: ArraySlice<UInt8>) -> String? {
        let raw = RawField.first(in: request)
        for field in fields.all {
            for (index, item) in raw.filter({ $0.number == field.number }).enumerated() {
                let name = field.isList ? "\(field.name)[\(index)]" : field.name
                if case .caseID = field.kind, matches(item.text) { return name }
                guard case .message(let inner) = field.kind else { continue }
                if let rest = inner.path(toCase: matches, in: item.content) {
                    return "\(name).\(rest)"
                }
            }
        }
        return nil
    }

    /// The member of the request's oneof that is set, such as the action of `Execute`.
    package func choice(in request: [UInt8]) -> String? {
        let numbers = Set(RawField.first(in: request[...]).map(\.number))
        return fields.all.first { $0.oneof != nil && numbers.contains($0.number) }?.name
    }

    /// The longest start of `path` that leads to a field of this message. May be empty.
    package func declaredPart(of path: String) -> String {
        guard !declares(path) else { return path }
        return path.lastIndex(of: ".").map { declaredPart(of: String(path[..<$0])) } ?? ""
    }

    /// True if `path` leads to a field of this message, or of one that it holds.
    func declares(_ path: String) -> Bool {
        guard let field = fields[path.firstKey] else { return false }
        guard let dot = path.firstIndex(of: ".") else { return true }
        switch field.kind {
        case .map: return true
        case .message(let inner): return inner.declares(String(path[dot...].dropFirst()))
        default: return false
        }
    }

    /// A message within a request.
    private struct Part {
        /// Empty, or ends in a dot.
        let path: String
        let type: MessageType
        let raw: [RawField]

        /// A field that is left out can be at fault, except a oneof's other members.
        func has(_ path: String) -> Bool {
            guard let field = type.fields[path.firstKey], type.declares(path) else { return false }
            return field.oneof == nil || raw.contains { $0.number == field.number }
        }

        /// The path to a setting's or a custom field's value, in a map or beside its `name`.
        func value(named key: String) -> String? {
            if let name = type.fields["name"], type.fields["value"] != nil,
                raw.contains(where: { $0.number == name.number && $0.text == key })
            {
                return "value"
            }
            for field in type.fields.all {
                guard case .map = field.kind else { continue }
                if raw.contains(where: { $0.number == field.number && $0.pair.name == key }) {
                    return "\(field.name).\(key)"
                }
            }
            return nil
        }

        /// The messages that this one holds. Of a list with several, any could be at fault.
        var parts: [Part] {
            type.fields.all.compactMap { field -> Part? in
                guard case .message(let inner) = field.kind else { return nil }
                let found = raw.filter { $0.number == field.number }
                guard found.count == 1 else { return nil }
                return Part(
                    path: path + field.name + (field.isList ? "[0]." : "."),
                    type: inner,
                    raw: RawField.first(in: found[0].content)
                )
            }
        }
    }
}

extension String {
    fileprivate var firstKey: String { String(prefix { $0 != "." && $0 != "[" }) }
}
