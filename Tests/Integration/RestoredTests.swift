import Foundation
import TestStack
import TestSupport
import Testing

extension Stack {
    /// Makes a backup of Postgres with pg_dump, as people do who do not use `larder backup`.
    func dump(as name: String) async throws -> String {
        let file = directory.file(name).path
        let done = try await CommandResult.of(
            "/usr/bin/pg_dump", ["-Fc", "-f", file, postgres.url], environment: [:])
        #expect(done.status == 0, "\(done.errors)")
        return file
    }

    /// Restores what `dump` has made, while no service runs.
    ///
    /// - Parameter losesRedis: whether Redis is emptied meanwhile.
    func restore(_ dump: String, losesRedis: Bool = false) async throws {
        try await withoutServices {
            if losesRedis { _ = try await askRedis("FLUSHALL") }
            let arguments = ["--clean", "--if-exists", "-d", postgres.url, dump]
            let done = try await CommandResult.of(
                "/usr/bin/pg_restore", arguments, environment: [:])
            #expect(done.status == 0, "\(done.errors)")
        }
    }

    fileprivate func withoutServices(_ body: () async throws -> Void) async throws {
        for name in layout.services.reversed() { try await end(name, SIGTERM) }
        try await body()
        for name in layout.services { try start(name) }
        for name in layout.services { try await awaitReady(name) }
    }

    fileprivate func putBackSnapshot() async throws {
        try await withoutServices {
            try await postgres.stop()
            try await redis.stop()
            try await postgres.returnToCopy()
            try redis.returnToCopy()
            try await postgres.start()
            try await redis.start()
        }
    }

    /// Syncs, and expects to be told once how many changes this device has returned.
    fileprivate func expectReturned(_ count: Int, by person: String) async throws {
        var told = ""
        try await eventually(within: .seconds(60), "\(person) is in sync") {
            let done = try await self.larder("sync", as: person)
            told += done.errors
            return done.status == 0
        }
        let sentences = ["today", "yesterday"].map {
            "The server had lost changes since \($0). This device returned \(count).\n"
        }
        #expect(sentences.contains(told), "\(person) was told: \(told)")
    }

    private var backups: URL { directory.file("backups") }

    private func finishedBackups() throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: backups.path).filter {
            $0.hasSuffix("Z")
        }
    }

    /// Makes a backup after one that was killed half way, and returns its folder.
    fileprivate func backup() async throws -> String {
        let tools = directory.file("tools")
        for folder in [backups, tools] {
            try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        }
        // Its ancestors are bash, `timeout` and larder.
        let lethal = """
            #!/bin/sh
            read -r _ _ _ timeout _ </proc/$PPID/stat
            read -r _ _ _ larder _ </proc/$timeout/stat
            kill -KILL "$larder"
            """
        let file = tools.appending(path: "psql")
        try Data(lethal.utf8).write(to: file)
        try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: file.path)
        let killed = try await larder(
            "backup", backups.path, environment: ["PATH": "\(tools.path):/usr/bin:/bin"])
        #expect(killed.status == 128 + SIGKILL, "\(killed)")
        #expect(try finishedBackups() == [])

        let made = try await larder("backup", backups.path, "--every", "24")
        #expect(made.status == 0, "\(made)")
        return backups.appending(path: try #require(try finishedBackups().first)).path
    }

    /// Loses Postgres, Redis and the signing key, and restores them from a backup, twice.
    fileprivate func burnDown(_ backup: String) async throws {
        let inUse = try await larder("backup", "restore", backup)
        #expect(inUse.status == 1 && inUse.errors.contains("--while-running"), "\(inUse)")
        try await withoutServices {
            try await postgres.stop()
            try await postgres.forgetData()
            try await postgres.start()
            _ = try await askRedis("FLUSHALL")
            for file in ["signing-key", "signing-key.pub"] {
                try FileManager.default.removeItem(at: directory.file(file))
            }
            let dump = URL(filePath: backup).appending(path: "s6.sql.gz")
            let whole = try Data(contentsOf: dump)
            var damaged = whole
            damaged[damaged.count / 2] ^= 1
            try damaged.write(to: dump)
            let refused = try await larder("backup", "restore", backup)
            #expect(refused.status == 1 && refused.errors.contains("s6.sql.gz"), "\(refused)")
            let schemas = try await CommandResult.of(
                "/usr/bin/psql", ["-XAtc", "SELECT to_regnamespace('shard_s1')", postgres.url],
                environment: [:])
            #expect(schemas.output == "\n", "\(schemas)")
            try whole.write(to: dump)
            for _ in 0..<2 {
                let restored = try await larder("backup", "restore", backup)
                #expect(restored.status == 0, "\(restored)")
            }
        }
    }
}

