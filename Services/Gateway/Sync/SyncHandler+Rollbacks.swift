internal import Accounts
internal import GatewayDocuments
internal import GatewayHTTP
internal import ListCRDT
internal import Ring
internal import SyncProtocol

extension SyncHandler {
    /// Notes that a device offers what was durable once, if the shards will not take it.
    func reportLoss(_ offer: SyncRequest.Part, _ sender: Sender) async {
        guard let rollbacks, sender.caller.guest == nil else { return }
        var unsent = Context()
        if offer.acknowledgedCounter < Dot.maxCounter {
            unsent.insert(sender.replica, offer.acknowledgedCounter + 1...Dot.maxCounter)
        }
        guard case .found(let access) = await lookup(offer, anew: true, sender),
            !offer.context.subtracting(unsent).isSubset(of: access.context),
            offer.kind == .shelf || !access.exists
                || access.document.role(of: sender.caller.user) != nil,
            await ring.takesReturns(of: offer.id, offer.kind, from: sender.caller) == false
        else { return }
        await rollbacks.note(sender.caller)
    }
}
