extension CaseCallOptions {
    /// These options with a deadline that outlasts the two minutes which a node gives a language
    /// model. Use them for drafts and summaries.
    public var forLanguageModel: CaseCallOptions {
        var options = self
        options.deadline = .seconds(130)
        return options
    }
}