extension Integration {
    @Suite("Servers restored from a backup")
    struct RestoredTests {
        @Test(
            "After the machine is lost with all that it had, what was done since the backup comes back from people's devices, removals too"
        )
        func returned() async throws {
            try await Stack.run { stack in
                try await stack.sharedList("Party")
                try await stack.larder("add", "Party", "cake", "candles", "salt", as: "ana")
                try await stack.settle("ana", "bob")
                let backup = try await stack.backup()

                try await stack.larder("check", "Party", "cake", as: "bob")
                try await stack.larder("rename", "Party", "candles", "lights", as: "bob")
                try await stack.larder("rm", "Party", "salt", as: "ana")
                try await stack.larder("add", "Party", "tea", as: "ana")
                try await stack.larder("new", "Trip", as: "ana")
                try await stack.larder("add", "Trip", "tent", as: "ana")
                try await stack.settle("ana", "bob")
                let before = try await stack.items(of: "Party", as: "ana")
                #expect(
                    before == [
                        "✓ cake #Bread & pastries", "○ lights", "○ tea #Coffee & tea",
                    ])

                try await stack.burnDown(backup)
                try await stack.larder("add", "Trip", "stove", "--offline", as: "ana")
                try await stack.expectReturned(4, by: "bob")
                try await stack.expectReturned(2, by: "ana")
                try await stack.settle("bob", "ana")
                try await stack.larder(
                    "login", "ana", as: "new", environment: ["LARDER_PASSWORD": "a password of ana"]
                )
                try await stack.settle("new")
                for device in ["bob", "ana", "new"] {
                    #expect(try await stack.items(of: "Party", as: device) == before, "\(device)")
                    let status = try await stack.larder("status", as: device).output
                    #expect(status.contains("nothing waits"), "\(status)")
                }
                #expect(try await stack.items(of: "Trip", as: "new") == ["○ tent", "○ stove"])
                let history = try await stack.larder("history", "Party", as: "ana").output
                #expect(history.contains("(returned by bob)"), "\(history)")
            }
        }

