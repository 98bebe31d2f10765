import Glibc

/// C library functions that Swift does not import: GNU extensions and variadic functions. They are
/// looked up with `dlsym`, using the signatures from the manual pages.
package enum GNUExtension {
    /// Calls `posix_spawn_file_actions_addclosefrom_np` to close the child's descriptors from
    /// `first` upward.
    static func closeFrom(
        _ actions: UnsafeMutablePointer<posix_spawn_file_actions_t>,
        _ first: CInt
    ) {
        typealias Call =
            @convention(c) (
                UnsafeMutablePointer<posix_spawn_file_actions_t>, CInt
            ) -> CInt
        let code = call("posix_spawn_file_actions_addclosefrom_np", Call.self)(actions, first)
        precondition(code == 0, "there is memory for one more action")
    }

    /// Calls `posix_spawn_file_actions_addchdir_np` to set the child's working directory.
    static func changeDirectory(
        _ actions: UnsafeMutablePointer<posix_spawn_file_actions_t>,
        _ path: String
    ) {
        typealias Call =
            @convention(c) (
                UnsafeMutablePointer<posix_spawn_file_actions_t>, UnsafePointer<CChar>
            ) -> CInt
        let code = call("posix_spawn_file_actions_addchdir_np", Call.self)(actions, path)
        precondition(code == 0, "there is memory for one more action")
    }

    /// Creates a named semaphore with `sem_open`.
    /// - Returns: the error number, or nil on success.
    package static func makeSemaphore(_ name: String, value: CUnsignedInt) -> CInt? {
        typealias Call =
            @convention(c) (UnsafePointer<CChar>, CInt, mode_t, CUnsignedInt) ->
            UnsafeMutablePointer<sem_t>?
        guard let made = call("sem_open", Call.self)(name, O_CREAT | O_EXCL, 0o600, value) else {
            return errno
        }
        sem_close(made)
        return nil
    }

    private static func call<Call>(_ name: String, _ type: Call.Type) -> Call {
        guard let found = dlsym(nil, name) else {
            preconditionFailure("the C library has no \(name)")
        }
        return unsafeBitCast(found, to: type)
    }
}
