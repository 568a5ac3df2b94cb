internal import Accounts
internal import GatewayDocuments
package import GatewayHTTP
internal import HTTPTypes
internal import Hummingbird
internal import ListCRDT

/// `GET /v1/storage`: how much of their quota the caller has used.
package struct StorageRoutes: Sendable {
    private struct Usage: Encodable {
        @Nullable var usedBytes: Int?
        @Nullable var quotaBytes: Int?
    }

    let accounts: AccountHandler

    package init(accounts: AccountHandler) {
        self.accounts = accounts
    }

    package var routes: [Route] {
        [
            .signedIn(.get, "/v1/storage") { _, caller in
                try await accounts.admit(.administrationReads, caller.user.hex)
                let quota = accounts.library.storage
                let used = await quota?.usage(of: caller.user, isExact: true)
                return .json(Usage(usedBytes: used, quotaBytes: quota?.bytesMax))
            }
        ]
    }
}
