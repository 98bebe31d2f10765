import CaseAPI

extension CaseClient {
    /// Returns the team of the queues, or nil if they belong to several teams. The built-in queue
    /// counts only while it is in use.
    public func soleTeam(
        options: CaseCallOptions = CaseCallOptions()
    ) async throws(CaseClientError) -> String? {
        let setting = try await settings(options: options).first { $0.name == "default-queue" }
        let inUse = try await queues(options: options).filter {
            $0.name != setting?.defaultValue || $0.name == setting?.value || !$0.addresses.isEmpty
        }
        let teams = Set(inUse.map(\.team))
        return teams.count == 1 ? teams.first : nil
    }
}