        @Test(
            "After a snapshot of the whole machine is put back, doctor tells, and one confirmation brings back all edits and a removal"
        )
        func snapshot() async throws {
            var layout = Stack.Layout()
            layout.workers = 1
            try await Stack.run(layout) { stack in
                try await stack.sharedList("Party")
                try await stack.larder("add", "Party", "cake", "salt", as: "ana")
                try await stack.settle("ana", "bob")
                try await stack.withoutServices {
                    try await stack.postgres.stop()
                    try await stack.postgres.copyData()
                    try await stack.redis.copyData()
                    try await stack.postgres.start()
                }
                try await stack.larder("check", "Party", "cake", as: "bob")
                try await stack.larder("rm", "Party", "salt", as: "ana")
                try await stack.larder("new", "Trip", as: "ana")
                try await stack.larder("add", "Trip", "tent", as: "ana")
                try await stack.settle("bob", "ana")
                let (ana, bob) = (
                    try await Person.loggedIn("ana", at: stack),
                    try await Person.loggedIn("bob", at: stack)
                )
                let lists = try await bob.send("GET", "/v1/lists").json["lists"] as? [[String: Any]]
                let party = try #require(lists?.first?["id"] as? String)
                #expect(
                    try await ana.send("DELETE", "/v1/lists/\(party)/members/\(bob.user)").status
                        == 204)
                try await stack.settle("ana")

                try await stack.putBackSnapshot()
                let renamed = try await Person.loggedIn("bob", at: stack).send(
                    "PUT", "/v1/username", ["username": "robert", "password": "a password of bob"])
                #expect(renamed.status == 200, "\(renamed.json)")
                try await eventually(within: .seconds(60), "the list has his new name") {
                    let members = try await ana.send("GET", "/v1/lists/\(party)/members")
                    return String(decoding: members.body, as: UTF8.self).contains("robert")
                }
                let sync = try await stack.larder("sync", as: "ana")
                #expect(sync.status == 75 && sync.output.contains("Party and Trip"), "\(sync)")
                #expect(try await ana.items(of: party) == ["cake", "salt"], "nothing is taken yet")
                #expect(try await bob.send("POST", "/v1/admin/rollback").status == 403)
                let told = try await stack.larder("doctor", "--as-operator")
                #expect(told.status == 1 && told.output.contains("Devices of ana have"), "\(told)")
                let confirmed = try await stack.larder("doctor", "--confirm-rollback", as: "ana")
                #expect(!confirmed.output.contains("rollback"), "\(confirmed)")

                try await stack.settle("ana")
                try await stack.larder(
                    "login", "ana", as: "new", environment: ["LARDER_PASSWORD": "a password of ana"]
                )
                try await stack.settle("new")
                #expect(
                    try await stack.items(of: "Party", as: "new") == ["✓ cake #Bread & pastries"])
                #expect(try await stack.items(of: "Trip", as: "new") == ["○ tent"])
                #expect(try await bob.send("GET", "/v1/lists/\(party)").status == 403)
            }
        }

        @Test("A folder that has lost its backups is an error, until it is called new")
        func vanishedFolder() async throws {
            try await Stack.run { stack in
                let (disk, other) = (
                    try TemporaryDirectory("disk"), try TemporaryDirectory("other")
                )
                let folder = disk.file("mounted")
                try FileManager.default.createDirectory(
                    at: folder, withIntermediateDirectories: false)
                try await eventually(within: .seconds(30), "the ring is founded and backed up") {
                    try await stack.larder("backup", folder.path).status == 0
                }
                #expect(try await stack.larder("backup", other.url.path).status == 0)
                try FileManager.default.removeItem(at: folder)
                try FileManager.default.createDirectory(
                    at: folder, withIntermediateDirectories: false)
                for _ in 0..<2 {
                    let refused = try await stack.larder(
                        "backup", folder.path + "/", "--every", "24")
                    #expect(refused.status == 1 && refused.errors.contains("Mount"), "\(refused)")
                }
                #expect(try await stack.larder("backup", folder.path, "--new-folder").status == 0)
                let away = disk.file("away")
                try FileManager.default.moveItem(at: folder, to: away)
                try FileManager.default.createDirectory(
                    at: folder, withIntermediateDirectories: false)
                let made =
                    try FileManager.default.contentsOfDirectory(atPath: away.path).max() ?? ""
                try await stack.withoutServices {
                    let restored = try await stack.larder(
                        "backup", "restore", "\(away.path)/\(made)")
                    #expect(restored.status == 0, "\(restored)")
                }
                let afterwards = try await stack.larder("backup", folder.path)
                #expect(afterwards.errors.contains("are gone"), "\(afterwards)")
            }
        }

        @Test(
            "If Redis is lost too and Postgres was restored by hand, a list made after the backup stays on the device, which says so; a newer backup gets what was not sent"
        )
        func lostList() async throws {
            try await Stack.run { stack in
                try await stack.register("ana")
                let older = try await stack.dump(as: "older")
                try await stack.larder("new", "Party", as: "ana")
                try await stack.larder("add", "Party", "cake", "candles", as: "ana")
                try await stack.settle("ana")
                let newer = try await stack.dump(as: "newer")

                try await stack.restore(older, losesRedis: true)
                try await stack.larder("check", "Party", "cake", as: "ana")
                #expect(try await stack.larder("sync", as: "ana").status == 75)
                let shown = try await stack.larder("show", "Party", as: "ana").output
                #expect(shown.contains("✓ cake") && shown.contains("○ candles"), "\(shown)")
                #expect(
                    shown.contains(
                        "The server no longer has this list. This device keeps its copy."),
                    "\(shown)")
                #expect(
                    try await stack.larder("lists", as: "ana").output.contains(
                        "no longer on the server"))
                let status = try await stack.larder("status", as: "ana").output
                #expect(
                    status.contains("1 waiting in Party") && !status.contains("refused"),
                    "\(status)")

                try await stack.restore(newer)
                try await stack.settle("ana")
                #expect(
                    try await stack.larder("status", as: "ana").output.contains("nothing waits"))
                #expect(
                    !(try await stack.larder("show", "Party", as: "ana").output.contains(
                        "no longer")))
            }
        }
    }
}
