import CaseDirectory
import CaseLabels
import Mail

extension EmailLayout.Look {
    /// Mail programs load the logo from `site`, the desk's address. Without one they show the name.
    init(_ settings: ClusterSettings, logo: LogoRecord?, at site: String) {
        let palette = BrandPalette(settings.brandColor)
        self.init()
        (color, ink, website) = (palette.color, palette.ink, settings.website)
        if let logo, !site.isEmpty { logoURL = site + logo.path }
    }
}

extension EmailLayout {
    /// Creates the layout of an automatic email that belongs to no case.
    init(_ state: SystemState, languageCode: String, _ blocks: [Block]) {
        self.init(company: state.companyName, languageCode: languageCode, blocks)
        look = Look(state.settings, logo: state.logo, at: state.settings.publicURL)
    }
}
