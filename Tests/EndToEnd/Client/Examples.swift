// The examples of the documentation. test_client.py compares each function's body with its page,
// and runs it against a node.
// swift-format-ignore-file

import CaseClient

func readme() async throws {
    let security = CaseClientSecurity.tls(roots: "casenode-data/tls/ca.pem")
    let client = try CaseClient("localhost", token: CommandLine.arguments[1], security: security)
    let new = CreateRequest.with { ($0.requester, $0.message) = (.init(name: "Ann"), "No signal") }
    let id = try await client.cases.create(new).id
    try await client.cases.execute(.assignToMe, on: id)
    print(id, try await client.cases.get(id).status)
}

func customer() async throws {
    let client = try CaseClient("localhost:7400", token: CommandLine.arguments[1])
    let id = try await client.cases.create(.with { $0.message = "The door is stuck" }).id
    try await client.cases.execute(.reply("It is the back door"), on: id)
    for try await entry in client.cases.entries(of: id) { print(entry.createdAt, entry.text) }
    await client.shutdown()
}

func admin() async throws {
    let security = CaseClientSecurity.tls(roots: "casenode-data/tls/ca.pem")
    let client = try CaseClient("localhost", token: CommandLine.arguments[1], security: security)
    try await client.directory.put(User.with { ($0.name, $0.role) = ("kim", .supervisor) })
    let kim = CaseCallOptions(token: try await client.directory.issueToken(for: "kim").secret)
    print("nodes:", try await client.cluster.status().nodes.count)

    let new = CreateRequest.with { ($0.requester, $0.message) = (.init(name: "Ann"), "No signal") }
    let created = try await client.cases.create(new, options: kim)
    let (id, version) = (created.id, created.version)
    try await client.cases.execute(.assignToMe, on: id, options: kim)
    do {
        try await client.cases.execute(.close(notes: "Fixed"), on: id, expecting: version, options: kim)
    } catch {
        guard error.kind == .staleVersion else { throw error }
        print("changed meanwhile: now at version", error.currentVersion ?? 0)
    }

    for try await event in try client.cases.watch(.with { $0.fromStart = true }, token: kim.token) {
        print(event.action, event.status.label)
        if event.status == .open { break }
    }
    await client.shutdown()
}
