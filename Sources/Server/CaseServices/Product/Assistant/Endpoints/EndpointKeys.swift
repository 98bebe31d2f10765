import CaseAPI
import CaseDirectory
import CaseModel
import Primitives

extension ServiceContext {
    /// Seals the API keys among new settings, so that the log never holds one. The keys come last
    /// in the result, because a new URL removes its key.
    func sealingSecrets(in pairs: [NamedValue], by actor: Actor) throws(WireError) -> [NamedValue] {
        var sealed = pairs.filter { !ClusterSettings.secretNames.contains($0.name) }
        for pair in pairs where ClusterSettings.secretNames.contains(pair.name) {
            guard !pair.value.isEmpty else {
                sealed.append(pair)
                continue
            }
            try requireAdmin(actor)
            // The key becomes part of a request's header.
            guard pair.value.utf8.count <= ModelEndpoint.keyBytesMax,
                pair.value.utf8.allSatisfy({ (0x21...0x7E).contains($0) })
            else {
                throw .invalid(
                    pair.name,
                    "takes a key of at most \(ModelEndpoint.keyBytesMax) bytes without spaces"
                )
            }
            do {
                sealed.append(NamedValue(pair.name, Hex.encode(try secretKeys.seal(pair.value))))
            } catch { throw .storage }
        }
        return sealed
    }
}
