internal import ListCommands
internal import Foundation
internal import GRDB
package import ListCRDT

/// Why a command failed, in words for the person who gave it.
package struct DeviceError: Error, Hashable, Sendable, CustomStringConvertible {
    package enum Kind: Sendable {
        /// Trying the same again will not help.
        case refused
        /// The command itself makes no sense.
        case usage
        /// The same command may work later.
        case tryAgain
    }

    /// The server's code for a client that speaks an older protocol.
    static let updateRequiredCode = "update_required"

    package var kind: Kind
    /// A short name for programs: `ambiguous`, `forbidden`, `unreachable`, …
    package var code: String
    /// A sentence that names the problem and the way out.
    package var description: String

    package init(_ kind: Kind, _ code: String, _ description: String) {
        self.kind = kind
        self.code = code
        self.description = description
    }

    package static func refused(_ code: String, _ description: String) -> DeviceError {
        DeviceError(.refused, code, description)
    }

    package static func tryAgain(_ code: String, _ description: String) -> DeviceError {
        DeviceError(.tryAgain, code, description)
    }
}

extension DeviceError {
    /// Explains why the server would refuse an edit.
    package init(_ refusal: PushRefusal) {
        switch refusal {
        case .overLimit(let limit):
            let what =
                switch limit {
                case .nameCharacters: "A name"
                case .noteCharacters: "A note"
                case .categoryCharacters: "A category"
                case .unitCharacters: "A unit"
                case .operationsInPush, .valueBytes, .positionBytes: "A value"
                }
            self = .refused("too_long", "\(what) has at most \(limit.maximum) characters.")
        case .itemWithoutName: self = .refused("empty_name", "The item needs a name.")
        case .looseDots, .foreignOperations, .dotInTwoEntries:
            self = .refused("unexpected", "\(refusal)")
        }
    }

    init(_ error: CommandError) {
        self =
            switch error {
            case .tooManyItems:
                .refused("limit_exceeded", "A list holds at most \(ListLimits.items) items.")
            case .shopExists: .refused("shop_exists", "Another shop of this list has that name.")
            case .noItems: .refused("empty_name", "These lines have only headings, and no item.")
            case .noRecipe:
                .refused("no_recipe", "That list is no recipe with something to add to this one.")
            case .invalidAmount, .malformed: .refused("unexpected", "\(error)")
            }
    }

    /// Turns any error into one with a message for people.
    package init(explaining error: any Error) {
        switch error {
        case let error as DeviceError: self = error
        case let error as DatabaseError where error.resultCode == .SQLITE_BUSY:
            self = .tryAgain("busy", "Another larder is writing to the data folder. Try again.")
        case let error as DatabaseError where error.resultCode == .SQLITE_FULL:
            self = .tryAgain("disk_full", "The disk is full. Nothing was changed.")
        case let error as DatabaseError:
            self = .refused(
                "storage",
                "The data folder cannot be used: \(error.message ?? error.resultCode.description).")
        case let error as DecodingFailure:
            self = .refused(
                "storage",
                "The data folder holds something that this larder cannot read (\(error)).")
        case let error as CocoaError:
            let place = error.filePath.map { "\($0): " } ?? ""
            self = .refused("unexpected", place + error.localizedDescription)
        default: self = .refused("unexpected", "\(error)")
        }
    }
}
