internal import TestStack
internal import TestSupport

/// One account's import, saved on its device and yet to be sent.
struct Import {
    let stack: Stack
    let file: String
    let person = "importer-\(UInt32.random(in: .min ... .max))"
    private(set) var savingSeconds = 0.0

    init(_ file: String, at stack: Stack) async throws {
        (self.stack, self.file) = (stack, file)
        _ = try await Person.registered(person, at: stack)
        _ = try await seconds(["login", person])
        savingSeconds = try await seconds(["import", file, "--offline"])
    }

    func send() async throws -> Double { try await seconds(["sync", "--patience", "30"]) }

    /// The seconds until a new device of the account has all of it.
    func firstSync() async throws -> Double {
        let device = "\(person)-\(UInt32.random(in: .min ... .max))"
        return try await seconds(["login", person], on: device) + seconds(["sync"], on: device)
    }

    private func seconds(_ arguments: [String], on device: String? = nil) async throws -> Double {
        let began = ContinuousClock.now
        let result = try await stack.larder(
            arguments, as: device ?? person,
            environment: ["LARDER_PASSWORD": "a password of \(person)"])
        guard result.status == 0 else {
            throw TestSupportError("\(arguments): \(result.output)\(result.errors)")
        }
        return began.duration(to: .now) / .seconds(1)
    }
}
