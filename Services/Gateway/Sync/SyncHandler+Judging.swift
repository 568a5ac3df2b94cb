internal import Accounts
internal import GatewayDocuments
internal import GatewayHTTP
internal import ListCRDT
internal import Logging
internal import Metrics
internal import Ring
internal import SyncProtocol

/// Decides what becomes of each document of a sync: whether what the device pushes or returns may
/// be written, or what it may read.
extension SyncHandler {
    func judge(_ part: SyncRequest.Part, _ sender: Sender) async -> Step {
        guard isOpen(part, to: sender.caller) else {
            return .settled(.init(id: part.id, status: .forbidden))
        }
        // One's own shelf has no roles.
        if part.kind == .shelf, part.delta == nil, sender.bulk == nil {
            return .pull(part, durable: Context(), known: nil)
        }
        // A read that this sync begins also tells whether the device lacks anything.
        let isFresh =
            sender.bulk != nil && part.delta == nil && access.known(part.id, part.kind) == nil
        switch await lookup(part, anew: isFresh, sender) {
        case .unreachable: return .settled(.init(id: part.id, status: .notConfirmed))
        case .otherKind: return .settled(.init(id: part.id, status: .forbidden))
        case .found(let access):
            if part.isReturn, let state = part.delta {
                if state.isEmpty { await reportLoss(part, sender) }
                return await judgeReturn(state, part, access, sender)
            }
            guard let delta = part.delta, !delta.isEmpty else {
                return judgePull(part, access, isFresh: isFresh, sender)
            }
            return await judge(delta, part, access, sender, isLastWord: false)
        }
    }

    private func judgePull(
        _ part: SyncRequest.Part, _ access: Access, isFresh: Bool, _ sender: Sender
    ) -> Step {
        if part.kind == .list {
            guard access.exists else { return .settled(.init(id: part.id, status: .gone)) }
            guard access.document.permits(sender.caller, .read) else {
                return .settled(.init(id: part.id, status: .forbidden))
            }
        }
        guard isFresh, access.context == part.context else {
            return .pull(part, durable: Context(), known: nil)
        }
        let known = access.context.highest(of: sender.replica)
        return .settled(
            .init(id: part.id, status: .ok, context: access.context, knownCounter: known))
    }

    /// Why the sender does not get what was read for them, or nil if they do. The roles that allowed
    /// the read may be two seconds old, and nobody gets what was written after their removal.
    func refusal(
        of result: ReadResult, for part: SyncRequest.Part, status: SyncStatus, _ sender: Sender
    ) async -> SyncStatus? {
        // A return that is taken was judged by a new read, or by an owner's consent.
        // `tellUnheard` has read the roles too.
        let isJudged = part.isReturn && status == .ok || status == .staleReplica
        guard part.kind == .list, result.delta?.isEmpty == false, !isJudged else { return nil }
        var latest = access.known(part.id, validAt: result.context)
        if latest == nil, case .found(let found) = await lookup(part, anew: true, sender) {
            latest = found
        }
        guard let latest else { return .notConfirmed }
        return latest.document.role(of: sender.caller) == nil ? .forbidden : nil
    }

    private func judge(
        _ delta: Delta, _ part: SyncRequest.Part, _ access: Access, _ sender: Sender,
        isLastWord: Bool
    ) async -> Step {
        guard let verdict = await verdict(on: delta, part, access, sender) else {
            return .settled(.init(id: part.id, status: .notConfirmed))
        }
        switch verdict {
        // An earlier push may have arrived before the clock was put back. It must not be done again.
        case .refused(.clockAhead, let reason) where access.exists:
            guard case .found(let latest) = await lookup(part, anew: true, sender) else {
                return .settled(.init(id: part.id, status: .notConfirmed))
            }
            return part.isStale(knownCounter: latest.context.highest(of: sender.replica))
                ? .unheard(part) : refuse(part, .clockAhead, reason, access, sender)
        case .refused(let status, let reason):
            return refuse(part, status, reason, access, sender)
        case .unknownDots where isLastWord:
            return refuse(
                part, .invalid, "it replaces operations that are not known to be durable", access,
                sender)
        case .unknownDots:
            guard case .found(let latest) = await lookup(part, anew: true, sender) else {
                return .settled(.init(id: part.id, status: .notConfirmed))
            }
            return await judge(delta, part, latest, sender, isLastWord: true)
        case .allowed: return await admit(delta, part, access, sender)
        }
    }

    /// Nil if the document had to be read and could not be.
    private func verdict(
        on delta: Delta, _ part: SyncRequest.Part, _ access: Access, _ sender: Sender
    ) async -> PushVerdict? {
        var rules = rules(sender)
        let verdict = rules.judge(delta, to: part.id, against: access)
        guard case .refused(.clockAhead, _) = verdict, access.exists else { return verdict }
        rates.charge(sender.caller.rated, bytes: access.weight)
        let result = await read(part, .whole, sender)
        guard result.status == .found else { return nil }
        rules.latestMilliseconds = result.delta?.latestStamp?.milliseconds ?? 0
        return rules.judge(delta, to: part.id, against: access)
    }

