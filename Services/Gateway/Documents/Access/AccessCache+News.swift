package import Bus
internal import ListCRDT
internal import Redis

extension AccessCache {
    /// The stream `larder:access` names documents whose head or members changed. With it, a new role
    /// takes effect at once, and not only when the remembered one has expired.
    package var news: FollowedStream {
        FollowedStream(Keys.access, from: .now, onGap: forgetAll) { [self] entries in
            for entry in entries {
                let id = entry.text("document").flatMap { DocumentID(hex: $0) }
                if let id { forget(id) } else { forgetAll() }
            }
        }
    }
}
