internal import Accounts
internal import GatewayDocuments
internal import GatewayHTTP
internal import ListCRDT
internal import Logging
internal import Ring
internal import SyncProtocol

/// Decides what becomes of what a device returns, or offers to return, after a restore.
extension SyncHandler {
    /// Of the operations that a copy has and the list lacks, an offer remembers so many ranges.
    private static let missingRangesMax = 100

    func judgeReturn(
        _ state: Delta, _ part: SyncRequest.Part, _ access: Access, _ sender: Sender
    ) async -> Step {
        guard !access.context.hasDeletionMark else {
            return refuse(part, .forbidden, "the list was deleted for good", access, sender)
        }
        switch rules(sender).judgeReturn(state, to: part.id, against: access) {
        // A list that was purged up to 0.6.0 has no mark.
        case .allowed
        where part.kind == .list && access.exists
            && access.document.role(of: sender.caller) == nil:
            switch await ring.takesReturns(of: part.id, part.kind, from: sender.caller) {
            case true?: return await admit(state, part, access, sender)
            case false?: return refuse(part, .forbidden, "the list has no members", access, sender)
            case nil: return .settled(.init(id: part.id, status: .notConfirmed))
            }
        case .allowed:
            switch await isTaken(part, sender) {
            case true? where state.loose.isEmpty: return await admit(state, part, access, sender)
            case true?: return await writeKeepingShelves(state, part, access, sender)
            case false?: return Self.notTaken(part)
            case nil: return .settled(.init(id: part.id, status: .notConfirmed))
            }
        case .refused where part.kind == .shelf && sender.caller.isReadOnly:
            return Self.notTaken(part)
        case .refused(let status, let reason):
            let isUntrusted = status == .forbidden || status == .gone
            if isUntrusted, let step = await judgeUntrusted(state, part, access, sender) {
                return step
            }
            return access.document.role(of: sender.caller) == nil
                ? refuse(part, status, reason, access, sender) : Self.notTaken(part)
        case .unknownDots: return Self.notTaken(part)
        }
    }

    /// A shelf and its lists come back from different devices, or only one of them does: a deletion
    /// cannot be returned, but the removal from the shelf can. So whatever a return removes of a shelf
    /// or of a list's members is compared with the other side.
    private func writeKeepingShelves(
        _ state: Delta, _ part: SyncRequest.Part, _ access: Access, _ sender: Sender
    ) async -> Step {
        guard let shelves = copies?.shelves else { return await admit(state, part, access, sender) }
        let unconfirmed = Step.settled(.init(id: part.id, status: .notConfirmed))
        let caller = sender.caller
        var removed: [(user: UserID, name: String, list: DocumentID)] = []
        if part.kind == .shelf {
            let shelf = await read(part, .whole, sender)
            guard shelf.status == .found else { return unconfirmed }
            for (key, entry) in shelf.delta?.entries ?? []
            where key.collection == .items && state[key] == nil
                && entry.versions.contains(where: { state.loose.contains($0.dot) })
            {
                removed.append((caller.user, caller.username, key.id))
            }
        } else {
            var after = access.document
            after.merge(state)
            for member in access.document.list.accounts where after.role(of: member.user) == nil {
                removed.append((member.user, member.name, part.id))
            }
        }
        if removed.isEmpty { return await admit(state, part, access, sender) }
        let (step, isCommitted) = await writeAtOnce(state, part, access, sender)
        guard isCommitted else { return step }
        do {
            for (user, name, list) in removed {
                try await shelves.keep(user, list, username: name, by: caller)
            }
            return step
        } catch { return unconfirmed }
    }

    /// Nil if too few shards have answered.
    private func isTaken(_ part: SyncRequest.Part, _ sender: Sender) async -> Bool? {
        if part.delta?.isEmpty != false { return true }  // the write itself will tell
        return await ring.takesReturns(of: part.id, part.kind, from: sender.caller)
    }

    /// Answers a question all the same if the device may not return anything.
    static func notTaken(_ part: SyncRequest.Part) -> Step {
        .pull(part, durable: Context(), known: nil, status: .invalid)
    }

    // MARK: Copies that need an owner's consent

    /// Nil if the return stays refused.
    private func judgeUntrusted(
        _ state: Delta, _ part: SyncRequest.Part, _ access: Access, _ sender: Sender
    ) async -> Step? {
        // A device that may have a clone does not say what it has until it sends its copy.
        let mayHaveMore =
            part.context.isEmpty && part.acknowledgedCounter == .max
            || !part.missing(from: access, sender).isEmpty
        guard let copies, part.kind == .list, rules(sender).mayOffer(access), mayHaveMore,
            rules(sender).judgeContent(ofReturn: state, against: access) == .allowed
        else { return nil }
        let unconfirmed = Step.settled(.init(id: part.id, status: .notConfirmed))
        guard let isTaken = await ring.takesReturns(of: part.id, .list, from: sender.caller) else {
            return unconfirmed
        }
        guard isTaken else { return nil }
        guard case .found(let latest) = await lookup(part, anew: true, sender) else {
            return unconfirmed
        }
        do {
            return state.isEmpty
                ? try await answerOffer(part, latest, copies, sender)
                : try await judgeCopy(state, part, latest, copies, sender)
        } catch {
            logger.debug(
                "the offers of a list are not confirmed",
                metadata: ["document": "\(part.id.hex)", "error": "\(error)"])
            return unconfirmed
        }
    }

