/// One operation of a client, as the client saw it.
package struct Operation<Input, Output> {
    /// The request.
    package var input: Input
    /// The response, or nil if the client received none. In that case the operation may have taken
    /// effect at any time after `invokedAt`, or never.
    package var output: Output?
    /// The time of the request, in any unit.
    package var invokedAt: Int64
    /// The time of the response, or nil if there was none.
    package var returnedAt: Int64?

    /// Creates a completed operation.
    package init(_ input: Input, _ output: Output, from invokedAt: Int64, to returnedAt: Int64) {
        precondition(invokedAt <= returnedAt, "an answer comes after its question")
        self.input = input
        self.output = output
        self.invokedAt = invokedAt
        self.returnedAt = returnedAt
    }

    /// Creates an operation with an unknown outcome.
    package init(unknown input: Input, from invokedAt: Int64) {
        self.input = input
        self.invokedAt = invokedAt
    }
}

extension Operation: Sendable where Input: Sendable, Output: Sendable {}

/// Specifies how an object behaves when operations run one at a time.
package protocol SequentialModel {
    /// The object's state. Equal states must behave identically for all later operations.
    associatedtype State: Hashable
    /// A request.
    associatedtype Input
    /// A response.
    associatedtype Output

    /// The state before the first operation.
    var initial: State { get }

    /// Returns the state after `input` produced `output`, or nil if that is impossible. A nil
    /// `output` matches any result.
    func next(_ state: State, _ input: Input, _ output: Output?) -> State?

    /// Returns true if an operation with this input and output never changes the state, as is the
    /// case for a read.
    func isIdle(_ input: Input, _ output: Output) -> Bool
}
