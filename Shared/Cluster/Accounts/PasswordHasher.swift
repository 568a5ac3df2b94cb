import Foundation

package enum PasswordHasherError: Error, Hashable, Sendable {
    /// The queue is full and nothing was computed. Try again in a second.
    case busy
    /// There is not enough memory.
    case failed
}

/// Hashes and checks passwords on threads of its own. Only a bounded number run at once, so a flood
/// of logins cannot take all memory or slow down other requests.
package final class PasswordHasher: Sendable {
    /// Most hashes that may wait. On one thread the last one waits for some 17 s.
    package static let waitingMax = 64
    /// Most hashes that run at once: half of the cores stay free for other requests. Each takes 32
    /// MiB at the standard cost.
    package static let runningMax = max(1, min(8, ProcessInfo.processInfo.activeProcessorCount / 2))

    private let cost: ScryptCost
    package let threads: BoundedThreads

    package init(
        cost: ScryptCost = .standard, runningMax: Int = PasswordHasher.runningMax,
        waitingMax: Int = PasswordHasher.waitingMax
    ) {
        self.cost = cost
        threads = BoundedThreads(
            label: "larder.passwords", runningMax: runningMax, waitingMax: waitingMax)
    }

    /// Hashes a new password with a random salt.
    ///
    /// - Parameter askers: those for whom it is done (an address, a user name). None of them can
    ///   fill the queue and keep the others out.
    package func verifier(
        for password: Password, askedBy askers: [String] = []
    ) async throws(PasswordHasherError) -> PasswordVerifier {
        let salt = (0..<PasswordVerifier.saltBytes).map { _ in UInt8.random(in: .min ... .max) }
        let key = try await derive(password, salt, cost, askers)
        return PasswordVerifier(cost: cost, salt: salt, key: key)
    }

    /// Checks a password. Pass nil for a user who does not exist: the result is false and takes as
    /// long as a wrong password, so the time does not tell which names exist.
    package func matches(
        _ password: Password, _ verifier: PasswordVerifier?, askedBy askers: [String] = []
    ) async throws(PasswordHasherError) -> Bool {
        let salt = verifier?.salt ?? Array(repeating: 0, count: PasswordVerifier.saltBytes)
        let key = try await derive(password, salt, verifier?.cost ?? cost, askers)
        let isPossible = !password.bytes.isEmpty && password.bytes.count <= Password.bytesMax
        return verifier?.matches(key) == true && isPossible
    }

    /// Whether the verifier was made with another cost than is used now. If so, replace it at the
    /// next login.
    package func needsRenewal(_ verifier: PasswordVerifier) -> Bool {
        verifier.cost != cost
    }

    private func derive(
        _ password: Password, _ salt: [UInt8], _ cost: ScryptCost, _ askers: [String]
    ) async throws(PasswordHasherError) -> [UInt8] {
        // The input must not be empty, because the key derivation takes the address of its first
        // byte.
        let bytes = password.bytes.isEmpty ? [0] : Array(password.bytes.prefix(Password.bytesMax))
        let result = await threads.run(for: askers) {
            try? cost.deriveKey(from: bytes, salt: salt, byteCount: PasswordVerifier.keyBytes)
        }
        guard let result else { throw .busy }
        guard let key = result else { throw .failed }
        return key
    }
}
