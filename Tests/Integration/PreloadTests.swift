import TestStack
import TestSupport
import Testing

@Suite("Services under a preloaded library")
struct PreloadTests {
    @Test("A service keeps its arguments although the library sets a variable before it starts")
    func arguments() async throws {
        let directory = try TemporaryDirectory("preload")
        let source = """
            #include <stdlib.h>
            __attribute__((constructor)) static void early(void) { setenv("SET_EARLY", "1", 1); }
            """
        let library = try await SharedLibrary.compiled(source, in: directory)
        let result = try await CommandResult.of(
            "/usr/bin/env", ["LD_PRELOAD=\(library)", Programs.path("bridge"), "--version"],
            environment: [:])
        #expect(result.status == 0 && result.output.contains(/^\d+\.\d+/), "\(result)")
        withExtendedLifetime(directory) {}
    }
}