    func admit(
        _ delta: Delta, _ part: SyncRequest.Part, _ access: Access, _ sender: Sender
    ) async -> Step {
        let known = access.context.highest(of: sender.replica)
        if part.isStale(knownCounter: known) {
            noteRefusal(
                of: part, .staleReplica,
                "the server knows later changes of this device than the device does", sender)
            return .unheard(part)
        }
        guard mayWrite(sender) else { return postpone(part, access, sender) }
        let isWithinLimit = await quota.allows(delta, to: part.id, access.context) {
            let result = await read(part, .whole, sender)
            guard result.status == .found else { return nil }
            var document = Document(kind: part.kind)
            if let delta = result.delta { document.merge(delta) }
            return document
        }
        guard let isWithinLimit else { return .settled(.init(id: part.id, status: .notConfirmed)) }
        guard isWithinLimit else {
            return refuse(
                part, .invalid, "a list holds at most \(ListLimits.items) items", access, sender,
                lacksRoom: true)
        }
        switch await isWithinQuota(delta, part, sender) {
        case true?: break
        case false?:
            return refuse(
                part, .invalid, "its author's account is full", access, sender, lacksRoom: true)
        case nil: return .settled(.init(id: part.id, status: .notConfirmed))
        }
        switch await takeRoom(for: delta, in: part.id, access, sender) {
        case true?: return .push(part, delta, known: known)
        case false?:
            return refuse(
                part, .invalid, "it holds as much as a list can", access, sender, lacksRoom: true)
        case nil: return .settled(.init(id: part.id, status: .notConfirmed))
        }
    }

    /// The device gets the news, sees that its changes are not among what is durable, and sends
    /// them again later.
    private func postpone(_ part: SyncRequest.Part, _ access: Access, _ sender: Sender) -> Step {
        noteRefusal(of: part, .notConfirmed, "its author has written too much today", sender)
        return access.exists
            ? .pull(part, durable: Context(), known: nil)
            : .settled(.init(id: part.id, status: .notConfirmed))
    }

    /// Refuses a push, and tells which operations of the device's replica the server knows beyond
    /// those that it acknowledged. So the device sees whether it made them itself.
    ///
    /// They are told as they came. Joined with what others have done since, nothing would be left
    /// of those that were removed. The document's newest context tells what to leave out.
    func tellUnheard(_ part: SyncRequest.Part, _ sender: Sender) async -> Step {
        guard case .found(let latest) = await lookup(part, anew: true, sender) else {
            return .settled(.init(id: part.id, status: .notConfirmed))
        }
        // A list that is being returned may have no members yet.
        if part.kind == .list, !part.isReturn, latest.document.role(of: sender.caller) == nil {
            return .settled(.init(id: part.id, status: .forbidden))
        }
        var unheard = Context()
        unheard.insert(sender.replica, part.acknowledgedCounter + 1...Dot.maxCounter)
        let question = SyncRequest.Part(
            id: part.id, kind: part.kind, context: latest.context.subtracting(unheard))
        return .pull(question, durable: Context(), known: nil, status: .staleReplica)
    }

    /// Reserves room for a push in the document. A full list first gives up its oldest unlisted entries.
    /// Nil if the shards had to be asked and did not answer.
    private func takeRoom(for delta: Delta, in id: DocumentID, _ access: Access, _ sender: Sender)
        async -> Bool?
    {
        if room.take(delta, in: id, access) { return true }
        let isTaken = await takeRoomByEntries(for: delta, in: id, sender)
        guard isTaken == false, delta.kind == .list else { return isTaken }
        guard let isMade = try? await makeRoom(id, delta.weight) else { return nil }
        return isMade ? await takeRoomByEntries(for: delta, in: id, sender) : false
    }

    private func takeRoomByEntries(for delta: Delta, in id: DocumentID, _ sender: Sender) async
        -> Bool?
    {
        let result = await readEntries(of: delta, in: id, sender)
        // The push changes more entries than one read may name. No ordinary device does that.
        if result.status == .refused { return false }
        guard let reading = try? DocumentReading(result, delta.kind) else { return nil }
        access.learn(result, of: id)
        return room.take(delta, in: id, reading)
    }

    /// What the servers have lost is taken back whatever it weighs. Nil if the entries had to be read
    /// and could not be.
    private func isWithinQuota(_ delta: Delta, _ part: SyncRequest.Part, _ sender: Sender) async
        -> Bool?
    {
        guard let left = await storage?.room(of: sender.caller.payer), left != .plenty,
            part.kind == .list, !part.isReturn
        else { return true }
        let result = await readEntries(of: delta, in: part.id, sender)
        return (try? DocumentReading(result, delta.kind)).map { left.fits(delta, in: $0) }
    }

    private func readEntries(of delta: Delta, in id: DocumentID, _ sender: Sender) async
        -> ReadResult
    {
        let question = ReadPayload(delta.kind, .entries(delta.entries.map(\.key)))
        return await ring.read(id, question, trace: sender.caller.trace)
    }

    func refuse(
        _ part: SyncRequest.Part, _ status: SyncStatus, _ reason: String, _ access: Access,
        _ sender: Sender, lacksRoom: Bool = false
    ) -> Step {
        noteRefusal(of: part, status, reason, sender)
        // Someone without a role in the list is told nothing, not even which of their own
        // operations the server knows.
        let context = status == .forbidden || status == .gone ? Context() : access.context
        return .settled(
            .init(
                id: part.id, status: status, context: context,
                delta: lacksRoom && part.kind == .list ? Delta(kind: .list) : nil,
                knownCounter: context.highest(of: sender.replica)))
    }

    private func noteRefusal(
        of part: SyncRequest.Part, _ status: SyncStatus, _ reason: String, _ sender: Sender
    ) {
        Counter(label: "larder_pushes_refused_total", dimensions: [("status", status.name)])
            .increment()
        logger.debug(
            "push refused",
            metadata: [
                "document": "\(part.id.hex)", "status": "\(status.name)", "reason": "\(reason)",
                "user": "\(sender.caller.username)",
            ])
    }
}
