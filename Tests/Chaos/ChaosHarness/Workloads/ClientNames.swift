import CaseClient

// Aliases for client library types, for files that also import model types with the same names.
// Module-qualified names do not work, because the library's module and its main class have the same
// name.

typealias ClientAction = CaseOperation
typealias ClientEntry = Entry
typealias ClientReceipt = Receipt
typealias ClientRecord = Case
