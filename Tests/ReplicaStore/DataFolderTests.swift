import ReplicaStore
import Testing

@Suite("The data folder")
struct DataFolderTests {
    @Test("One that cannot be made is named in a sentence")
    func cannotBeMade() throws {
        let error = try #require(throws: (any Error).self) { try DataFolder(path: "/dev/null/a") }
        let message = DeviceError(explaining: error).description
        #expect(message.hasPrefix("/dev/null") && !message.contains("Domain="), "\(message)")
    }
}
