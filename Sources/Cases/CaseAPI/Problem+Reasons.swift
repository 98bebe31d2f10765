extension Problem {
    /// The `reason` of a relay's problem that is no fault of the relay. The desk words it apart.
    package static let noSender = "no queue has an email address to send from"
}
