import ItemRules
import ListCRDT
import ListFiles
import PlainText
import TextReading

/// As `ClockTime.Conversion`, by the browser's zones. NaN if there is no such zone.
@_extern(wasm, module: "host", name: "localClock") @_extern(c)
private func hostLocalClock(_ seconds: Double, _ zone: UnsafePointer<UInt8>?, _ count: Int32)
    -> Double

func fileAnswer(to request: JSON, _ bytes: [UInt8]) -> JSON? {
    switch request["call"].text ?? "" {
    case "languages": return loadLanguages(request)
    case "bytesMax": return JSON(count: FileReader.bytesMax)
    case "exportPart":
        return .array([
            JSON(count: ExportPart.end(in: bytes)), JSON(ExportPart.opening),
            JSON(ExportPart.closing),
        ])
    case "packed": return JSON(packed: Archive.packed(in: bytes))
    case "gzipped":
        let (file, inflated) = split(bytes, as: request)
        return JSON(packed: Archive.gzipped(in: file, inflated: inflated))
    case "write":
        guard let today = request["today"].date, let format: FileFormat = request["format"].choice()
        else { return nil }
        return .string(
            FileWriter(.app, today: today).write(request["lists"].all.map({ $0.list }), as: format))
    case "read": return request["today"].date.map { read(request, bytes, today: $0) }
    default: return nil
    }
}

/// - Parameter bytes: the file, and behind it what was inflated of it.
private func split(_ bytes: [UInt8], as request: JSON) -> (file: [UInt8], inflated: [[UInt8]]) {
    var file = bytes[...]
    var inflated: [[UInt8]] = []
    for size in request["inflated"].all.reversed().map({ Int(clamping: $0.integer ?? 0) }) {
        inflated.append(Array(file.suffix(size)))
        file = file.dropLast(size)
    }
    return (Array(file), inflated.reversed())
}

private func read(_ request: JSON, _ bytes: [UInt8], today: CivilDate) -> JSON {
    var options = FileOptions(today: today)
    options.layout = request["layout"].choice()
    options.assumedEncoding = request["assumedEncoding"].text
    options.corrections = LineCorrection.all(in: request["corrections"])
    (options.dates, options.decimal) = (request["dates"].choice(), request["decimal"].choice())
    options.columns = request["columns"].elements?.map { $0.choice() }
    (options.headings, options.kind) = (
        request["headings"].truth, request["kind"].isNull ? nil : request.kind
    )
    options.localClock = { seconds, zone in
        let local = zone.bytes.withBuffer {
            hostLocalClock(Double(seconds), $0.baseAddress, Int32($0.count))
        }
        return Int64(exactly: local)
    }
    let (file, inflated) = split(bytes, as: request)
    let reader = FileReader(
        file, named: request["name"].string ?? "", inflated: inflated, options: options)
    let table = reader.table.map { table in
        JSON.object([
            ("rows", .array(table.rows.map { .array($0.map { JSON($0) }) })),
            ("columns", .array(table.columns.map { JSON($0?.rawValue) })),
            ("headings", .bool(table.headings)),
        ])
    }
    let encoding = FileReader.encoding(
        of: file, chosen: request["encoding"].text, language: .typist)
    let conversion = JSON(members: [
        ("from", .string(encoding.name)), ("isAssumed", .bool(encoding.isAssumed)),
    ])
    return JSON(members: [
        ("conversion", reader.needsConversion ? conversion : .null), ("lines", reader.source.json),
        ("lists", .array(reader.lists.map(JSON.init(list:)))),
        ("notices", .array(reader.notices.map { JSON(remark: $0, $0.code.rawValue) })),
        ("problem", reader.problem.map { JSON(remark: $0, $0.code.rawValue) } ?? .null),
        ("layout", JSON(reader.layout?.rawValue)), ("table", table ?? .null),
        ("languages", .array(reader.languages.map { .string($0.code) })),
    ])
}

extension JSON {
    fileprivate init(count: Int?) { self.init(number: count.map { Int64($0) }) }

    fileprivate init(packed parts: [Archive.Packed]) {
        self = .array(
            parts.map {
                JSON(members: [
                    ("start", JSON(count: $0.range.lowerBound)),
                    ("count", JSON(count: $0.range.count)), ("size", JSON(count: $0.size)),
                ])
            })
    }

    fileprivate func choice<Choice: CaseIterable & RawRepresentable<String>>() -> Choice? {
        Choice.allCases.first { Text($0.rawValue) == text }
    }

    fileprivate init<Code>(remark: Remark<Code>, _ code: String) {
        self.init(members: [
            ("code", JSON(code)), ("row", JSON(count: remark.row)), ("value", JSON(remark.value)),
            ("count", JSON(count: remark.count)),
        ])
    }

    fileprivate var list: FileList {
        var list = FileList(name: self["name"].string, wishes: self["items"].wishes)
        (list.template, list.archived) = (self["template"].isTrue, self["archived"].isTrue)
        (list.pinned, list.trashed) = (self["pinned"].isTrue, self["trashed"].isTrue)
        list.members = self["members"].all.map {
            FileList.Member(user: nil, name: $0["name"].string ?? "", role: $0["role"].string ?? "")
        }
        list.shops = self["shops"].all.map {
            ShopView(
                id: $0["id"].identifier ?? .zero, name: $0["name"].string,
                aisles: $0["aisles"].all.compactMap({ $0.string }))
        }
        list.settings = ListSettings(self)
        list.takeProducts(of: self)
        return list
    }

    fileprivate init(list: FileList) {
        let shops = list.shops.map {
            JSON(members: [
                ("id", JSON($0.id.hex)), ("name", JSON($0.name)),
                ("aisles", .array($0.aisles.map { JSON($0) })),
            ])
        }
        let items = list.wishes.indices.map { index in
            JSON(
                draft: list.wishes[index].draft, line: list.lineNumbers.dropFirst(index).first ?? 0)
        }
        self.init(
            members: [
                ("name", JSON(list.name)), ("line", JSON(count: list.line?.number)),
                ("template", JSON(flag: list.template)), ("archived", JSON(flag: list.archived)),
                ("pinned", JSON(flag: list.pinned)), ("trashed", JSON(flag: list.trashed)),
                ("shops", shops.isEmpty ? .null : .array(shops)),
                ("products", list.productsJSON), ("photos", list.photosJSON),
                ("items", .array(items)),
                ("isExport", JSON(flag: list.isExport)),
                ("picture", list.picture.map { .string($0) } ?? .null),
            ] + list.settings.members)
    }
}
