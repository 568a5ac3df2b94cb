import Foundation
import LarderKit
import ListCRDT
import ReplicaStore
import TestStack
import TestSupport
import Testing

extension Integration {
    @Suite("An action means the same in every client")
    struct SameRowsTests {
        private static let batchSize = 50
        private static let batchesAtOnce = 4

        @Test(
            "Stories of one person give the same rows in the app, the command line, LarderKit and the API"
        )
        func stories() async throws {
            try await Stack.run { stack in
                let count = rounds(10, full: 1_000)
                let login = try await Self.logIn(at: stack)
                let numbers = Array(0..<count)
                let batches = stride(from: 0, to: count, by: Self.batchSize).map {
                    numbers[$0...].prefix(Self.batchSize)
                }
                try await withThrowingTaskGroup(of: Void.self) { group in
                    for (index, batch) in batches.enumerated() {
                        if index >= Self.batchesAtOnce { try await group.next() }
                        group.addTask { try await Self.play(batch, stack, login) }
                    }
                    try await group.waitForAll()
                }
                print("measured: \(count) stories in four clients")
            }
        }

        /// Each batch has its own account, so that a late story costs no more than an early one.
        private static func play(_ batch: ArraySlice<Int>, _ stack: Stack, _ login: URL)
            async throws
        {
            let person = try await Person.registered("bob\(batch.startIndex)", at: stack)
            var stories: [PersonStory] = []
            for number in batch {
                let seed = SeededRandom.testSeed + UInt64(number)
                stories.append(try await play(seed, as: person, login))
            }
            try await playInApp(stories, stack)
        }

        /// Returns a data folder of an account without lists.
        private static func logIn(at stack: Stack) async throws -> URL {
            let person = try await Person.registered("ana", at: stack)
            let folder = stack.directory.file("empty")
            _ = try await LarderStore.logIn(
                to: #require(URL(string: stack.address)), username: person.name,
                password: "a password of ana", in: folder)
            return folder
        }

        private static func play(_ seed: UInt64, as person: Person, _ login: URL)
            async throws -> PersonStory
        {
            let story = try StoryWriter.story(seed: seed, today: .today)
            let directory = try TemporaryDirectory("story")
            let folders = [directory.file("command-line"), directory.file("kit")]
            for folder in folders { try FileManager.default.copyItem(at: login, to: folder) }
            let clients: [any StoryClient] = [
                try await CommandLineClient(folder: folders[0]),
                KitClient(
                    store: try await LarderStore.open(in: folders[1]),
                    commandLine: try await CommandLineClient(folder: folders[1])),
                APIClient(person: person, today: story.today),
            ]
            var differences: [String] = []
            for client in clients {
                differences += try await difference(of: client, from: story).map { [$0] } ?? []
            }
            // The command line and LarderKit read the date from the clock.
            guard story.today == CivilDate.today.text else {
                return try await play(seed, as: person, login)
            }
            #expect(differences.isEmpty, "\(differences.joined(separator: "\n"))")
            return story
        }

        private static func difference(of client: any StoryClient, from story: PersonStory)
            async throws -> String?
        {
            var lists: [String] = []
            for (index, kind) in story.kinds.enumerated() {
                lists.append(try await client.createList(named: "List \(index)", kind: kind))
            }
            for (index, step) in story.steps.enumerated() {
                try await client.perform(step, on: lists[step.list], other: lists[1 - step.list])
                var rows: [[String]] = []
                for list in lists { rows.append(try await client.rows(of: list).sorted()) }
                guard rows != step.rows else { continue }
                let steps = story.steps[...index].map {
                    "  \($0.action) on \($0.list): \($0.row) \($0.text.debugDescription)"
                }
                return """
                    \(type(of: client)), seed \(story.seed), kinds \(story.kinds):
                    \(steps.joined(separator: "\n"))
                      shows \(rows)
                      not   \(step.rows)
                    """
            }
            return nil
        }

        private static func playInApp(_ stories: [PersonStory], _ stack: Stack) async throws {
            let file = stack.directory.file("stories-\(stories[0].seed).json")
            try JSONEncoder().encode(stories).write(to: file)
            let result = try await CommandResult.of(
                Checkout.file("Tests/Integration/SameRows/play-in-app").path, [file.path],
                environment: ProcessInfo.processInfo.environment)
            #expect(
                result.status == 0 && result.output == "\(stories.count) stories\n", "\(result)")
        }
    }
}
