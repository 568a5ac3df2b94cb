/// What a person may do with a list.
package enum Role: Int64, Hashable, Sendable, CaseIterable {
    case owner = 1
    case editor = 2
    case viewer = 3

    package var canEdit: Bool { self != .viewer }
    /// Whether the person may share and delete the list, change roles and revoke access.
    package var canManage: Bool { self == .owner }
}
