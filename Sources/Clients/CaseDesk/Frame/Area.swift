import Synchronization
import WebPages

/// A part of the desk. Its folder holds its routes, forms, markup, styles and scripts.
struct Area: Sendable {
    /// A new area is a folder and a line here.
    static let all: [Area] = [
        .aiAgent,
        .articles,
        .bulk,
        .completion,
        .composer,
        .conversation,
        .customer,
        .dashboard,
        .editor,
        .emailPreview,
        .inbox,
        .live,
        .mentions,
        .merge,
        .navigation,
        .preferences,
        .profiles,
        .search,
        .redact,
        .reports,
        .settings,
        .setup,
        .signIn,
        .suggestions,
        .views,
    ]

    /// The folders whose styles and scripts every page loads.
    private static let common = ["Frame", "Components", "Navigation", "Live"]

    /// The folders whose styles and scripts the area's pages load, in the order of the cascade.
    let folders: [String]
    let routes: @Sendable (DeskRoutes) -> (DeskRouter) -> Void

    init(loads: [String], routes: @escaping @Sendable (DeskRoutes) -> (DeskRouter) -> Void) {
        self.folders = Self.common + loads
        self.routes = routes
    }

    /// An area without pages, whose styles and script another area's page loads on demand.
    init(onDemand folder: String, routes: @escaping @Sendable (DeskRoutes) -> (DeskRouter) -> Void)
    {
        self.folders = [folder]
        self.routes = routes
    }

    /// The module's `.css` and `.js` files by their paths.
    static let sources = Assets.sources(embeddedFiles, of: "CaseDesk")
    /// Holds at most one entry for each area.
    private static let made = Mutex<[[String]: Assets]>([:])

    var assets: Assets {
        if let assets = Self.made.withLock({ $0[folders] }) { return assets }
        let prefixes = folders.map { "\($0)/" }
        let assets = Assets(
            "desk",
            in: "/assets",
            prefixes: prefixes,
            of: Self.sources,
            styles: folders.starts(with: Self.common) ? Icon.styles : ""
        )
        Self.made.withLock { $0[folders] = assets }
        return assets
    }
}
