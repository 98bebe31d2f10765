import COpenSSL
import NIOCore

/// An event that signals a completed TLS handshake. It is fired right before `channelActive`.
package struct TLSReady: Sendable {
    /// The identity in the peer's verified certificate, or nil if the peer presented no
    /// certificate.
    package let peer: PeerIdentity?
}

/// Implements TLS 1.3 with OpenSSL memory BIOs, between the socket and the plaintext handlers.
///
/// `channelActive` is delayed until the handshake completes, so later handlers never see an
/// unsecured connection. Confined to its channel's event loop.
package final class TLSHandler: ChannelDuplexHandler {
    /// Ciphertext from the socket.
    package typealias InboundIn = ByteBuffer
    /// Decrypted plaintext.
    package typealias InboundOut = ByteBuffer
    /// Plaintext to encrypt.
    package typealias OutboundIn = ByteBuffer
    /// Ciphertext for the socket.
    package typealias OutboundOut = ByteBuffer

    /// The plaintext bytes per read, equal to the maximum size of a TLS record.
    private static let recordBytesMax = 16_384

    private let ssl: OpaquePointer
    private let handshakeTime: TimeAmount
    private let isClient: Bool
    private let speaksHTTP2: Bool
    // `ssl` owns both BIOs and frees them.
    private let input: OpaquePointer?
    private let output: OpaquePointer?
    private var state = TLSStateMachine()
    private var timer: Scheduled<Void>?

    /// Creates a handler for one channel.
    ///
    /// - Parameters:
    ///   - context: The keys, certificates and settings.
    ///   - serverName: The DNS name or IP address that a client expects in the server's
    ///     certificate.
    ///   - handshakeTime: The handshake timeout.
    /// - Throws: `.badRequest` if `serverName` is invalid, or `.openSSL`.
    package init(
        context: TLSContext,
        serverName: String? = nil,
        handshakeTime: TimeAmount = HTTP2Limits().handshakeTime
    ) throws(TransportError) {
        ssl = try context.makeConnection(serverName: serverName)
        input = SSL_get_rbio(ssl)
        output = SSL_get_wbio(ssl)
        isClient = context.role == .client
        speaksHTTP2 = context.speaksHTTP2
        self.handshakeTime = handshakeTime
    }

    deinit { SSL_free(ssl) }

    // MARK: - Inbound

    /// Starts the handshake immediately if the channel is already connected.
    package func handlerAdded(context: ChannelHandlerContext) {
        if context.channel.isActive { begin(context) }
    }

    /// Starts the handshake. Later handlers receive `channelActive` only after the handshake
    /// completes.
    package func channelActive(context: ChannelHandlerContext) { begin(context) }

    /// Decrypts bytes from the socket.
    package func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard state.wantsInput else { return }
        var bytes = unwrapInboundIn(data)
        OpenSSLErrors.clear()
        let written = bytes.readWithUnsafeReadableBytes { raw in
            (raw.count, BIO_write(input, raw.baseAddress, Int32(clamping: raw.count)))
        }
        assert(written >= 0, "a memory BIO takes everything")
        if state.isHandshaking { shakeHands(context) }
        if state.isReady { readPlain(context) }
    }

    /// Reports an error if the socket closed during the handshake.
    package func channelInactive(context: ChannelHandlerContext) {
        timer?.cancel()
        if state.disconnected() {
            context.fireErrorCaught(
                TransportError.handshakeFailed("the connection was closed during the handshake")
            )
        }
        context.fireChannelInactive()
    }

    /// Cancels the handshake timer.
    package func handlerRemoved(context: ChannelHandlerContext) { timer?.cancel() }

    private func begin(_ context: ChannelHandlerContext) {
        guard state.connected() else { return }
        timer = context.eventLoop.assumeIsolated().scheduleTask(in: handshakeTime) {
            guard self.state.isHandshaking else { return }
            self.fail(context, .handshakeTimeout)
        }
        shakeHands(context)
    }

    private func shakeHands(_ context: ChannelHandlerContext) {
        OpenSSLErrors.clear()
        let result = SSL_do_handshake(ssl)
        let error = SSL_get_error(ssl, result)
        let verdict = result == 1 ? nil : failureText(error)
        sendCipherText(context)
        if result == 1 { return announce(context) }
        if let verdict { fail(context, .handshakeFailed(verdict)) }
    }

    /// Returns the error message, or nil if OpenSSL only needs more bytes.
    private func failureText(_ error: Int32) -> String? {
        if error == SSL_ERROR_WANT_READ || error == SSL_ERROR_WANT_WRITE { return nil }
        let verified = SSL_get_verify_result(ssl)
        let text = OpenSSLErrors.take()
        guard verified != Int(X509_V_OK), let reason = X509_verify_cert_error_string(verified)
        else {
            return text
        }
        return "\(text): \(String(cString: reason))"
    }

    private func announce(_ context: ChannelHandlerContext) {
        guard !speaksHTTP2 || hasChosenHTTP2 else {
            return fail(context, .handshakeFailed("the peer did not agree on h2"))
        }
        guard state.handshakeDone() else { return }
        timer?.cancel()
        context.fireUserInboundEventTriggered(TLSReady(peer: verifiedPeer()))
        context.fireChannelActive()
    }

    private var hasChosenHTTP2: Bool {
        var name: UnsafePointer<UInt8>?
        var count: UInt32 = 0
        SSL_get0_alpn_selected(ssl, &name, &count)
        return count == 2 && name?[0] == 0x68 && name?[1] == 0x32
    }

    private func verifiedPeer() -> PeerIdentity? {
        guard SSL_get_verify_result(ssl) == Int(X509_V_OK),
            let certificate = SSL_get1_peer_certificate(ssl)
        else { return nil }
        defer { X509_free(certificate) }
        return PeerIdentity(certificate: certificate)
    }

    private func readPlain(_ context: ChannelHandlerContext) {
        // Reuse one buffer for all TLS records. A new one is allocated only if a downstream handler
        // still holds the previous record.
        var plain = context.channel.allocator.buffer(capacity: Self.recordBytesMax)
        while state.isReady {
            plain.clear()
            var error = SSL_ERROR_NONE
            plain.writeWithUnsafeMutableBytes(minimumWritableBytes: Self.recordBytesMax) { raw in
                OpenSSLErrors.clear()
                let count = SSL_read(ssl, raw.baseAddress, Int32(clamping: raw.count))
                if count <= 0 { error = SSL_get_error(ssl, count) }
                return max(0, Int(count))
            }
            if plain.readableBytes > 0 {
                context.fireChannelRead(wrapInboundOut(plain))
                continue
            }
            sendCipherText(context)
            if error == SSL_ERROR_ZERO_RETURN {
                return close(context: context, mode: .all, promise: nil)
            }
            if let text = failureText(error) { fail(context, .handshakeFailed(text)) }
            return
        }
    }

    private func fail(_ context: ChannelHandlerContext, _ error: TransportError) {
        guard state.failed() else { return }
        timer?.cancel()
        context.fireErrorCaught(error)
        context.close(promise: nil)
    }

    // MARK: - Outbound

    /// Encrypts the data. The bytes are sent on `flush`.
    package func write(
        context: ChannelHandlerContext,
        data: NIOAny,
        promise: EventLoopPromise<Void>?
    ) {
        let bytes = unwrapOutboundIn(data)
        guard state.isReady else {
            promise?.fail(TransportError.notReady)
            return
        }
        OpenSSLErrors.clear()
        var offset = 0
        let isWritten = bytes.withUnsafeReadableBytes { raw in
            while offset < raw.count {
                let rest = UnsafeRawBufferPointer(rebasing: raw[offset...])
                let count = SSL_write(ssl, rest.baseAddress, Int32(clamping: rest.count))
                guard count > 0 else { return false }
                offset += Int(count)
            }
            return true
        }
        guard isWritten else {
            promise?.fail(TransportError.closed)
            return fail(context, .openSSL(OpenSSLErrors.take()))
        }
        context.write(wrapOutboundOut(takeCipherText(context)), promise: promise)
    }

    private func takeCipherText(_ context: ChannelHandlerContext) -> ByteBuffer {
        var start: UnsafeMutablePointer<CChar>?
        let count = shim_BIO_memory(output, &start)
        guard count > 0, let start else { return ByteBuffer() }
        var bytes = context.channel.allocator.buffer(capacity: count)
        bytes.writeBytes(UnsafeRawBufferPointer(start: start, count: count))
        _ = shim_BIO_clear(output)
        return bytes
    }

    /// Sends pending output from the handshake, an alert or a key update.
    private func sendCipherText(_ context: ChannelHandlerContext) {
        let bytes = takeCipherText(context)
        guard bytes.readableBytes > 0 else { return }
        context.writeAndFlush(wrapOutboundOut(bytes), promise: nil)
    }

    /// Sends close_notify, then closes the channel.
    package func close(
        context: ChannelHandlerContext,
        mode: CloseMode,
        promise: EventLoopPromise<Void>?
    ) {
        timer?.cancel()
        guard state.close() else { return context.close(mode: mode, promise: promise) }
        OpenSSLErrors.clear()
        _ = SSL_shutdown(ssl)
        sendCipherText(context)
        context.close(mode: mode, promise: promise)
    }
}
