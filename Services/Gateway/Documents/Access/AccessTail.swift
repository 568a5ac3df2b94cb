internal import Bus
internal import ListCRDT
package import Logging
package import Redis
internal import ServiceLifecycle

/// Reads the stream `larder:access`, which names documents whose head or members changed. So a new
/// role takes effect at once, and not only when the remembered one has expired.
package struct AccessTail: Service {
    private let tail: NewsTail

    package init(redis: RedisClient, access: AccessCache, logger: Logger) {
        tail = NewsTail(
            redis, stream: Keys.access, from: .now, logger: logger, onGap: access.forgetAll
        ) { entry in
            guard let id = entry.text("document").flatMap({ DocumentID(hex: $0) }) else {
                return access.forgetAll()
            }
            access.forget(id)
        }
    }

    package func run() async { await tail.run() }
}
