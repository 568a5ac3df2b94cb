import Foundation
import Postgres
import TestSupport
import Testing

/// OpenSSL refuses to initialise once it has been cleaned up.
private func isOpenSSLUsable() -> Bool {
    typealias Initialise = @convention(c) (UInt64, UnsafeRawPointer?) -> Int32
    guard let symbol = dlsym(dlopen(nil, RTLD_LAZY), "OPENSSL_init_crypto") else { return false }
    let loadErrorStrings: UInt64 = 2
    return unsafeBitCast(symbol, to: Initialise.self)(loadErrorStrings, nil) == 1
}

@Suite("A program that ends")
struct ExitTests {
    @Test("OpenSSL stays usable for the threads of connections")
    func openSSL() async {
        await #expect(processExitsWith: .success) {
            // Handlers run in reverse order, so this one comes after any of OpenSSL.
            atexit { if !isOpenSSLUsable() { _exit(3) } }
            let closed = try connection(to: PostgresServer()) { $0.reconnectTimeout = .zero }
            #expect(await failure { try await closed.execute("SELECT 1") }?.isUnavailable == true)
            #expect(isOpenSSLUsable())
        }
    }
}
