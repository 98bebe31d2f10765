extension Principal {
    /// True for the role admin, and for staff who have the admin permission.
    public var isAdmin: Bool { admin || role == .admin }
}
