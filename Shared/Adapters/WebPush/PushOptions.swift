internal import ArgumentParser
internal import Observability

/// The option on which gateways and sync-batchers must agree.
package struct PushOptions: ParsableArguments, Sendable {
    @Option(
        variable: "LARDER_PUSH_HOSTS",
        help:
            "Push services to which notifications may go, beside those of Apple, Google, Microsoft and Mozilla.",
        valueName: "origins")
    var pushHosts = CommaList<PushOrigin>([])

    package init() {}

    package var hosts: PushHosts { PushHosts(added: pushHosts.values) }
}
