import ItemRules
import ListCRDT
import PlainText

// What the modules of rules and of files share. Each has one function, whose request and answer are
// JSON. `src/core/rules.ts` and `src/io/files.ts` describe them.

nonisolated(unsafe) private var answered = UnsafeMutableRawBufferPointer(  // guard: one thread
    start: nil, count: 0)

@_expose(wasm, "larder_result") @_cdecl("larder_result")
func result() -> UnsafeMutableRawPointer? { answered.baseAddress }

/// Takes a request and the bytes behind it. Returns the length of the answer, which lies at
/// `larder_result()`, or -1 for a request that it does not understand. The linker keeps one of the
/// two functions in each module.
@_cdecl("larder_rules")
public func callRules(_ start: UnsafeRawPointer, _ jsonCount: Int32, _ bytesCount: Int32) -> Int32 {
    call(start, jsonCount, bytesCount) { request, _ in
        catalogueAnswer(to: request) ?? ruleAnswer(to: request)
    }
}

@_cdecl("larder_files")
public func callFiles(_ start: UnsafeRawPointer, _ jsonCount: Int32, _ bytesCount: Int32) -> Int32 {
    call(start, jsonCount, bytesCount, fileAnswer)
}

private func call(
    _ start: UnsafeRawPointer, _ jsonCount: Int32, _ bytesCount: Int32,
    _ respond: (JSON, [UInt8]) -> JSON?
) -> Int32 {
    guard let request = try? JSON(parsing: Text(bytes: Bytes(array(start, jsonCount)))),
        let answer = respond(request, array(start + Int(jsonCount), bytesCount))?.written()
    else { return -1 }
    answered.deallocate()
    answered = .allocate(byteCount: answer.count, alignment: 1)
    answer.bytes.withBuffer { answered.copyMemory(from: UnsafeRawBufferPointer($0)) }
    return Int32(answer.count)
}

extension JSON {
    var all: [JSON] { elements ?? [] }
    var date: CivilDate? { string.flatMap { CivilDate($0) } }
    var identifier: Identifier? { string.flatMap { Identifier(hex: $0) } }

    var replica: ReplicaID? { string.flatMap { ReplicaID(hex: $0) } }
    /// That of a stamp, in 16 hexadecimal digits.
    var time: UInt64 { replica?.rawValue ?? 0 }

    init(words: Text) { self = words.isEmpty ? .null : .string(words) }

    var draft: ItemDraft {
        var draft = ItemDraft(
            name: self["name"].string ?? "", target: self["target"].integer,
            unit: self["unit"].string, note: self["note"].string, category: self["category"].string)
        (draft.acquired, draft.checked) = (self["acquired"].integer ?? 0, self["checked"].isTrue)
        (draft.assignee, draft.due) = (self["assignee"].identifier, self["due"].date)
        draft.repetition = self["repeat"].string.flatMap { Repetition(rule: $0) }
        draft.photo = self["photo"].identifier
        (draft.series, draft.origin) = (self["series"].string, self["origin"].identifier)
        (draft.within, draft.amendedBy) = (self["within"].identifier, self["amendedBy"].string)
        draft.author = self["author"].replica
        draft.shops = self["shops"].string.flatMap { ShopSet($0) }
        return draft
    }

    var wish: Wish? {
        guard self["name"].text != nil else { return nil }
        var wish = Wish(id: self["id"].identifier ?? .zero, draft)
        (wish.arrived, wish.isReconciled) = (self["arrived"].time, self["isReconciled"].isTrue)
        return wish
    }

    var wishes: [Wish] { all.compactMap { $0.wish } }

    init(draft: ItemDraft, and more: [Member] = []) {
        let members: [Member] = [
            ("name", JSON(draft.name)), ("target", JSON(number: draft.target)),
            ("unit", JSON(draft.unit)), ("checked", JSON(flag: draft.checked)),
            ("acquired", JSON(number: draft.acquired == 0 ? nil : draft.acquired)),
            ("note", JSON(draft.note)), ("category", JSON(draft.category)),
            ("assignee", JSON(draft.assignee?.hex)), ("due", JSON(draft.due?.text)),
            ("repeat", JSON(draft.repetition?.rule)), ("series", JSON(draft.series)),
            ("origin", JSON(draft.origin?.hex)), ("within", JSON(draft.within?.hex)),
            ("shops", JSON(draft.shops?.text)), ("photo", JSON(draft.photo?.hex)),
        ]
        self.init(members: members + more)
    }
}
