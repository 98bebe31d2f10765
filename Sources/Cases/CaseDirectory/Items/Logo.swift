import CaseAPI
import CaseModel
import Primitives

extension LogoRecord: DirectoryItem {
    package static let directoryKind = DirectoryKind(
        subject: .logo,
        plural: "logos",
        countMax: 1,
        isVersioned: false,
        isRestorable: false
    )
    static let onlyName = "logo"
    package var name: String { Self.onlyName }

    /// The audit log keeps only the digest, which shows that the logo has changed.
    package var withoutSecrets: Self {
        var logo = self
        logo.content = []
        return logo
    }

    package var path: String { Brand.logoFolder + digest }

    package mutating func validate(in state: SystemState) throws(SystemRefusal) {
        guard Brand.logoTypes.contains(contentType) else {
            throw .invalid(field: "content", reason: "takes a PNG, JPEG, GIF or WebP image")
        }
        digest = String(
            Hex.encode(SHA256Digest(hashing: content).bytes).prefix(Brand.logoDigestLength)
        )
    }
}

extension SystemState {
    package var logo: LogoRecord? { logoTable[TextKey(LogoRecord.onlyName)] }

    /// The look that goes with `companyName`.
    package var brand: Brand {
        var brand = Brand()
        (brand.color, brand.website) = (settings.brandColor, settings.website)
        brand.logo = logo?.path ?? ""
        return brand
    }
}