    /// A device sends its copy only if its offer is answered with `ok`.
    private func answerOffer(
        _ part: SyncRequest.Part, _ access: Access, _ copies: OfferedCopies, _ sender: Sender
    ) async throws -> Step? {
        let news = Step.pull(part, durable: Context(), known: nil)
        if access.document.role(of: sender.caller) != nil { return news }
        var isNoted = false
        for inbox in OfferedCopies.inboxes(for: part.id, access, copy: access.document) {
            let record = try await copies.record(
                of: part.id, by: sender.caller.user, in: inbox, held: access.context)
            if record.accepted?.role(givenTo: sender.caller.user) != nil { return news }
            isNoted = isNoted || record.waiting?.isRecent(now: now()) == true
        }
        // Somebody without a role is told nothing of the list, and so sends all that they have.
        return isNoted ? nil : .settled(.init(id: part.id, status: .ok))
    }

    private func judgeCopy(
        _ state: Delta, _ part: SyncRequest.Part, _ access: Access, _ copies: OfferedCopies,
        _ sender: Sender
    ) async throws -> Step? {
        let caller = sender.caller
        var after = access.document
        after.merge(state)
        let isMember = access.document.role(of: caller) != nil
        guard after.entries[.head] != nil, isMember || after.role(of: caller) != nil else {
            return nil
        }
        let offer = offer(of: part, from: access, to: after, sender)
        var records: [(inbox: DocumentID, waiting: OfferedCopy?)] = []
        for inbox in OfferedCopies.inboxes(for: part.id, access, copy: after) {
            let record = try await copies.record(
                of: part.id, by: caller.user, in: inbox, held: access.context)
            if let consent = record.accepted, consent.effects.isSuperset(of: offer.effects) {
                let (step, isCommitted) = await writeAtOnce(state, part, access, sender)
                if isCommitted { try await copies.spend(consent, on: offer.effects, in: inbox) }
                return step
            }
            records.append((inbox, record.waiting))
        }
        for (inbox, waiting) in records {
            try await copies.note(offer, replacing: waiting, in: inbox, isMember: isMember)
        }
        guard let taken = rules(sender).editorsPart(of: state, against: access) else { return nil }
        return await admit(taken, part, access, sender)
    }

    /// - Parameter after: the list's head and members once it has taken the copy.
    private func offer(
        of part: SyncRequest.Part, from access: Access, to after: Document, _ sender: Sender
    ) -> OfferedCopy {
        var missing = Context()
        let ranges = part.missing(from: access, sender).ranges.prefix(Self.missingRangesMax)
        for (replica, range) in ranges { missing.insert(replica, range) }
        let head = access.document.entries[.head] ?? after.entries[.head]
        let caller = sender.caller
        return OfferedCopy(
            id: .random(), list: part.id, listName: head?.shown[.name]?.text ?? "",
            holder: caller.user, holderName: caller.username, missing: missing,
            changes: RightsChange.all(from: access.document, to: after), atMilliseconds: now(),
            expiresMilliseconds: now() + OfferedCopy.lifetimeMilliseconds)
    }

    /// Writes a return apart from the other documents of its sync, for a caller who has more to do.
    private func writeAtOnce(
        _ state: Delta, _ part: SyncRequest.Part, _ access: Access, _ sender: Sender
    ) async -> (Step, isCommitted: Bool) {
        let admitted = await admit(state, part, access, sender)
        guard case .push(_, _, let known) = admitted else { return (admitted, false) }
        let write = Submission.Write(document: part.id, delta: state, isReturn: true)
        let sentAt = now()
        let results = await (sender.bulk ?? ring).write(submission([write], sender))
        let result = results.first ?? WriteResult(.unconfirmed)
        let step = took(part, state, result, known: known, sentAt: sentAt, sender)
        return (step, result.status == .committed)
    }

    // MARK: Losses that the shards have not noticed

    /// Notes that a device offers what was durable once, if the shards will not take it.
    func reportLoss(_ offer: SyncRequest.Part, _ sender: Sender) async {
        guard let rollbacks, sender.caller.guest == nil else { return }
        guard case .found(let access) = await lookup(offer, anew: true, sender),
            !offer.missing(from: access, sender).isEmpty,
            offer.kind == .shelf || !access.exists
                || access.document.role(of: sender.caller.user) != nil,
            await ring.takesReturns(of: offer.id, offer.kind, from: sender.caller) == false
        else { return }
        await rollbacks.note(sender.caller)
    }
}

extension SyncRequest.Part {
    /// What the device has and the servers lack, without what it has yet to deliver.
    fileprivate func missing(from access: Access, _ sender: SyncHandler.Sender) -> Context {
        var unsent = Context()
        if acknowledgedCounter < Dot.maxCounter {
            unsent.insert(sender.replica, acknowledgedCounter + 1...Dot.maxCounter)
        }
        return context.subtracting(unsent).subtracting(access.context)
    }
}
