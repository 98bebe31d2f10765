/// A part of the desk. Its folder holds its routes, forms, markup, styles and scripts.
struct Area: Sendable {
    /// A new area is a folder and a line here.
    static let all: [Area] = [
        .composer,
        .conversation,
        .customer,
        .dashboard,
        .emailPreview,
        .inbox,
        .live,
        .navigation,
        .settings,
        .setup,
        .signIn,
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

    var assets: Assets { .of(folders) }
}
