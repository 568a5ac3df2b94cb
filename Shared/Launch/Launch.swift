package import ArgumentParser
internal import CMimalloc
internal import Observability

/// What an executable does before it parses its arguments.
package enum Launch {
    /// Makes the commit of this build known to `--version`.
    package static func identifyRelease() { Release.identify(commit: builtCommit) }

    /// Runs a service until it is stopped.
    package static func service(_ command: (some AsyncParsableCommand).Type) async {
        // Memory that was freed goes back to the system at once. Otherwise a service keeps what it
        // needed in its worst moment.
        mi_option_set(mi_option_decommit_delay, 0)
        identifyRelease()
        await command.main(nil)
    }
}
