import Foundation
import LarderKit

let environment = ProcessInfo.processInfo.environment
guard let server = environment["LARDER_SERVER"].flatMap(URL.init(string:)),
    let token = environment["LARDER_TOKEN"], let folder = environment["LARDER_DATA"]
else {
    print("Set LARDER_SERVER, LARDER_TOKEN and LARDER_DATA.")
    exit(2)
}
let store = try await LarderStore.logIn(to: server, token: token, in: URL(filePath: folder))
let groceries = try await store.list(named: "Groceries")

try await store.add("2 kg apples", to: groceries)  // on this device only
let changes = try await store.changes(of: groceries)
try await store.sync()

for try await change in changes where change.kind == .checked {
    print("\(change.author ?? "somebody") has checked \(change.item ?? "")")
    break
}
